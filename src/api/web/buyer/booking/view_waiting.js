// A buyer's waiting lists at one event: positions, offers, and the form to join another list.
import { syncEvent } from '../client/account.js';
import * as api from '../client/api.js';
import { el, every, say, setText } from '../ui/dom.js';
import { count, itemText, t } from '../ui/format.js';
import { switchToOwner, tokenAt } from '../client/identity.js';
import { nameOf } from '../items.js';
import { askFirst, eventHead, problemBox } from '../ui/parts.js';
import { explain } from '../ui/problems.js';
import { waitingAddress } from '../purchase/catalogue.js';
import { adoptOrders } from '../client/server_state.js';
import * as store from '../client/store.js';
import { offerBody } from './offer.js';
import { listsOnOffer, waitingForm } from './waiting_form.js';

/**
 * @typedef {{entryId: number, area?: string, category?: string, quantity: number, ticketType?: string, state: string, position?: number, skippedFor?: string,
 *   give?: {reservationId: string, items: import('../items.js').Item[]}, offer?: {holdId: string, expiresAt: string}}} Entry
 */

const pollEvery = 5_000;

/** @type {Record<string, string>} */
const outcomes = {
  ACCEPTED: t`You accepted the offer.`,
  EXCHANGED: t`Your booking was exchanged.`,
  DECLINED: t`You declined the offer.`,
  EXPIRED: t`The offer has expired.`,
  LEFT: t`You left this waiting list.`,
  REMOVED: t`The organiser removed you from this waiting list.`,
  CLOSED: t`This waiting list is closed.`,
};

/**
 * @param {HTMLElement} root
 * @param {{id: string, rest: string[], signal: AbortSignal, title: (text: string) => void}} context
 */
export async function mount(root, { id, rest, signal, title }) {
  if (rest[0] === 'token' && rest[1]) {
    if (!switchToOwner(rest[1])) throw new api.Problem(400, { code: 'LINK_DAMAGED' });
    store.setListToken(id, rest[1]);
    return location.replace(waitingAddress({ id })); // the token stays out of the history
  }
  const eventAddress = `#/event/${encodeURIComponent(id)}`;
  const [event, availability] = await Promise.all([api.event(id, { signal }), api.availability(id, { signal })]);
  if (!tokenAt(id)) await syncEvent(event);
  const token = tokenAt(id);
  // The link in an offer's mail may be opened on any device.
  if (!token) return location.replace(event.login && store.person() ? eventAddress : '#/my');
  const box = problemBox();
  const list = el('ul', { class: 'entries' });
  /** @type {Map<number, {look: string, node: HTMLElement, position: HTMLElement, stop: AbortController}>} */
  const cards = new Map();
  signal.addEventListener('abort', () => cards.forEach((card) => card.stop.abort()));
  let reads = 0;

  /** @param {Entry} entry */
  async function leave(entry) {
    try {
      await api.call('DELETE', `${api.at(id)}/waiting-list/${entry.entryId}`, { signal, token });
      await refresh();
    } catch (problem) {
      if (!signal.aborted) box.show(problem);
    }
  }

  /**
   * @param {Entry} entry
   * @param {HTMLElement} position
   * @param {AbortSignal} shown
   * @returns {(HTMLElement | undefined)[]}
   */
  function bodyOf(entry, position, shown) {
    if (entry.state === 'OFFERED')
      return offerBody(entry.offer, { event: id, token, signal: shown, box, decline: () => leave(entry), onExpiry: () => refresh().catch(() => {}) });
    if (entry.state !== 'WAITING') {
      const booking = entry.state === 'EXCHANGED' && el('a', { href: `#/booking/${encodeURIComponent(entry.give.reservationId)}`, text: t`See your booking` });
      return [el('p', { class: 'muted' }, outcomes[entry.state] ?? entry.state, ' ', booking)];
    }
    const given = entry.give?.items.map((item) => itemText(item, event).what).join('; ');
    const out = askFirst(t`Leave the waiting list`, { question: t`Leave? You lose your position.`, keep: t`Stay`, sure: t`Yes, leave`, act: () => leave(entry), danger: false });
    const skipped = entry.skippedFor && el('p', { class: 'small conflict', text: t`You were passed over, and keep your position. ${explain({ code: entry.skippedFor }).text}` });
    return [position, skipped, given && el('p', { class: 'muted small', text: t`In exchange for: ${given}` }), el('div', { class: 'actions' }, out)];
  }

  /** @param {Entry} entry */
  function cardOf(entry) {
    const before = cards.get(entry.entryId);
    const look = JSON.stringify([entry.state, entry.offer, entry.skippedFor]);
    if (before?.look === look) return before;
    before?.stop.abort();
    const name = entry.area ? nameOf(event.areas, entry.area) : nameOf(event.categories, entry.category);
    const heading = [entry.quantity > 1 ? `${name} × ${count(entry.quantity)}` : name, nameOf(event.ticketTypes, entry.ticketType)].filter(Boolean).join(' · ');
    const [position, stop] = [el('p', { class: 'list-position' }), new AbortController()];
    const node = el('li', { class: 'card', 'data-state': entry.state }, el('h2', { text: heading }), bodyOf(entry, position, stop.signal));
    if (entry.state === 'OFFERED') say(`${name}: ${t`It is available, and reserved for you.`}`, true);
    if (entry.state === 'EXCHANGED') adoptOrders(event, { signal, state: 'LEFT' }); // only to store the changed booking
    cards.set(entry.entryId, { look, node, position, stop });
    return cards.get(entry.entryId);
  }

  /** @param {object} [options] */
  async function refresh(options) {
    const read = ++reads;
    /** @type {Entry[]} */
    const entries = await api.waitingList(id, token, { signal, ...options });
    if (read !== reads || signal.aborted) return;
    if (!document.hidden) api.checkIfClosed(id, signal, ...entries.map((entry) => entry.state));
    const rank = (/** @type {Entry} */ entry) => ['WAITING', 'OFFERED'].indexOf(entry.state);
    const nodes = entries
      .sort((a, b) => rank(b) - rank(a) || b.entryId - a.entryId)
      .map((entry) => {
        const card = cardOf(entry);
        if (entry.position) setText(card.position, t`Your position: ${count(entry.position)}`);
        return card.node;
      });
    if (nodes.some((node, i) => node !== list.children[i])) list.replaceChildren(...nodes);
    list.hidden = !nodes.length;
    advice.hidden = !entries.some((entry) => entry.state === 'WAITING');
    if (entries.length) store.setListToken(id, token); // they may have been joined on another device
    title(entries.some((entry) => entry.state === 'OFFERED') ? t`You have an offer from a waiting list` : t`Waiting list`);
  }

  const advice = el('p', { class: 'muted small', text: t`Anything that is returned is offered to the waiting list in order, for a limited time. Your offer appears on this page, and under “My bookings”.` });
  const lists = listsOnOffer(event, availability, rest);
  const onJoined = () => (rest.length ? location.replace(waitingAddress(event)) : refresh().then(() => ((more.open = false), scrollTo(0, 0)), box.show));
  const more = el('details', { class: 'join-list' }, el('summary', { text: t`Join a waiting list` }), lists.length > 0 && waitingForm(event, { lists, asked: rest, token, signal, onJoined }));
  await refresh();
  more.hidden = !lists.length;
  more.open = rest.length > 0 || !cards.size;
  const none = el('p', { text: t`There is no waiting list to join at the moment.`, hidden: lists.length > 0 || cards.size > 0 });
  const back = el('p', {}, el('a', { class: 'button', href: eventAddress, text: t`Back to the event` }));
  root.append(eventHead(event, t`Waiting list`), box.node, ...(rest.length ? [more, list] : [list, more]), none, advice, back);
  // Also while the tab is hidden, where its title tells of an offer.
  every(pollEvery, () => refresh({ tries: 1 }).catch(() => {}), signal);
}
