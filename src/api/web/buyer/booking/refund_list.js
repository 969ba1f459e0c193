// The refunds of a booking, below what it still has.
import { el } from '../ui/dom.js';
import { moment, money, seatName, t, tickets } from '../ui/format.js';
import { itemsOf } from '../items.js';

/** @type {() => Record<string, string>} */
const states = () => ({
  PENDING: t`On its way`,
  OWED: t`To collect at the box office`,
  SUCCEEDED: t`Refunded`,
  FAILED: t`Refund failed: contact the organiser`,
  UNCERTAIN: t`Not confirmed yet: the organiser has to check it`,
  RESOLVED: t`Settled by the organiser`,
});

/**
 * @param {import('./reservation_words.js').Refund} refund
 * @param {string} currency
 */
function row(refund, currency) {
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
      paysOut ? (states()[refund.state] ?? refund.state) : t`Returned`,
      returned ? note(returned) : null,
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
  const refunds = (r.refunds ?? []).filter((refund) => !refund.replacedBy || refund.seats.length || refund.quantity);
  const isPlainCancellation = r.state !== 'CONFIRMED' && refunds.length === 1 && refunds[0].amount === r.amount;
  if (!refunds.length || isPlainCancellation) return [];
  return [
    el('h2', { id: 'refunds', class: 'refunds-head', text: t`Refunds` }),
    el('table', { class: 'order refunds', 'aria-labelledby': 'refunds' }, el('tbody', {}, refunds.map((refund) => row(refund, r.currency)))),
  ];
}
