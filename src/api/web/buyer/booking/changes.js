// Which changes a buyer can make to a booking, and the link to them.
import { now } from '../client/api.js';
import { el } from '../ui/dom.js';
import { canCancel, t } from '../ui/format.js';
import { countOf, itemsOf, takesItems } from '../items.js';
import { hasPreviews } from './change_preview.js';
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
  const isOpen = takesItems(event) && order.state === 'CONFIRMED' && !['external', 'box_office'].includes(order.method) && !event.cancelled && !['OPEN', 'LOST'].includes(order.dispute);
  return {
    exchange: isOpen && (event.blocks.length > 0 || event.areas.length > 1 || event.ticketTypes?.length > 1),
    partialReturn: isOpen && countOf(itemsOf(order)) > 1 && canCancel(order.cancelUntil, now()),
    otherDate: isOpen && hasPreviews(event) && Boolean(event.series) && canCancel(order.cancelUntil, now()),
  };
}

/**
 * @param {{event: import('../items.js').Sale, order: Booking}} booking
 * @returns {HTMLElement | null}
 */
export function bookingChanges({ event, order }) {
  const { exchange, partialReturn, otherDate } = possibleChanges(event, order);
  if (!exchange && !partialReturn && !otherDate) return null;
  const text = !partialReturn ? t`Exchange` : exchange || otherDate ? t`Exchange or return` : t`Return some`;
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
    { text: t`Other people are in line, so this has to wait for your turn.`, next: t`You come back here when it is your turn.` },
    el('a', { class: 'button', href: `#/event/${encodeURIComponent(event)}`, on: { click: join }, text: t`Go to the line` }),
  ];
}
