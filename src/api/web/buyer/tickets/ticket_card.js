// One ticket, complete enough to be printed and handed on by itself.
import { el } from '../ui/dom.js';
import { clock, dateAndTime, t } from '../ui/format.js';
import { localName } from '../ui/language.js';
import { placeOf } from './ticket_words.js';

/**
 * @param {string} text SVG from the node
 * @param {string} label
 */
function qrImage(text, label) {
  const image = document.importNode(new DOMParser().parseFromString(text, 'image/svg+xml').documentElement, true);
  image.setAttribute('role', 'img');
  image.setAttribute('aria-label', label);
  image.setAttribute('class', 'qr');
  return image;
}

/**
 * @param {import('./ticket_words.js').Ticket} ticket one that is valid
 * @param {{id?: string, name: string, venue: string, startsAt: string, timeZone: string}} event
 * @param {number} nth from 1
 * @param {number} all
 */
export function ticketCard(ticket, event, nth, all) {
  const place = placeOf({ ...ticket, name: localName(ticket.name, event) });
  return el(
    'li',
    { class: 'card ticket', 'data-status': ticket.status },
    el(
      'div',
      { class: 'ticket-text' },
      el('p', { class: 'muted small', text: t('Ticket {number} of {total}', { number: nth, total: all }) }),
      el('h3', { text: place }),
      ticket.test && el('p', { class: 'ticket-type', text: t('Test booking') }),
      ticket.ticketTypeName && el('p', { class: 'ticket-type', text: localName(ticket.ticketTypeName, event) }),
      ticket.extra && el('p', { class: 'ticket-type', text: t('Not an admission ticket') }),
      el('p', { text: event.name }),
      el('p', { class: 'muted small', text: [dateAndTime(event), event.venue].filter(Boolean).join(' · ') }),
      ticket.checkIn && el('p', { class: 'ticket-used', text: t('Checked in at {time}', { time: clock({ ...event, startsAt: ticket.checkIn.at }) }) }),
    ),
    el(
      'div',
      { class: 'ticket-codes' },
      ticket.qrSvg && qrImage(ticket.qrSvg, t('QR code for {place}', { place })),
      ticket.shortCode && el('p', {}, el('span', { class: 'unseen', text: t('Short code') }), el('code', { text: ticket.shortCode })),
    ),
  );
}
