// Which changes a buyer can make to a booking, and the link to them.
import { holds, now, status } from '../client/api.js';
import { el } from '../ui/dom.js';
import { canCancel } from './order_text.js';
import { opening, t } from '../ui/format.js';
import { byId, countOf, coursesAddress, hasCourses, itemsOf } from '../items.js';
import { isEligible } from '../purchase/catalogue.js';
import { isBeforeOpening, ownPhaseWords, phaseWords } from '../queue/phases.js';
import * as store from '../client/store.js';

/**
 * @typedef {import('../items.js').Order & {reservationId: string, event: string, state: string, amount: number, currency: string,
 *   createdAt: string, method?: string, dispute?: string, cancelUntil?: string}} Booking
 */

/**
 * @param {import('../items.js').Sale} event
 * @param {Booking} order
 * @returns {{exchange: boolean, partialReturn: boolean, otherDate: boolean}} a shop changes its own orders
 */
export function possibleChanges(event, order) {
  const isOpen = order.state === 'CONFIRMED' && !['external', 'box_office'].includes(order.method) && !event.cancelled && !['OPEN', 'LOST'].includes(order.dispute);
  return {
    exchange: isOpen && (event.blocks.length > 0 || event.areas.length > 1 || event.ticketTypes?.length > 1),
    partialReturn: isOpen && countOf(itemsOf(order)) > 1 && canCancel(order.cancelUntil, now()),
    otherDate: isOpen && Boolean(event.series) && canCancel(order.cancelUntil, now()),
  };
}

/**
 * Reads the buyer's groups, which this browser may not know, and the state of the sale. Without an answer, the node decides later.
 * @param {import('../items.js').Sale} event
 * @param {string} token
 * @param {AbortSignal} signal
 * @returns {Promise<{groups?: string[], noExchange: {text: string, next: string} | null}>} `noExchange`: why none is possible now
 */
export async function exchangeTerms(event, token, signal) {
  const options = { signal, tries: 2 };
  const [sale, own] = await Promise.all([status(event.id, options).catch(() => ({})), event.buyerGroups && holds(event.id, token, options).catch(() => {})]);
  const groups = own?.buyerGroups ?? store.journey(event.id).buyerGroups;
  const { phases, opensAt } = event.saleWindow ?? {};
  const current = byId(phases, sale.currentPhase);
  const next = current && phases.slice(phases.indexOf(current)).find((phase) => isEligible(phase, groups));
  const because = (/** @type {string} */ why) => ({ groups, noExchange: { text: t('No exchange is possible at the moment.'), next: why } });
  if (sale.phase === 'CLOSED') return because(t('The sale is closed.'));
  if (current && !next) return because(phaseWords(event, { code: 'NOT_ELIGIBLE' }).text);
  if (next === current && !isBeforeOpening(sale.phase)) return { groups, noExchange: null };
  return because(next?.opensAt ? ownPhaseWords(event, next).text : opensAt ? t('The sale opens on {time}.', { time: opening(event) }) : '');
}

/**
 * @param {{event: import('../items.js').Sale, order: Booking}} booking
 * @returns {HTMLElement | null}
 */
export function bookingChanges({ event, order }) {
  if (hasCourses(event)) return el('a', { class: 'button main', href: coursesAddress(event), text: t('My timetable') });
  const { exchange, partialReturn, otherDate } = possibleChanges(event, order);
  if (!exchange && !partialReturn && !otherDate) return null;
  const text = !partialReturn ? t('Exchange') : exchange || otherDate ? t('Exchange or return') : t('Return some');
  return el('a', { class: 'button', href: `#/change/${encodeURIComponent(order.reservationId)}`, text });
}

/**
 * While people queue, an exchange or a waiting list needs a turn, too.
 * @param {string} event
 * @returns {[{text: string, next: string}, HTMLElement]} what to show: a button to join the line, and come back here at the turn
 */
export function needsTurn(event) {
  const join = () => {
    const { admission, reservation, hold } = store.journey(event);
    if (admission || reservation || hold) store.restart(event); // the node has just said that this visit is over
    store.update(event, { resume: location.hash });
  };
  return [
    { text: t('Other people are in line, so this has to wait for your turn.'), next: t('You come back here when it is your turn.') },
    el('a', { class: 'button', href: `#/event/${encodeURIComponent(event)}`, on: { click: join }, text: t('Go to the line') }),
  ];
}
