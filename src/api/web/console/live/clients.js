// The addresses and networks that have most of the sale, and the action that removes one.
import { actionButton, api, badge, can, card, confirmAction, count, el, facts, field, href, inform, isLimited, moment, money, note, path, percent, poll, table, update } from '../frame/index.js';
import { load, pause } from './requests.js';
import { t, tc } from '../frame/words.js';

/**
 * @typedef {{waiting: number, slowed: number, visits: number, held: number, buyers: number, onWaitingLists: number}} Usage
 * @typedef {Usage & {client: string, kind: 'ADDRESS' | 'NETWORK', dominates: boolean}} Client
 * @typedef {{reservationId: string, bookingNumber: string, quantity: number, amount: number, currency: string}} Booking
 * @typedef {{client: string, until: string, reason: string}} Block
 * @typedef {Usage & {client: string, bookings: Booking[], bookingsComplete: boolean}} Removal
 */

const blockSeconds = 86_400;
const blocksShown = 100;

const removalFacts = (/** @type {Removal} */ r) =>
  facts([
    [t('Client'), r.client],
    [t('In the queue'), count(r.waiting)],
    [t('Visits'), count(r.visits)],
    [t('Held'), count(r.held)],
    [t('Buyers'), count(r.buyers)],
    [t('On waiting lists'), count(r.onWaitingLists)],
  ]);

function bookingsTable(/** @type {Removal} */ { bookings, bookingsComplete }) {
  const link = (/** @type {Booking} */ b) => el('a', { href: href('/support', {}, { reservation: b.reservationId }), target: '_blank', text: b.bookingNumber });
  const columns = [
    { title: t('Booking'), cell: link },
    { title: t('Quantity'), numeric: true, cell: (/** @type {Booking} */ b) => count(b.quantity) },
    { title: t('Amount'), numeric: true, cell: (/** @type {Booking} */ b) => money(b.amount, b.currency) },
  ];
  return el(
    'div',
    { class: 'stack' },
    bookings.length ? el('p', { text: t('Its bookings stay. Open one to cancel it.') }) : null,
    table(t('Its bookings'), columns, bookings, t('No booking from it is known.')),
    bookingsComplete ? null : note(t('It may have more bookings than these.'), 'warn'),
  );
}

/** @type {(eventId: string, client: string) => Promise<void>} */
async function remove(eventId, client) {
  /** @type {(dryRun: boolean) => Promise<Removal>} */
  const send = (dryRun) => api('POST', path`/events/${eventId}/clients/remove`, { body: { client, dryRun } });
  let result = await send(true);
  const text = el(
    'div',
    { class: 'stack' },
    el('p', { text: t('This ends its queue entries and unpaid holds, and cannot be undone. If it is a campus or an office, everybody there loses their position.') }),
    removalFacts(result),
  );
  const fields = isLimited() ? [] : [field(t('Also block it at all events for a day'), { name: 'block', type: 'checkbox', checked: true })];
  async function run(/** @type {Record<string, string>} */ { block }) {
    if (block) await api('POST', '/blocklist', { body: { client, seconds: blockSeconds, reason: `removed from ${eventId}` } });
    result = await send(false);
  }
  if (await confirmAction({ title: t('Remove this client?'), text, fields, confirm: tc('live', 'Remove'), danger: true, run })) {
    await inform(t('The client is removed'), removalFacts(result), bookingsTable(result));
  }
}

/**
 * The blocks of addresses and devices. Those of users are lifted with `sluicectl`.
 * @param {Block[]} all
 * @param {() => void} refresh
 */
function blockTable(all, refresh) {
  const blocks = all.filter((b) => !b.client.startsWith('user:'));
  const lift = (/** @type {Block} */ b) => actionButton(t('Unblock'), () => api('DELETE', path`/blocklist/${b.client}`).then(refresh));
  const columns = [
    { title: t('Blocked at all events'), cell: (/** @type {Block} */ b) => el('code', { text: b.client }) },
    { title: t('Reason'), cell: (/** @type {Block} */ b) => b.reason },
    { title: t('Until'), cell: (/** @type {Block} */ b) => moment(b.until) },
    { title: tc('live', 'Action'), cell: lift },
  ];
  return blocks.length > 0 && table(t('Blocked at all events'), columns, blocks.slice(0, blocksShown), '');
}

/**
 * @param {{id: string}} event
 * @param {boolean} sells
 * @param {AbortSignal} signal
 */
export function clients(event, sells, signal) {
  const warning = el('div', { class: 'stack', hidden: true });
  const list = el('div');
  const blocks = el('div');
  const node = card(t('Largest clients'), el('p', { class: 'muted small', text: t('Addresses and networks of the last day, shown as hashes.') }), list, blocks);
  const removeButton = (/** @type {Client} */ c) => can('operator') && actionButton(tc('live', 'Remove…'), () => remove(event.id, c.client).then(refresh).then(loadBlocks));

  function show(/** @type {{total: Usage, clients: Client[], behindUntrustedProxy: boolean}} */ { total, clients: largest, behindUntrustedProxy }) {
    /** @type {(title: string, name: keyof Usage) => {title: string, numeric: boolean, cell: (c: Client) => string}} */
    const share = (title, name) => ({ title, numeric: true, cell: (c) => (c[name] ? `${count(c[name])} · ${percent(c[name] / Math.max(total[name], c[name]))}` : '0') });
    const name = (/** @type {Client} */ c) => [el('code', { text: c.client }), ' ', badge(c.kind === 'NETWORK' ? t('Network') : t('Address'), c.dominates ? 'warn' : 'plain')];
    const columns = [
      { title: t('Client'), cell: name },
      share(t('In the queue'), 'waiting'),
      total.slowed > 0 && { title: t('Slowed'), numeric: true, cell: (/** @type {Client} */ c) => count(c.slowed) },
      share(t('Visits'), 'visits'),
      sells && share(t('Held'), 'held'),
      sells && share(t('Buyers'), 'buyers'),
      total.onWaitingLists > 0 && share(t('On waiting lists'), 'onWaitingLists'),
      can('operator') && { title: tc('live', 'Action'), cell: removeButton },
    ];
    update(list, table(t('Largest clients'), columns, largest, t('No address is known.')));
    const dominant = largest.find((c) => c.dominates);
    const toList = el('a', { href: '#', text: t('Show the largest clients'), on: { click: (/** @type {Event} */ e) => (e.preventDefault(), node.scrollIntoView()) } });
    update(
      warning,
      dominant && !behindUntrustedProxy && el('p', { class: 'note warn' }, t('One address or network has a large share of this sale. It may be a script, a campus or a proxy.'), ' ', toList),
      behindUntrustedProxy && note(t('Visitors seem to come through a proxy that is not trusted, so scripts cannot be told apart or slowed. Do not remove it: start every node with --trusted-proxy, and let the proxy send X-Forwarded-For.'), 'warn'),
    );
    warning.hidden = !dominant && !behindUntrustedProxy;
  }

  async function loadClients() {
    show(await load('clients', event.id, signal));
    node.hidden = false;
  }
  async function loadBlocks() {
    if (can('operator') && !isLimited()) update(blocks, blockTable((await api('GET', '/blocklist', { signal })).blocked, loadBlocks));
  }
  const refresh = poll(loadClients, pause('clients'), signal);
  loadBlocks().catch(() => {}); // the polls report an outage
  return { node, warning };
}
