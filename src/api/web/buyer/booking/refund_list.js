// The refunds of a booking, below what it still has.
import { el } from '../ui/dom.js';
import { seatName } from './order_text.js';
import { moment, money, t, tickets } from '../ui/format.js';
import { itemsOf } from '../items.js';
import { hasMovedPayment } from './reservation_words.js';

/** @type {(r: import('./reservation_words.js').Reservation, refund: import('./reservation_words.js').Refund) => Record<string, string>} */
const states = (r, { forwarded }) => ({
  PENDING: t('On its way'),
  OWED: hasMovedPayment(r) ? t('To be refunded by the organiser') : t('To collect at the box office'),
  SUCCEEDED: forwarded ? t('Refund passed on to your original booking') : t('Refunded'),
  FAILED: t('Refund failed: contact the organiser'),
  UNCERTAIN: t('Not confirmed yet: the organiser has to check it'),
  RESOLVED: t('Settled by the organiser'),
});

/**
 * @param {import('./reservation_words.js').Refund} refund
 * @param {import('./reservation_words.js').Reservation} r
 */
function row(refund, r) {
  const { currency } = r;
  const returned = itemsOf(refund)
    .map((item) => (item.seat ? seatName(item) : item.name ? `${item.name}: ${tickets(item.quantity)}` : tickets(item.quantity)))
    .join('; ');
  const paysOut = refund.amount > 0 && !refund.replacedBy;
  const note = (/** @type {string} */ text) => el('small', { class: 'muted', text });
  return el(
    'tr',
    { class: ['FAILED', 'UNCERTAIN'].includes(refund.state) ? 'owed' : undefined },
    el(
      'th',
      { scope: 'row' },
      refund.waiting ? t('The organiser is checking whether an earlier refund has paid this') : paysOut ? (states(r, refund)[refund.state] ?? refund.state) : returned ? t('Returned') : t('Price reduced'),
      returned ? note(returned) : null,
      refund.moved > 0 ? note(t('Used to pay for your new booking: {amount}', { amount: money(refund.moved, currency) })) : null,
      refund.credited > 0 ? note(t('Taken off your unpaid invoice: {amount}', { amount: money(refund.credited, currency) })) : null,
      note(moment(refund.createdAt)),
    ),
    el('td', { text: paysOut ? money(refund.amount, currency) : '' }),
  );
}

/**
 * @param {import('./reservation_words.js').Reservation} r
 * @returns {HTMLElement[]} nothing if the reservation's state already says it all
 */
export function refundList(r) {
  const refunds = (r.refunds ?? []).filter((refund) => (refund.amount > 0 && !refund.replacedBy) || refund.credited > 0 || refund.seats.length || refund.quantity);
  const isPlainCancellation = r.state !== 'CONFIRMED' && refunds.length === 1 && refunds[0].amount === r.amount;
  if (!refunds.length || isPlainCancellation) return [];
  return [
    el('h2', { id: 'refunds', class: 'refunds-head', text: t('Refunds') }),
    el('table', { class: 'order refunds', 'aria-labelledby': 'refunds' }, el('tbody', {}, refunds.map((refund) => row(refund, r)))),
  ];
}
