// A reservation from PAYING to its end, kept up to date while it is on show.
import { isPaymentPending } from '../../connection/payment_state.js';
import * as api from '../client/api.js';
import { previewChange } from './change_preview.js';
import { bookingChanges } from './changes.js';
import { wear } from '../ui/appearance.js';
import { button, el, every, say, setText } from '../ui/dom.js';
import { canCancel, cancelTerms, itemText, orderTable } from './order_text.js';
import { money, t, tc } from '../ui/format.js';
import { itemsOf } from '../items.js';
import { requestItems } from '../purchase/choice.js';
import { askFirst, eventHead, problemBox, timer } from '../ui/parts.js';
import { hasJustPaid, leaveFor, shopUrl } from './pay_elsewhere.js';
import { noteRebooking, replacesText } from './rebooking.js';
import { refundList } from './refund_list.js';
import { headingOf, stageOf, words } from './reservation_words.js';
import { returnOnce } from './returns.js';
import { seatPictures } from '../seats/seat_legend.js';
import * as store from '../client/store.js';
import { follow } from '../client/stream.js';
import { ownTickets } from '../tickets/own_tickets.js';

const settled = ['CONFIRMED', 'FAILED', 'CANCELLED', 'REFUNDED', 'REFUND_FAILED'];
const waiting = ['OPENING', 'ABANDONING', 'PAYING', 'REFUND_PENDING'];
const slowAfter = 6_000;

/// `actions(reservation, kept, eventCancelled)`: what can be done next, as buttons. `findHold(reservation)`: the hold of a failed
/// payment, if it lasts; throws why it does not. `stored`: {order, event} as they were, for doors without a connection.
/// `current`: the reservation, if it has just been read.
export async function showReservation(root, { id, token, signal, title, actions, onState, findHold, stored, current }) {
  const orStored = (ask, known) =>
    ask({ signal, tries: known ? 1 : undefined }).catch((problem) => {
      if (known && problem.passing) return known;
      throw problem;
    });
  let r = await orStored(async (o) => current ?? api.reservation(id, token, o), stored?.order).catch((problem) => {
    // Tokens end with a restore or two renewals of the keys. The booking's link does not.
    const key = problem.status === 401 && store.storedTickets(id)?.booked?.bookingKey;
    if (!key) throw problem;
    location.replace(`#/tickets/${id}/${key}`);
  });
  if (!r) return;
  let event = await orStored((o) => api.event(r.event, o), stored?.event);
  wear(event.organiser);
  const box = problemBox();
  const mark = el('div', { class: 'mark', 'aria-hidden': 'true' });
  const heading = el('h2', {});
  const note = el('p', { class: 'message', text: t('The organiser has cancelled this event.') });
  const text = el('p', { class: 'lead' });
  const wait = el('progress', { 'aria-label': t('Payment under way') });
  const number = el(
    'p',
    { class: 'reservation-number' },
    el('span', { class: 'muted small', text: t('Booking number') }),
    el('code', { text: r.bookingNumber ?? r.reservationId }),
  );
  const terms = el('p', { class: 'muted small cancel-terms' });
  const replaced = el('p', { class: 'message rebooking' });
  const buttons = el('div', { class: 'actions' });
  const left = timer(t('Held for you for'), signal, () => {
    kept = null;
    shown = '';
    draw();
  });
  const toPay = timer(t('Time left to pay'), signal);
  const state = el(
    'section',
    { class: 'card state-card' },
    mark,
    heading,
    note,
    text,
    left.node,
    toPay.node,
    wait,
    number,
    replaced,
  );
  const afterTickets = el('section', { class: 'card booking-summary', hidden: true });
  const orderHeading = el('h2', {});
  const order = el('section', { class: 'card' });
  const tickets = ownTickets(root, { id, token, signal });
  root.append(eventHead(event), el('div', { class: 'columns' }, state, tickets.node, order, afterTickets));

  const since = performance.now();
  const isSlow = () => r.state === 'PAYING' && performance.now() - since > slowAfter;
  const isDisputed = () => ['OPEN', 'LOST'].includes(r.dispute);
  let shown = '';
  let ordered = '';
  let offersCancel = false;
  let kept = null;
  let ended = null;
  let away = null;
  let leaving = r.method === 'redirect' && store.leavingWith(r.event) === r.holdId;
  let abandoning = false;
  const show = async (next, again = false) => {
    if (signal.aborted) return;
    const wasFailed = r.state === 'FAILED' && shown !== '';
    r = next;
    if (r.state === 'FAILED' && (!wasFailed || again)) {
      kept = await findHold?.(r).catch((problem) => ((ended = problem.code), null));
      if (kept) left.until(api.now() + kept.expiresInSeconds * 1000);
    }
    if (signal.aborted) return;
    draw();
    if (!leaving || (r.state === 'PAYING' && !r.redirectUrl)) return;
    leaving = false;
    store.setLeavingWith(r.event, null);
    if (r.redirectUrl) leaveFor(r.redirectUrl);
  };

  function drawOrder() {
    setText(orderHeading, r.state === 'CONFIRMED' ? t('What you booked') : t('Your order'));
    const content = JSON.stringify([r.items, r.seats, r.area, r.quantity, r.refunds]);
    if (ordered === content) return;
    ordered = content;
    order.replaceChildren(orderHeading, orderTable(r, event), ...refundList(r), tickets.receipts);
    if (r.seats.length)
      seatPictures(r, event, signal)
        .then((p) => ordered === content && order.append(...p))
        .catch(() => {});
  }

  function draw() {
    // A refund for a cancelled area has the source 'event', too. `event` may be older than the refund.
    const isForEvent = r.state !== 'CONFIRMED' && !event.areas?.some((area) => area.cancelled) && r.refunds?.some((one) => one.source === 'event');
    const eventCancelled = Boolean(event.cancelled || r.reason === 'EVENT_CANCELLED' || isForEvent);
    const known = { kept, ended, away, slow: isSlow(), leaving, justPaid: hasJustPaid(r), abandoning, eventCancelled, hasTickets: event.tickets };
    const stage = stageOf(r, known);
    setText(heading, headingOf(stage, event) ?? stage);
    setText(text, words(r, known));
    note.hidden = !eventCancelled;
    left.node.hidden = !kept;
    const rule = isDisputed()
      ? t('This payment is disputed with your bank, so the booking cannot be cancelled here.')
      : r.method === 'box_office' && r.cancelUntil === 'never'
        ? t("The organiser's staff made this booking. Ask them to change or cancel it.")
        : cancelTerms(event, r.cancelUntil, api.now());
    setText(terms, rule);
    terms.hidden = stage !== 'CONFIRMED' || !rule;
    setText(replaced, r.replaces && (r.state === 'CONFIRMED' || isPaymentPending(r)) ? replacesText(r.replaces) : '');
    replaced.hidden = !replaced.textContent;
    drawOrder();
    tickets.show(r, event, stage === 'CONFIRMED');
    offersCancel = stage === 'CONFIRMED' && !isDisputed() && canCancel(r.cancelUntil, api.now());
    const look = JSON.stringify([stage, offersCancel, Boolean(kept), r.refunds, itemsOf(r), r.replaces]);
    if (shown === look) return;
    shown = look;
    state.dataset.stage = stage;
    afterTickets.hidden = stage !== 'CONFIRMED' || !event.tickets;
    (afterTickets.hidden ? state : afterTickets).append(terms, box.node, buttons);
    toPay.node.hidden = stage !== 'UNPAID' || !r.payBefore;
    toPay.until(toPay.node.hidden ? null : r.payBefore);
    wait.hidden = !waiting.includes(stage);
    number.hidden = r.state === 'FAILED' || r.state === 'PAYING'; // nothing to show at a door yet
    title(headingOf(stage, event) ?? t('Booking'));
    const changes = [stage === 'CONFIRMED' && bookingChanges({ event, order: r }), offersCancel && cancelButton()].filter(Boolean);
    buttons.replaceChildren(...payButtons(stage), ...actions(r, kept, eventCancelled), ...changes);
    say(`${heading.textContent}. ${text.textContent}`, r.state !== 'PAYING');
    onState?.(r, event);
    noteRebooking(r, signal);
  }

  /// Only the shop can end its checkout.
  function payButtons(stage) {
    const link = r.method === 'external' ? shopUrl(event, r.holdId) : r.redirectUrl;
    return [
      stage === 'UNPAID' && link && button(t('Continue payment'), () => leaveFor(link), { class: 'main' }),
      ['UNPAID', 'OPENING'].includes(stage) && r.method === 'redirect' && abandonButton(),
    ].filter(Boolean);
  }

  const abandonButton = () =>
    askFirst(t('Cancel payment'), {
      question: t('Cancel this payment?'),
      keep: t('Keep it'),
      sure: tc('payment', 'Yes, cancel'),
      act: async () => {
        leaving = false;
        store.setLeavingWith(r.event, null);
        try {
          const answer = await api.abandon(id, token, { signal });
          abandoning = true;
          if (r.state === 'PAYING') show(answer); // the stream may have been faster
        } catch (problem) {
          if (!signal.aborted) box.show(problem);
        }
      },
    });

  /** Fees may be kept, and earlier refunds count. */
  async function refundOfCancellation() {
    if (!r.amount && !event.groups?.some((group) => group.requires)) return '';
    const { refund: own, credited, currency, alsoRemoves, alsoRefunds = 0 } = await previewChange(id, 'returns', { signal, token, body: { items: requestItems(itemsOf(r)) } });
    const refund = own + alsoRefunds;
    const also = alsoRemoves && t('This also cancels: {items}.', { items: alsoRemoves.map((item) => itemText(item, event).what).join('; ') });
    const back = credited ? t('Taken off your unpaid invoice: {amount}', { amount: money(credited, currency) }) : refund ? t('Your refund: {amount}', { amount: money(refund, currency) }) : r.amount && t('Nothing is refunded.');
    return [also, back].filter(Boolean).join(' ');
  }

  function cancelButton() {
    const giveBack = returnOnce(event, r, itemsOf(r), { token, signal });
    return askFirst(t('Cancel this booking'), {
      question: t('Cancel this booking?'),
      detail: refundOfCancellation,
      keep: t('Keep it'),
      sure: r.amount && !r.boxOffice?.unpaid ? t('Yes, cancel and refund') : t('Yes, cancel'),
      danger: true,
      act: async () => {
        box.clear();
        try {
          show(await giveBack());
          listen();
        } catch (problem) {
          const rebooking = { text: t('You have begun an order that replaces tickets of this booking.'), next: t('Complete or release it first.') };
          // The items, the state or the deadline may have changed since the page was loaded.
          if (problem.permanent) await lookAgain().catch(() => {});
          if (signal.aborted || r.state !== 'CONFIRMED') return;
          box.show(problem.code === 'NOT_EXCHANGEABLE' ? rebooking : problem);
        }
      },
    });
  }

  function listen() {
    const over = new AbortController();
    signal.addEventListener('abort', () => over.abort());
    const hear = (next) => {
      show(next);
      if (settled.includes(next.state)) over.abort();
    };
    const ask = ({ waitMs, ...how }) => {
      const until = r.method === 'redirect' && !r.redirectUrl ? '&until=redirect' : '';
      return api.call('GET', api.reservationPath(id) + (waitMs ? `?waitMs=${waitMs}${until}` : ''), { ...how, token, expect: 'reservationId' });
    };
    follow(
      {
        stream: `${api.reservationPath(id)}/stream?token=${encodeURIComponent(token)}`,
        events: ['booking'],
        pollEvery: 1_000,
        ask,
        onAnswer: (answer) => hear(answer.body),
        onEvent: (_, next) => hear(next),
        onEnd: box.show,
      },
      over.signal,
    );
  }

  /// A settled reservation has no stream, but the organiser or the shop can still change it.
  async function lookAgain() {
    if (document.hidden || !settled.includes(r.state)) return;
    event = await api.event(r.event, { signal, tries: 1 });
    await show(await api.reservation(id, token, { signal, tries: 1 }), true);
    if (!settled.includes(r.state)) listen();
  }

  document.addEventListener('visibilitychange', () => lookAgain().catch(() => {}), { signal });
  show(r);
  if (!settled.includes(r.state)) listen();
  every(2_000, () => r.state === 'CONFIRMED' && r.replaces?.state === 'PENDING' && lookAgain().catch(() => {}), signal);
  every(2_000, () => (r.state === 'PAYING' || offersCancel) && draw(), signal);
  every(5_000, async () => isSlow() && r.method !== 'redirect' && (away = await api.providerAwaySince({ signal })), signal);
}
