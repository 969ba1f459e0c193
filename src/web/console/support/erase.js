// Erasing a customer: a dry run, the confirmation, and the progress.
import { api, card, confirmAction, el, field, inform, moment, note, path, poll } from '../frame/index.js';
import { t } from './words.js';

/** @typedef {{id: string, state: string, deadline?: string, waitingForNodes?: string[]}} Erasure */

function obstacleText(/** @type {string} */ kind) {
  /** @type {Record<string, string>} */
  const known = { HOLD: t`a hold`, PAYMENT: t`a payment`, REFUND: t`a refund`, DISPUTE: t`a dispute`, OFFER: t`an offer` };
  return known[kind] ?? kind;
}

/** @returns {Promise<Erasure | null>} null unless it has begun */
export async function erase(/** @type {string} */ user) {
  /** @type {{blocked: boolean, events: {event: string, validTickets: number, open: string[]}[]}} */
  const { blocked, events } = await api('POST', '/erasures', { body: { userId: user, dryRun: true } });
  if (blocked) {
    const open = events.filter((e) => e.open.length).map((e) => el('li', { text: `${e.event}: ${e.open.map(obstacleText).join(', ')}` }));
    await inform(t`This customer cannot be erased yet`, el('p', { text: t`Try again once these are settled:` }), el('ul', { class: 'bullets' }, open));
    return null;
  }
  const valid = events.reduce((sum, e) => sum + e.validTickets, 0);
  let erasure = null;
  await confirmAction({
    title: t`Erase ${user}?`,
    text: t`Their user id, name and addresses are removed from every event, for good. Bookings and money stay, without a name.`,
    confirm: t`Erase`,
    danger: true,
    fields: [
      valid > 0 && note(t`Tickets for events that have not begun: ${valid}. They stay valid, but you can no longer contact their holder.`, 'warn'),
      field(t`I understand that this cannot be undone`, { name: 'understood', type: 'checkbox', required: true }),
    ],
    run: async () => (erasure = await api('POST', '/erasures', { body: { userId: user } })),
  });
  return erasure;
}

function progressText(/** @type {Erasure} */ { state, deadline, waitingForNodes = [] }) {
  if (state === 'FINISHED') return t`The customer is erased, and no node holds their data any more.`;
  if (state === 'BLOCKED') return t`The erasure waits until a hold, payment or refund is settled.`;
  if (state !== 'PURGING') return t`The customer is being erased…`;
  return t`The data is being removed from the disks of ${waitingForNodes.join(', ')}, by ${moment(deadline)} at the latest.`;
}

/**
 * @param {Erasure} erasure
 * @param {AbortSignal} signal
 */
export function erasureProgress(erasure, signal) {
  const status = el('p', { role: 'status', text: progressText(erasure) });
  const polling = new AbortController();
  signal.addEventListener('abort', () => polling.abort());
  async function refresh() {
    const now = await api('GET', path`/erasures/${erasure.id}`, { signal: polling.signal });
    status.textContent = progressText(now);
    if (now.state === 'FINISHED') polling.abort();
  }
  poll(refresh, 1_000, polling.signal);
  return card(t`Erasure`, status, el('p', { class: 'muted small' }, el('code', { text: erasure.id })));
}
