// Rebooking: an ordinary purchase that replaces items of an earlier booking, on another date or with dearer seats.
import * as api from '../client/api.js';
import { button, el } from '../ui/dom.js';
import { itemText } from './order_text.js';
import { clock, date, money, t, tickets } from '../ui/format.js';
import { countOf } from '../items.js';
import { phase } from '../ui/problems.js';
import { requestItems } from '../purchase/choice.js';
import * as store from '../client/store.js';

/**
 * @typedef {import('../items.js').Item} Item
 * @typedef {import('../items.js').Sale} Sale
 * @typedef {{reservationId: string, bookingNumber: string, quantity: number, refund: number, currency: string, state?: string}} Replaces
 */

/**
 * Begins a new visit to the event `to`, whose order will replace the items.
 * @param {string} to
 * @param {{event: Sale, reservationId: string, token: string, items: Item[]}} old
 * @param {object} [choice] what the buyer has chosen there already
 */
export function beginRebooking(to, { event, reservationId, token, items }, choice) {
  const names = `${date(event)} ${clock(event)}: ${items.map((item) => itemText(item, event).what).join('; ')}`;
  store.setRebooking(to, { event: event.id, reservationId, token, items, names });
  const { reservation } = store.journey(to);
  if (reservation && !store.isUnpaid(to)) store.restart(to); // its visit is over, or goes on when the buyer joins again
  if (choice) store.update(to, { choice });
  location.hash = `#/event/${encodeURIComponent(to)}/book`;
}

/**
 * @param {Sale} event
 * @param {AbortSignal} signal
 * @param {(id: string) => void} choose
 */
export async function otherDates(event, signal, choose) {
  /** @type {(Sale & {phase: string})[]} */
  const all = await api.datesOf(event.series.id, { signal });
  const dates = all.filter((e) => e.id !== event.id && !e.cancelled && e.phase !== 'CLOSED').sort((a, b) => a.startsAt.localeCompare(b.startsAt));
  const tile = (/** @type {typeof dates[0]} */ e) => el('li', {}, button(`${date(e)} ${clock(e)} · ${phase(e.phase).name}`, () => choose(e.id)));
  return [
    el('h2', { text: t('Choose a date.'), tabindex: -1 }),
    el('p', { class: 'muted', text: t('You pay for the new tickets in full. Then your old ones are returned and refunded. Until then, you keep them.') }),
    dates.length ? el('ul', { class: 'other-dates' }, dates.map(tile)) : el('p', { text: t('No other date is on sale.') }),
  ];
}

/** @returns {object | undefined} `replaces` of a hold */
export function replacesRequest(/** @type {string} */ event) {
  const old = store.rebooking(event);
  return old ? { reservationId: old.reservationId, token: old.token, items: requestItems(old.items) } : undefined;
}

/** @returns {Item[]} the replaced items, if the new order can take them again */
export function reusableItems(/** @type {Sale} */ event) {
  const old = store.rebooking(event.id);
  return old?.event === event.id ? old.items : [];
}

/** @returns {Item[]} the buyer's items at the event, without those that their next order replaces */
export function keptItems(/** @type {string} */ event) {
  const old = store.rebooking(event);
  /** @type {Item[]} */
  const replaced = old?.event === event ? old.items.map((/** @type {Item} */ item) => ({ ...item, quantity: countOf([item]) })) : [];
  return store.itemsAt(event).flatMap((/** @type {Item} */ item) => {
    const same = replaced.find((one) => one.quantity > 0 && one.seat === item.seat && one.area === item.area && one.ticketType === item.ticketType);
    if (!same) return [item];
    const left = countOf([item]) - same.quantity;
    same.quantity = Math.max(-left, 0);
    return left > 0 ? [{ ...item, quantity: left }] : [];
  });
}

/**
 * Tells a buyer who is choosing that the order replaces something.
 * @param {string} event
 * @param {() => void} onStop
 */
export function rebookingNote(event, onStop) {
  const old = store.rebooking(event);
  if (!old) return null;
  const stop = () => (store.setRebooking(event, null), node.remove(), onStop());
  const text = t('This order replaces {items}. They do not admit while this order is open, and stay yours if you do not complete it.', { items: old.names });
  /** @type {HTMLElement} */
  const node = el('p', { class: 'message rebooking' }, text, ' ', button(t('Keep them as well'), stop, { class: 'quiet' }));
  return node;
}

/** @returns {string} what a hold or a booking does to the tickets that it replaces */
export function replacesText(/** @type {Replaces} */ { bookingNumber, quantity, refund, currency, state }) {
  const old = tickets(quantity);
  if (state === 'FAILED') return t('We could not take back {items} of booking {booking}, so you have both bookings. Contact the organiser.', { items: old, booking: bookingNumber });
  if (state === 'RESOLVED') return '';
  const returns = state === 'DONE' ? t('This replaces {items} of booking {booking}.', { items: old, booking: bookingNumber }) : t('Once this is booked, we take back {items} of booking {booking}.', { items: old, booking: bookingNumber });
  return refund ? `${returns} ${t('Your refund: {amount}', { amount: money(refund, currency) })}` : returns;
}

/**
 * Forgets a rebooking that has been paid for, and reads the old booking again.
 * @param {{event: string, state: string, replaces?: Replaces}} order
 * @param {AbortSignal} signal
 */
export async function noteRebooking({ event, state, replaces }, signal) {
  if (!replaces || state !== 'CONFIRMED') return;
  if (store.rebooking(event)?.reservationId === replaces.reservationId) store.setRebooking(event, null);
  const old = replaces.state === 'DONE' && store.bookings().find((/** @type {{id: string}} */ b) => b.id === replaces.reservationId);
  if (old) await api.reservation(old.id, old.token, { signal, tries: 2 }).then(store.noteBooking, () => {});
}
