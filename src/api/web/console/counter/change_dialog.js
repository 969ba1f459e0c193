// Preview, then commit: shows what a booking, an exchange or a refund will do, and does exactly that.
import { api, confirmAction, el, facts, field, money, note } from '../frame/index.js';
import { coursesText, itemsText } from './item_words.js';
import { payoutAdvice } from './owed.js';
import { t } from '../frame/words.js';

/**
 * @typedef {import('./item_words.js').Item} Item
 * @typedef {{expect?: string, gives: Item[], takes: Item[], keeps: Item[], charge: number, refund: number, currency: string, refundBy?: string,
 *   cancels: boolean, voidsCheckIn: boolean, overrides?: string[], brokenRule?: string, waived?: number, notice?: {email?: string},
 *   moved?: number, credited?: number, waiting?: number, assigned?: number, unassigned?: number, alsoRemoves?: Item[], alsoRefunds?: number, replaces?: Preview}} Preview
 * @typedef {{expect?: string, overrides?: string[], reason?: string, paidOut?: boolean, keepOffSale?: boolean}} Terms
 */

export const reasonField = (required = true) =>
  field(required ? t('Reason') : t('Reason (optional)'), { name: 'reason', required, maxlength: 160, hint: t('For the audit log; the customer does not see it.') });

function refundText(/** @type {Preview} */ { refund, currency, refundBy }) {
  const amount = money(refund, currency);
  if (refundBy === 'original') return t('{amount}, owed until you refund it from the original payment', { amount });
  if (refundBy === 'boxOffice') return t('{amount}, which the box office pays out', { amount });
  return refundBy === 'shop' ? t('{amount}, which you must refund in your shop', { amount }) : t('{amount}, through the payment provider', { amount });
}

function noticeText(/** @type {Preview} */ { notice }) {
  if (!notice) return t('Nobody');
  return notice.email ? t('{email}, by mail', { email: notice.email }) : t('The customer, but Sluice has no address for them');
}

/**
 * @param {Preview} preview
 * @param {import('../frame/parts.js').Content[][]} details
 * @param {boolean} isCourses
 */
function outcome(preview, details, isCourses) {
  const returned = preview.replaces ?? preview;
  const isBooking = preview.takes.length > 0 && !preview.gives.length;
  const items = (/** @type {Item[]} */ list) => list.length > 0 && (isCourses ? coursesText : itemsText)(list);
  const hasMoney = !isCourses || [...preview.takes, ...returned.gives].some((item) => item.price);
  return [
    facts([
      [isCourses ? t('Drops') : t('Gives back'), items(returned.gives)],
      [t('Also loses'), items(returned.alsoRemoves ?? [])],
      [isCourses ? t('Takes') : t('Gets'), items(preview.takes)],
      ...details,
      [isCourses ? t('Stays in') : t('Keeps'), items(returned.keeps)],
      [t('Moved from the old booking'), preview.moved > 0 && money(preview.moved, preview.currency)],
      [t('To pay'), hasMoney && isBooking && el('strong', { class: 'lead', text: preview.moved ? t('Nothing to collect') : money(preview.charge, preview.currency) })],
      [t('Refund'), (returned.refund > 0 || returned.assigned > 0 || (hasMoney && returned.gives.length > 0)) && el('strong', { text: returned.refund > 0 ? refundText(returned) : t('None') })],
      [t('Refunded separately'), returned.alsoRefunds > 0 && money(returned.alsoRefunds, returned.currency)],
      [t('Paid in the provider’s dashboard'), returned.assigned > 0 && money(returned.assigned, returned.currency)],
      [t('Still unassigned'), returned.unassigned > 0 && money(returned.unassigned, returned.currency)],
      [t('Taken off the invoice'), returned.credited > 0 && money(returned.credited, returned.currency)],
      [t('Who is told'), !(returned.assigned > 0 && !returned.refund && returned.gives.length === 0) && noticeText(preview)],
    ]),
    returned.cancels && hasMoney && note(preview.replaces ? t('The old booking is cancelled.') : t('This cancels the booking.'), 'warn'),
    returned.waiting > 0 && note(t('{amount} of the refund waits until you assign the money that was refunded at the provider.', { amount: money(returned.waiting, returned.currency) }), 'warn'),
    returned.voidsCheckIn && note(t('A ticket that is given back was already used at the entrance.'), 'warn'),
  ];
}

/** The clerk must tick each override that the change needs. */
function overrideFields(/** @type {Preview} */ { overrides = [], brokenRule, waived, currency }) {
  /** @type {Record<string, string>} */
  const labels = {
    offSale: t('Take what is kept off sale'),
    waitingList: t('Go ahead of the waiting list'),
    capacity: t('Exceed the capacity'),
    limits: t('Ignore the limits and rules per buyer'),
    price: t('Waive the price difference of {amount}', { amount: money(waived ?? 0, currency) }),
  };
  const fields = overrides.map((name) => field(labels[name] ?? name, { name, type: 'checkbox', required: true, hint: name === 'limits' ? brokenRule : undefined }));
  return fields.length > 0 && el('fieldset', { class: 'counter-group note warn' }, el('legend', { text: t('This needs an exception') }), fields);
}

/**
 * @param {object} change
 * @param {string} change.title
 * @param {string} change.confirm the button's text
 * @param {boolean} [change.danger]
 * @param {boolean} [change.needsReason] also without an override
 * @param {import('../frame/parts.js').Content[][]} [change.details] of the request, which the preview does not repeat
 * @param {boolean} [change.isCourses]
 * @param {import('./owed.js').BoxOfficeSale} [change.sale] of the booking that is changed
 * @param {HTMLElement} [change.warning] a field to tick
 * @param {string} change.target of the commit
 * @param {object} change.body of the preview
 * @param {() => Promise<void>} [change.check] runs after the preview
 * @param {(terms: Terms, preview: Preview) => Promise<unknown>} change.commit
 * @returns {Promise<any>} what `commit` has answered; null if the clerk went back
 */
export async function previewAndCommit({ title, confirm, danger, needsReason, details = [], isCourses = false, sale, warning, target, body, check, commit }) {
  /** @type {Preview} */
  const preview = await api('POST', `${target}/preview`, { body });
  await check?.();
  const returned = preview.replaces ?? preview;
  const fields = [
    warning,
    overrideFields(preview),
    returned.refundBy === 'boxOffice' &&
      field(t('I am paying it out now'), { name: 'paidOut', type: 'checkbox', hint: [t('Otherwise it is listed as owed until somebody records the payout.'), payoutAdvice(sale)].join(' ').trim() }),
    preview.gives.length > 0 && field(isCourses ? t('Give the place to nobody else') : t('Keep what is given back off sale'), { name: 'keepOffSale', type: 'checkbox' }),
    reasonField(Boolean(needsReason || preview.overrides)),
  ];
  /** @type {unknown} */
  let answer = null;
  await confirmAction({
    title,
    text: el('div', { class: 'stack counter-preview' }, outcome(preview, details, isCourses)),
    confirm,
    danger,
    fields,
    async run({ reason, paidOut, keepOffSale }) {
      const terms = { reason: reason.trim() || undefined, paidOut: paidOut ? true : undefined, keepOffSale: keepOffSale ? true : undefined };
      answer = await commit({ ...terms, expect: preview.expect, overrides: preview.takes.length ? (preview.overrides ?? []) : undefined }, preview);
    },
  });
  return answer;
}
