// The files of a booking: tickets, receipts and the calendar entry. They are fetched, so that the token stays out of URLs.
import * as api from '../client/api.js';
import { busy, button, el, isBusy } from '../ui/dom.js';
import { language, moment, money, t } from '../ui/format.js';
import { problemBox } from '../ui/parts.js';

/**
 * @typedef {import('./calls.js').Booked} Booked
 * @typedef {{token: string, signal: AbortSignal}} Access
 */

const ticketsPerFile = 100;

/**
 * @param {string} text
 * @param {string} path
 * @param {Access & {box: ReturnType<typeof problemBox>, name: string}} how `name` serves where the node gives none
 */
function downloadButton(text, path, { token, signal, box, name }) {
  const node = button(text, async () => {
    if (isBusy(node)) return;
    busy(node, true);
    box.clear();
    const response = await fetch(api.absolute(path), { signal, headers: { 'X-Queue-Token': token } }).catch(() => null);
    // A hotspot's page is no file.
    const file = response?.ok && !/html/.test(response.headers.get('Content-Type')) && (await response.blob().catch(() => {}));
    busy(node, false);
    if (!file) return signal.aborted || box.show({ text: t('The file could not be loaded.'), next: t('Try again in a moment.') });
    const href = URL.createObjectURL(file);
    el('a', { href, download: /filename="([^"]+)"/.exec(response.headers.get('Content-Disposition'))?.[1] ?? name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  });
  return node;
}

/**
 * @param {Booked} booked
 * @param {{id: string}} event
 * @param {Access & {box: ReturnType<typeof problemBox>}} how
 */
export function ticketDownloads({ reservation, tickets }, event, how) {
  const path = api.reservationPath(reservation.reservationId);
  const valid = tickets.filter((ticket) => ticket.qrSvg).length;
  const files = Array.from({ length: Math.ceil(valid / ticketsPerFile) }, (_, i) => {
    const from = i * ticketsPerFile;
    const text = valid > ticketsPerFile ? t('Tickets {first}–{last} as PDF', { first: from + 1, last: Math.min(valid, from + ticketsPerFile) }) : t('Tickets as PDF');
    return downloadButton(text, `${path}/tickets/pdf?lang=${language}&from=${from}`, { ...how, name: 'tickets.pdf' });
  });
  return [...files, downloadButton(t('Add to calendar'), `${path}/calendar`, { ...how, name: `${event.id}.ics` })];
}

/**
 * A button for the receipt of the payment, and one for that of each refund.
 * @param {Booked} booked
 * @param {Access} access
 */
export function receiptList({ reservation, salesReceipts = [] }, access) {
  const box = problemBox();
  const buttons = salesReceipts.map(({ refund, at, amount }) =>
    downloadButton(
      refund ? t('Receipt for the refund of {amount}, {time}', { amount: money(Math.abs(amount), reservation.currency), time: moment(at) }) : t('Receipt as PDF'),
      `${api.reservationPath(reservation.reservationId)}/sales-receipt?lang=${language}&refund=${refund ?? 0}`,
      { ...access, box, name: 'receipt.pdf' },
    ),
  );
  return el('div', { class: 'receipts', hidden: !buttons.length }, el('div', { class: 'actions' }, buttons), box.node);
}
