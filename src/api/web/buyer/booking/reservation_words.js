// What the page says about a reservation in each of its stages.
import { isPaymentPending } from '../../connection/payment_state.js';
import { money, t, timeOfDay } from '../ui/format.js';
import { explainDecline } from '../purchase/problems.js';
import { explain } from '../ui/problems.js';

/**
 * @typedef {{amount: number, state: string, waiting?: boolean, source: string, createdAt: string, seats: {id: string, row: string, number: string}[],
 *   quantity?: number, replacedBy?: number, moved?: number, credited?: number, forwarded?: boolean}} Refund
 * @typedef {{state: string, reason?: string, method?: string, amount: number, currency: string, redirectUrl?: string,
 *   payBefore?: string, providerSilentSince?: string, refunds?: Refund[], refundedAmount?: number,
 *   boxOffice?: {payment: string, unpaid?: boolean, originalPayment?: string}}} Reservation
 */

/**
 * What the page knows beside the reservation.
 * @typedef {object} Circumstances
 * @property {{expiresAt: string} | null} kept the hold of a failed payment, while it lasts
 * @property {string | null} ended otherwise the code that says why it does not
 * @property {string | null} away since when the node has not heard from the provider
 * @property {boolean} slow
 * @property {boolean} leaving this tab is about to go to the provider's page
 * @property {boolean} justPaid the buyer has just come back from there
 * @property {boolean} abandoning
 * @property {boolean} eventCancelled
 * @property {boolean} [hasTickets] with QR codes
 */

/** Staff have moved an online payment to this booking, so its refunds need not be collected. */
export const hasMovedPayment = (/** @type {Reservation} */ { boxOffice }) => boxOffice?.payment === 'moved' && !boxOffice.originalPayment;

/** @type {() => Record<string, string>} */
export const headings = () => ({
  OPENING: t('Opening the payment page'),
  UNPAID: t('Finish your payment'),
  ABANDONING: t('Your payment is being cancelled'),
  PAYING: t('Your payment is under way'),
  CONFIRMED: t('Your booking is confirmed'),
  ABANDONED: t('The payment was cancelled'),
  FAILED: t('The payment failed'),
  STUCK: t('We are checking your payment'),
  CANCELLING: t('Your booking is being cancelled'),
  CANCELLED: t('Your booking is cancelled'),
  PAYOUT_DUE: t('Your booking is cancelled'),
  FORWARDED: t('Your booking is cancelled'),
  REFUND_PENDING: t('Your refund is on its way'),
  REFUNDED: t('Your refund is complete'),
  REFUND_FAILED: t('Your refund has not been completed'),
});

/**
 * @param {string} stage
 * @param {{areas?: {credits?: number}[]}} event
 * @returns {string | undefined} courses, which have credits, are registered for
 */
export const headingOf = (stage, event) =>
  stage === 'CONFIRMED' && event.areas?.some((area) => area.credits) ? t('Your registration is confirmed') : headings()[stage];

/**
 * The reservation's state, or a finer stage of it.
 * @param {Reservation} r
 * @param {Circumstances} known
 * @returns {string} a key of `headings`
 */
export function stageOf(r, known) {
  if (r.state === 'FAILED' && r.reason === 'PAYMENT_ABANDONED') return 'ABANDONED';
  if (r.state === 'STUCK' && !isPaymentPending(r)) return 'REFUND_PENDING';
  if (r.state === 'CONFIRMED' && known.eventCancelled) return 'CANCELLING';
  if (r.state === 'REFUND_PENDING' && r.method === 'box_office') return 'PAYOUT_DUE';
  if (r.state === 'REFUNDED' && r.refunds?.some((refund) => refund.forwarded)) return 'FORWARDED'; // it may still be pending or fail there
  if (r.state !== 'PAYING') return r.state;
  if (known.abandoning) return 'ABANDONING';
  if (known.leaving) return 'OPENING';
  return r.method === 'external' || (r.redirectUrl && !known.justPaid) ? 'UNPAID' : 'PAYING';
}

/**
 * @param {Reservation} r
 * @param {string[]} states
 * @returns {string} the sum of its refunds in these states; a cancellation without records refunds everything
 */
function refundsIn(r, ...states) {
  const sum = r.refunds?.reduce((all, refund) => all + (states.includes(refund.state) ? refund.amount : 0), 0);
  return money(sum || r.amount, r.currency);
}

/** Of an unpaid invoice whose booking was cancelled for a fee. */
function stillToPay(/** @type {Reservation} */ { amount, currency, refunds = [], boxOffice }) {
  const due = refunds.reduce((rest, refund) => rest - refund.amount - (refund.credited ?? 0), amount);
  return boxOffice?.payment === 'invoice' && Boolean(boxOffice.unpaid) && due > 0 && t('Still to pay: {amount}', { amount: money(due, currency) });
}

/**
 * @param {Reservation} r
 * @param {Circumstances} known
 */
function failure(r, { kept, ended }) {
  const { text: reason, next } = explainDecline(r.reason, r.method);
  // Only the shop knows what it has charged.
  if (r.method === 'external')
    return kept
      ? t('{reason} Nothing was booked. Your order is still held for you until {time}.', { reason, time: timeOfDay(kept.expiresAt) })
      : t('{reason} Nothing was booked. If the shop has charged you, contact the shop.', { reason });
  if (r.reason === 'EVENT_CANCELLED') return t('You were not charged.');
  if (kept && r.method === 'redirect')
    return t('{reason} You were not charged, and your order is still held for you until {time}.', { reason, time: timeOfDay(kept.expiresAt) });
  if (kept)
    return t('{reason} You were not charged, and your order is still held for you until {time}. Pay again, or use another card.', { reason, time: timeOfDay(kept.expiresAt) });
  if (ended === 'CARDS_DECLINED') {
    const { text, next: todo } = explain({ code: ended });
    return t('{reason} You were not charged. {problem} {advice}', { reason, problem: text, advice: todo });
  }
  return t('{reason} You were not charged, and your selection went back on sale. {advice}', { reason, advice: next });
}

/**
 * @param {Reservation} r
 * @param {Circumstances} known
 * @returns {(string | false)[]}
 */
function sentences(r, known) {
  const since = r.providerSilentSince ?? (known.slow ? known.away : null);
  const silent = since ? t('The payment provider has not answered since {time}.', { time: timeOfDay(since) }) : '';
  const backOnSale = !known.eventCancelled && t('What you had booked is on sale again.');
  const hasRefund = r.refunds?.some((refund) => refund.amount > 0) ?? r.amount > 0;
  switch (stageOf(r, known)) {
    case 'OPENING':
      return [t('Your order is held. The payment page opens by itself.'), known.slow && (silent || t('This takes longer than usual.'))];
    case 'UNPAID':
      return [
        Boolean(r.payBefore) && t('Your order is held until {time}.', { time: timeOfDay(r.payBefore) }),
        t('If you have paid already, your booking will appear here. You will not be charged twice.'),
      ];
    case 'ABANDONING':
      return [t('We are closing the payment page. This takes a few seconds.')];
    case 'PAYING':
      if (silent) return [t('{problem} Your order is held, and we keep asking. You will not be charged twice.', { problem: silent })];
      return [
        t('Your order is held while the payment is processed.'),
        known.slow &&
          t('This takes longer than usual, and we are asking the payment provider again. You may close this page; you will not be charged twice.'),
      ];
    case 'CONFIRMED':
      if (known.hasTickets) return [t('Show your tickets below at the entrance.')];
      return [r.amount && r.method !== 'box_office' ? t('The payment is complete. Keep the booking number as your proof.') : t('Confirmed. Keep the booking number as your proof.')];
    case 'ABANDONED':
    case 'FAILED':
      return [
        failure(r, known),
        r.method === 'redirect' &&
          ['PAYMENT_TIMED_OUT', 'PAYMENT_MISMATCH', 'EVENT_CANCELLED'].includes(r.reason ?? '') &&
          t('If your bank shows a reserved amount, it will be released.'),
      ];
    case 'STUCK':
      return [
        silent,
        t('The payment provider has not confirmed yet whether you paid. Your order stays reserved while we keep asking. You do not need to do anything; please do not pay again.'),
      ];
    case 'CANCELLING':
      if (r.boxOffice?.unpaid) return [];
      return [r.amount > 0 && (r.method === 'external' ? t('Ask the shop about your refund.') : t('Your payment will be refunded. You do not need to do anything.'))];
    case 'CANCELLED':
      if (r.method === 'box_office') return [backOnSale, hasRefund && t('Ask the organiser about your refund.'), stillToPay(r)];
      return [backOnSale, r.method === 'external' && hasRefund && t('Ask the shop about your refund.')];
    case 'PAYOUT_DUE':
      if (hasMovedPayment(r)) return [backOnSale, t('The organiser owes you a refund: {amount}', { amount: refundsIn(r, 'OWED') })];
      return [backOnSale, t('Collect your refund at the box office: {amount}', { amount: refundsIn(r, 'OWED') })];
    case 'FORWARDED':
      return [backOnSale, t('Your refund comes from the payment of your original booking, whose page shows its progress: {amount}', { amount: refundsIn(r, 'SUCCEEDED') })];
    case 'REFUND_PENDING':
      return [backOnSale, t('Your refund is on its way to your card: {amount}', { amount: refundsIn(r, 'PENDING') })];
    case 'REFUNDED': {
      const amount = money(r.refundedAmount || r.amount, r.currency);
      if (r.method === 'external') return [t('Refunded by the shop: {amount}', { amount })];
      const isByHand = r.method === 'box_office' || r.refunds?.some((refund) => refund.state === 'RESOLVED');
      return [isByHand ? t('Refunded: {amount}', { amount }) : t('Refunded to your card: {amount}', { amount })];
    }
    case 'REFUND_FAILED':
      if (r.refunds?.some((refund) => refund.waiting))
        return [t('Your booking is cancelled.'), t('The organiser is checking whether an earlier refund has paid for it. Anything that is still due will follow.')];
      return [
        t('Your booking is cancelled, but we could not complete the refund of {amount}.', { amount: refundsIn(r, 'FAILED', 'UNCERTAIN') }),
        t('Contact the organiser, and give them your booking number.'),
      ];
    default:
      return [];
  }
}

/**
 * @param {Reservation} r
 * @param {Circumstances} known
 * @returns {string}
 */
export const words = (r, known) => sentences(r, known).filter(Boolean).join(' ');
