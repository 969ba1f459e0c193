// Money that a customer is owed: cash that the box office has yet to pay out, and refunds that failed.
import { field, money, path } from '../frame/index.js';
import { postOnce } from './once.js';
import { t } from './words.js';

/**
 * @typedef {{number: number, state: string, amount: number, currency: string}} OwedRefund
 * @typedef {() => Parameters<typeof import('../frame/index.js').confirmAction>[0]} Action
 */

export const isOwed = (/** @type {{state: string}} */ { state }) => ['OWED', 'FAILED', 'UNCERTAIN'].includes(state);

/**
 * @param {string} reservationId
 * @param {OwedRefund} refund
 * @returns {[string, Action][]} the buttons' texts, and their dialogs
 */
export function settlements(reservationId, refund) {
  const amount = money(refund.amount, refund.currency);
  /** @type {(title: string, text: string, confirm: string, options: {retry?: boolean, reason?: string}) => Action} */
  const resolve = (title, text, confirm, { retry = false, reason: value }) => () => {
    const post = postOnce();
    return {
      title,
      text,
      confirm,
      danger: true,
      fields: [field(t`Reason`, { name: 'reason', required: true, maxlength: 160, value })],
      run: ({ reason }) => post(path`/reservations/${reservationId}/refunds/${refund.number}/resolve`, { reason, retry }),
      done: t`Done.`,
    };
  };
  if (refund.state === 'OWED') {
    const text = t`Record it first, and then hand over ${amount}. If a colleague has paid it out already, this is refused.`;
    return [[t`Pay out…`, resolve(t`Pay out this refund?`, text, t`Record the payout`, { reason: t`Paid out at the counter` })]];
  }
  const risk =
    refund.state === 'UNCERTAIN'
      ? t`The provider may have paid the first attempt. Check there first, or the buyer may get the money twice.`
      : t`If you have paid the buyer in another way, they get the money twice.`;
  const sends = `${t`This pays ${amount} to the buyer, and cannot be undone.`} ${risk}`;
  const records = t`This records that the buyer has received ${amount}. It moves no money, and the refund cannot be sent again afterwards.`;
  return [
    [t`Send again…`, resolve(t`Send this refund again?`, sends, t`Send ${amount}`, { retry: true })],
    [t`Mark as paid…`, resolve(t`Mark this refund as paid?`, records, t`Mark as paid`, {})],
  ];
}

export const owedText = (/** @type {OwedRefund} */ { state, amount, currency }) =>
  state === 'OWED' ? t`The box office owes ${money(amount, currency)}.` : t`A refund of ${money(amount, currency)} has failed, or may have.`;
