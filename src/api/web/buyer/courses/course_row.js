// One of a student's courses, with the buttons to swap and to drop it.
import * as api from '../client/api.js';
import { el } from '../ui/dom.js';
import { canCancel, cancelTerms } from '../booking/order_text.js';
import { money, t } from '../ui/format.js';
import { byId, countOf, itemsOf, nameOf } from '../items.js';
import { previewChange } from '../booking/change_preview.js';
import { possibleChanges } from '../booking/changes.js';
import { returnOnce } from '../booking/returns.js';
import { askFirst } from '../ui/parts.js';
import { areaFacts } from '../purchase/area_row.js';
import { requestItems } from '../purchase/choice.js';
import { dependantsOf } from '../purchase/requirements.js';

/**
 * @typedef {import('../booking/changes.js').Booking} Booking
 * @typedef {object} Options
 * @property {string} token
 * @property {AbortSignal} signal
 * @property {boolean} maySwap
 * @property {import('../items.js').Item[]} booked all of the student's courses
 * @property {(answer: Promise<unknown>, name: string) => Promise<void>} onDrop
 */

/**
 * @param {import('../items.js').Sale} event
 * @param {{order: Booking, item: import('../items.js').Item}} course
 * @param {Options} options
 * @returns {HTMLElement}
 */
export function courseRow(event, { order, item }, { token, signal, maySwap, booked, onDrop }) {
  const id = order.reservationId;
  const area = byId(event.areas, item.area) ?? { id: item.area, name: item.name, category: '', capacity: 0 };
  const name = area.name || area.id;
  const may = possibleChanges(event, order);
  const isWhole = countOf(itemsOf(order)) === countOf([item]);
  const mayDrop = order.state === 'CONFIRMED' && (isWhole ? canCancel(order.cancelUntil, api.now()) : may.partialReturn);
  const body = { items: requestItems([item]) };
  const send = returnOnce(event, order, [item], { token, signal });

  async function refund() {
    const preview = order.amount > 0 && (await previewChange(id, 'returns', { signal, token, body }));
    return !preview ? '' : preview.refund ? t('Your refund: {amount}', { amount: money(preview.refund, preview.currency) }) : t('Nothing is refunded.');
  }

  const others = booked.filter((other) => other !== item);
  const also = dependantsOf(event, others, [item]).map((other) => nameOf(event.areas, other.area)).join(', ');
  const drop = askFirst(t('Drop'), {
    question: also ? t('Drop {name}? This also drops {others}. Somebody else can take your places at once.', { name, others: also }) : t('Drop {name}? Somebody else can take your place at once.', { name }),
    detail: refund,
    keep: t('Keep it'),
    sure: t('Yes, drop'),
    danger: true,
    act: () => onDrop(send(), name),
  });
  drop.setAttribute('aria-label', t('Drop {name}', { name }));
  const swap = el('a', { class: 'button', href: `#/change/${[id, area.id].map(encodeURIComponent).join('/')}`, text: t('Swap'), 'aria-label': t('Swap {name}', { name }) });
  const locked = order.state !== 'CONFIRMED' ? t('Payment under way') : order.method === 'box_office' ? t("The organiser's staff made this booking. Ask them to change or cancel it.") : cancelTerms(event, order.cancelUntil, api.now());
  return el(
    'li',
    { class: 'area', 'data-area': area.id },
    el(
      'div',
      { class: 'about' },
      el('h3', {}, el('a', { href: `#/booking/${encodeURIComponent(id)}`, text: name })),
      el('p', { class: 'muted small' }, areaFacts(area).flatMap((text, i) => [i > 0 && ' · ', el('span', { text })])),
      !mayDrop && el('p', { class: 'muted small', text: locked }),
    ),
    el('div', { class: 'actions' }, maySwap && may.exchange && swap, mayDrop && drop),
    area.description && el('p', { class: 'muted small description', text: area.description }),
  );
}
