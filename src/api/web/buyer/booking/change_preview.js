// What an exchange or a return will do, shown before the buyer confirms it.
import * as api from '../client/api.js';
import { busy, button, el, isBusy } from '../ui/dom.js';
import { itemText } from './order_text.js';
import { money, t } from '../ui/format.js';
import { byId, hasCourses } from '../items.js';
import { areaFacts } from '../purchase/area_row.js';

/**
 * @typedef {import('../items.js').Item} Item
 * @typedef {{expect: string, gives: Item[], takes: Item[], keeps: Item[], refund: number, currency: string, cancels: boolean,
 *   credited?: number, alsoRemoves?: Item[], alsoRefunds?: number, notice?: {email?: string}}} Preview
 */

/**
 * @param {string} reservation its id
 * @param {'exchange' | 'returns'} path
 * @param {{signal: AbortSignal, token: string, body: object}} options
 * @returns {Promise<Preview>}
 */
export const previewChange = (reservation, path, options) =>
  api.call('POST', `${api.reservationPath(reservation)}/${path}/preview`, { ...options, expect: 'expect' }).then((answer) => answer.body);

/**
 * @param {import('../items.js').Sale} event
 * @param {Preview} preview
 * @param {{confirm: () => Promise<void>, back: () => void}} handlers
 */
export function previewCard(event, preview, { confirm, back }) {
  const { gives, takes, keeps, credited, currency, cancels, notice } = preview;
  const refund = preview.refund + (preview.alsoRefunds ?? 0);
  const line = (/** @type {Item} */ item) => {
    const { what, where } = itemText(item, event);
    const section = hasCourses(event) && byId(event.areas, item.area); // two sections of a course can have the same name
    return el('li', { text: [what, where, ...(section ? areaFacts(section) : []), item.price ? money(item.price, currency) : ''].filter(Boolean).join(' · ') });
  };
  const list = (/** @type {string} */ title, /** @type {Item[]} */ items) => (items.length ? [el('h3', { text: title }), el('ul', {}, items.map(line))] : []);
  const isPaid = gives.some((item) => item.price);
  async function press() {
    if (isBusy(yes)) return;
    busy(yes, true);
    await confirm();
    busy(yes, false);
  }
  const text = takes.length ? t('Yes, exchange') : refund ? t('Yes, return and refund') : t('Yes, return');
  /** @type {HTMLElement} */
  const yes = button(text, press, { class: takes.length ? 'main' : 'danger' });
  return el(
    'section',
    { class: 'card change-preview' },
    el('h2', { text: takes.length ? t('Check your exchange') : t('Check your return'), tabindex: -1 }),
    list(t('You give back'), gives),
    list(t('You also lose, since it cannot be kept alone'), preview.alsoRemoves ?? []),
    list(t('You get'), takes),
    list(t('You keep'), keeps),
    (refund > 0 || isPaid) && el('p', { class: 'lead', text: refund ? t('Your refund: {amount}', { amount: money(refund, currency) }) : t('Nothing is charged or refunded.') }),
    credited > 0 && el('p', { text: t('Taken off your unpaid invoice: {amount}', { amount: money(credited, currency) }) }),
    cancels && el('p', { text: t('This cancels your booking.') }),
    el('p', { class: 'muted small', text: t('What you give back goes on sale at once, so this cannot be undone.') }),
    notice?.email && el('p', { class: 'muted small', text: t('A confirmation is sent to {email}.', { email: notice.email }) }),
    el('div', { class: 'actions' }, button(t('Back'), back), yes),
  );
}
