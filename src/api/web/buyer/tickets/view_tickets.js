// A booking as the link in its mail opens it, on any device. People pass such links on, so it cannot change the booking.
import * as api from '../client/api.js';
import { wear } from '../ui/appearance.js';
import { el } from '../ui/dom.js';
import { t } from '../ui/format.js';
import { orderTable } from '../booking/order_text.js';
import { eventHead } from '../ui/parts.js';
import { refundList } from '../booking/refund_list.js';
import { headings, stageOf, words } from '../booking/reservation_words.js';
import * as store from '../client/store.js';
import { loadTickets } from './calls.js';
import { receiptList } from './downloads.js';
import { ticketPanel } from './ticket_panel.js';

/**
 * @param {HTMLElement} root
 * @param {{id: string, rest: string[], signal: AbortSignal, title: (text: string) => void}} context
 */
export async function mount(root, { id, rest: [key], signal, title }) {
  async function draw() {
    const booked = await loadTickets(id, key, signal);
    const order = booked.reservation;
    const event = (booked.isStored && store.storedTickets(id).event) || (await api.event(order.event, { signal }));
    const { name, venue, startsAt, timeZone, cancelled, organiser } = event;
    store.storeTickets(id, { event: { id: event.id, name, venue, startsAt, timeZone, cancelled, organiser } });
    if (signal.aborted) return;
    wear(organiser);
    const isValid = order.state === 'CONFIRMED' && !cancelled;
    const known = /** @type {import('../booking/reservation_words.js').Circumstances} */ ({ eventCancelled: Boolean(cancelled) });
    const stage = stageOf(order, known);
    const heading = headings()[stage];
    const isOwn = store.bookings().some((/** @type {{id: string}} */ booking) => booking.id === id);
    title(heading);
    root.classList.toggle('has-tickets', isValid && booked.tickets.length > 0);
    root.replaceChildren(
      eventHead(event),
      el('section', { class: 'tickets', hidden: !isValid }, isValid ? ticketPanel(booked, event, { token: key, signal, isBuyer: false }) : []),
      el(
        'section',
        { class: 'card booking-summary' },
        el('h2', { text: heading }),
        cancelled && el('p', { class: 'message', text: t('The organiser has cancelled this event.') }),
        ['PAYOUT_DUE', 'FORWARDED'].includes(stage) && el('p', { text: words(order, known) }),
        orderTable(order, event),
        refundList(order),
        el('p', { class: 'muted small' }, t('Booking number'), ' ', el('code', { text: order.bookingNumber ?? id }), booked.name && ` · ${booked.name}`),
        receiptList(booked, { token: key, signal }),
        isOwn && el('p', { class: 'actions' }, el('a', { class: 'button', href: `#/booking/${id}`, text: t('Manage this booking') })),
        !isOwn && isValid && el('p', { class: 'muted small', text: t('To change or cancel it, go to “My bookings”, or ask the organiser.') }),
      ),
    );
  }

  try {
    await draw();
  } catch (problem) {
    if (problem.status !== 401) throw problem;
    if (store.storedTickets(id)?.booked?.bookingKey === key) store.storeTickets(id, { booked: undefined }); // they admit nobody
    title(t('Booking'));
    const advice = t('Copy the whole link from your mail. If the organiser has replaced your tickets, use the link in the newest mail.');
    root.append(el('section', { class: 'card' }, el('h1', { text: t('This link does not open a booking') }), el('p', { text: advice })));
    return;
  }
  document.addEventListener('visibilitychange', () => document.hidden || draw().catch(() => {}), { signal });
}
