// One customer: their bookings with the actions on them, and their history.
import { timeText } from '../frame/format.js';
import { actionButton, actions, badge, can, card, download, el, facts, href, moment, note } from '../frame/index.js';
import { exchange, refund, resend } from './booking_actions.js';
import { amountText, itemsText, reasonText, sentenceOf } from './history_words.js';
import { t } from './words.js';

/**
 * @typedef {import('./booking_actions.js').Booking} Booking
 * @typedef {{event: string, eventName?: string, deleted?: boolean, startsAt?: string, timeZone: string, reservations: Booking[],
 *   history: import('./history_words.js').Entry[], truncated: boolean}} CustomerEvent
 * @typedef {{userId: string, reference: string, events: CustomerEvent[], blocked?: {until: string}}} Customer
 */

const isErased = (/** @type {string} */ user) => /^erased-[a-z2-7]{26}$/.test(user);
export const customerName = (/** @type {string} */ user) => (isErased(user) ? t`Erased customer` : user);

function stateBadge(/** @type {string} */ state) {
  /** @type {Record<string, [string, import('../frame/parts.js').Tone]>} */
  const states = {
    PAYING: [t`Paying`, 'warn'],
    CONFIRMED: [t`Confirmed`, 'good'],
    FAILED: [t`Failed`, 'plain'],
    CANCELLED: [t`Cancelled`, 'plain'],
    REFUND_PENDING: [t`Refund pending`, 'warn'],
    REFUNDED: [t`Refunded`, 'plain'],
    STUCK: [t`Payment stuck`, 'bad'],
    REFUND_FAILED: [t`Refund failed`, 'bad'],
  };
  return badge(...(states[state] ?? [state, 'plain']));
}

/**
 * @param {Booking} booking
 * @param {CustomerEvent} event
 * @param {boolean} canMail
 * @param {() => Promise<void>} reload
 */
function bookingPart(booking, event, canMail, reload) {
  const { currency, refunds, state } = booking;
  const refunded = (/** @type {string[]} */ ...states) => {
    const amount = refunds.filter((r) => states.includes(r.state)).reduce((sum, r) => sum + r.amount, 0);
    return amount > 0 && amountText({ amount, currency });
  };
  // A dialog that was closed after a lost answer may have changed the booking too.
  const action = (/** @type {string} */ text, /** @type {() => Promise<unknown>} */ run) =>
    actionButton(text, () => run().then(reload), { class: 'small' });
  const isConfirmed = state === 'CONFIRMED';
  return el(
    'div',
    { class: 'support-booking' },
    el('p', { class: 'support-line' }, el('strong', { class: 'lead', text: amountText(booking) }), stateBadge(state)),
    el('p', { text: itemsText(booking.items) }),
    facts([
      [t`Reason`, state === 'FAILED' && booking.reason && reasonText(booking.reason)],
      [t`Seat ids`, booking.items.flatMap((item) => item.seat ?? []).join(', ')],
      [t`Refunded`, refunded('SUCCEEDED')],
      [t`Refund pending`, refunded('PENDING')],
      [t`Owed`, refunded('FAILED', 'UNCERTAIN')],
      [t`Name`, booking.name],
      [t`E-mail address`, booking.email],
      [t`Order`, booking.orderId],
      [t`Provider’s id`, booking.providerPaymentId && el('code', { text: booking.providerPaymentId })],
      [t`Booking number`, booking.bookingNumber],
      [t`Reservation`, el('code', { text: booking.reservationId })],
    ]),
    !event.deleted &&
      actions(
        (isConfirmed || booking.refundableAmount > 0) && action(t`Refund`, () => refund(booking)),
        isConfirmed && action(t`Exchange`, () => exchange(booking, event.event)),
        isConfirmed && canMail && action(t`Resend tickets`, () => resend(booking)),
      ),
  );
}

function timeline(/** @type {CustomerEvent} */ { history, timeZone }) {
  let lastDay = '';
  const lines = history.map((entry) => {
    const [text, tone = 'plain'] = sentenceOf(entry, timeZone);
    const day = timeText(entry.at, { dateStyle: 'medium', timeZone });
    const time = timeText(entry.at, { timeStyle: 'medium', timeZone });
    const details = [entry.reason && reasonText(entry.reason), entry.by && t`by ${entry.by}`].filter(Boolean).join(' · ');
    const when = el('time', { datetime: entry.at }, day !== lastDay && el('strong', { text: `${day} ` }), time);
    lastDay = day;
    return el('li', { class: `support-${tone}` }, when, el('p', {}, text, details && el('small', { class: 'muted', text: details })));
  });
  return el('ol', { class: 'support-timeline' }, lines);
}

/**
 * @param {CustomerEvent} event
 * @param {boolean} canMail
 * @param {() => Promise<void>} reload
 */
function eventCard(event, canMail, reload) {
  const title = event.deleted ? event.event : el('a', { href: href('/events/:event/live', { event: event.event }), text: event.eventName });
  const bookings = [...event.reservations].reverse().map((booking) => bookingPart(booking, event, canMail, reload));
  const when = event.deleted ? t`This event was deleted.` : moment(event.startsAt, event.timeZone);
  return card(
    '',
    el('div', {}, el('h3', { class: 'lead' }, title), el('p', { class: 'muted small', text: `${when} · ${t`Times in ${event.timeZone}`}` })),
    el(
      'div',
      { class: 'columns support-details' },
      el('div', { class: 'stack' }, el('h4', { text: t`Bookings` }), bookings.length ? bookings : el('p', { class: 'muted', text: t`None in this event.` })),
      el('div', { class: 'stack' }, el('h4', { text: t`History` }), timeline(event), event.truncated && note(t`Later entries are left out.`, 'warn')),
    ),
  );
}

/**
 * @param {Customer} customer
 * @param {{reload: () => Promise<void>, erase: () => Promise<void>}} handlers
 * @param {HTMLElement[]} groupCards about others who have one of the customer's addresses
 * @returns {HTMLElement[]}
 */
export function customerCards({ userId, reference, events, blocked }, { reload, erase }, groupCards) {
  const contacts = new Set(events.flatMap((e) => e.history.flatMap((entry) => [entry.name, entry.email])).filter(Boolean));
  const exportAll = () => download('/customers/export', `${reference}.json`, { method: 'POST', body: { userId } });
  const [exportText, eraseText] = groupCards.length ? [t`Export only this customer`, t`Erase only this customer`] : [t`Export`, t`Erase`];
  const header = el(
    'div',
    { class: 'support-line support-customer' },
    el('div', {}, el('h2', { text: customerName(userId), tabindex: -1 }), el('p', { class: 'muted', text: [...contacts].join(' · ') })),
    !isErased(userId) && actions(actionButton(exportText, exportAll), can('admin') && actionButton(eraseText, erase)),
  );
  const ban = blocked ? [note(t`This customer is blocked until ${moment(blocked.until)}.`, 'warn')] : [];
  return [header, ...ban, ...groupCards, ...events.map((event) => eventCard(event, !isErased(userId), reload))];
}
