// Dead letters. Only the button of a single refund sends that refund again.
import { settlements } from '../counter/index.js';
import { actions, api, count, duration, el, href, table } from '../frame/index.js';
import { stateCell } from './delivery.js';
import { liveCard } from './live_card.js';
import { t } from '../frame/words.js';

/**
 * @typedef {import('./live_card.js').Offer} Offer
 * @typedef {ReturnType<Parameters<Offer>[2]>} Action
 */

const lettersShown = 100;
const resendsDelivery = t('The record or mail is sent again, and cannot be recalled.');
const repeatsPayment = t('The pending call is sent to the provider again. That can complete a charge or a refund, but never repeats one.');

const settle = (/** @type {object} */ body) => api('POST', '/deadletters', { body });
const isOwed = (/** @type {any} */ letter) => letter.type === 'payment.refund' && letter.state === 'DEAD';

/** @returns {Action} */
const retry = (/** @type {any} */ { id, kind }) => ({
  title: t('Retry this dead letter?'),
  text: kind === 'payment' ? repeatsPayment : resendsDelivery,
  confirm: t('Retry'),
  run: () => settle({ action: 'retry', ids: [id] }),
  done: t('Done.'),
});

/** @returns {Action} */
const retryAll = () => ({
  title: t('Retry all dead letters?'),
  text: el(
    'div',
    { class: 'stack' },
    el('p', { text: t('Records and mail are sent again, and cannot be recalled. Pending calls of stuck payments are sent to the provider again, which can complete a charge or a refund.') }),
    el('p', { text: t('Failed and uncertain refunds are left out. Settle each of them in its row.') }),
  ),
  confirm: t('Retry'),
  run: () => settle({ action: 'retry', all: true }),
  done: t('Done.'),
});

/** @returns {Action} */
const discard = (/** @type {any} */ { id }) => ({
  title: t('Discard this dead letter?'),
  text: t('Its record or mail will not be delivered. This cannot be undone.'),
  confirm: t('Discard'),
  danger: true,
  run: () => settle({ action: 'discard', ids: [id] }),
  done: t('Done.'),
});

/** @type {(letter: any, offer: Offer) => HTMLElement} */
const refundActions = ({ reservationId, refund }, offer) => actions(settlements(reservationId, refund).map(([text, action]) => offer('operator', text, action)));

/** @type {(letter: any, offer: Offer) => HTMLElement | null} */
function letterActions(letter, offer) {
  if (isOwed(letter)) return letter.refund ? refundActions(letter, offer) : null;
  return actions(
    offer('operator', t('Retry…'), () => retry(letter)),
    letter.kind !== 'payment' && offer('operator', t('Discard…'), () => discard(letter)),
  );
}

const letterCell = (/** @type {any} */ letter) => [
  letter.kind === 'payment'
    ? el('a', { href: href('/support', {}, { reservation: letter.reservationId }), text: t('Payment {reservationId}', { reservationId: letter.reservationId }) })
    : `${letter.type} → ${letter.consumer}`,
  el('small', { class: 'muted', text: [letter.event, letter.fact].filter(Boolean).join(' · ') }),
];

export const lettersCard = (/** @type {AbortSignal} */ signal) =>
  liveCard(t('Dead letters'), '/deadletters', signal, ({ letters }, offer) => [
    table(
      t('Dead letters'),
      [
        { title: t('Record'), cell: letterCell },
        { title: t('State'), cell: (l) => stateCell(l.state, l.reason) },
        { title: t('Attempts'), numeric: true, cell: (l) => count(l.attempts) },
        { title: t('Age'), numeric: true, cell: (l) => duration(l.ageSeconds * 1000) },
        { title: t('Actions'), cell: (l) => letterActions(l, offer) },
      ],
      letters.slice(0, lettersShown),
      t('No delivery has failed, and no payment is stuck.'),
    ),
    letters.length > lettersShown && el('p', { class: 'muted', text: t('The oldest {count} of {total} are shown.', { count: lettersShown, total: count(letters.length) }) }),
    actions(letters.length > 1 && !letters.every(isOwed) && offer('operator', t('Retry all…'), retryAll)),
  ]);
