// A reservation from PAYING to its end, kept up to date while it is on show.
import * as api from './api.js';
import { el, every, say, setText, sleep } from './dom.js';
import { canCancel, cancelTerms, money, t, timeOfDay } from './format.js';
import { askFirst, eventHead, orderTable, problemBox, timer } from './parts.js';
import { explain, explainDecline } from './problems.js';
import { seatPictures } from './seat_legend.js';
import { follow, longPoll } from './stream.js';

const settled = ['CONFIRMED', 'FAILED', 'CANCELLED', 'REFUNDED'];
const slowAfter = 6_000;

const headings = {
  PAYING: t`Your payment is under way`,
  CONFIRMED: t`Your booking is confirmed`,
  FAILED: t`The payment failed`,
  STUCK: t`We are checking your payment`,
  CANCELLING: t`Your booking is being cancelled`,
  CANCELLED: t`Your booking is cancelled`,
  REFUND_PENDING: t`Your refund is on its way`,
  REFUNDED: t`Your refund is complete`,
};

/// `kept`: the hold of a failed payment, while it lasts; `ended`: else why not. `away`: since when the node hears nothing.
function words(r, { kept, ended, away, slow }) {
  const since = r.providerSilentSince ?? (slow ? away : null);
  const silent = since ? t`The payment provider has not answered since ${timeOfDay(since)}.` : '';
  const { text: reason, next } = explainDecline(r.reason);
  switch (r.state) {
    case 'PAYING':
      if (silent) return t`${silent} Your places are kept, and we keep asking. You will not be charged twice.`;
      return slow
        ? `${t`Your places are kept while the payment is processed.`} ${t`This takes longer than usual, and we are asking the payment provider again. You may close this page; you will not be charged twice.`}`
        : t`Your places are kept while the payment is processed.`;
    case 'CONFIRMED':
      return r.amount
        ? t`The payment is complete. Show the number at the entrance.`
        : t`Confirmed. Show the number at the entrance.`;
    case 'FAILED':
      if (kept)
        return t`${reason} You were not charged, and your places are still kept for you until ${timeOfDay(kept.expiresAt)}. Pay again, or use another card.`;
      if (ended === 'CARDS_DECLINED') {
        const { text, next: todo } = explain({ code: ended });
        return t`${reason} You were not charged. ${text} ${todo}`;
      }
      return t`${reason} You were not charged, and your places went back on sale. ${next}`;
    case 'STUCK':
      return `${silent} ${t`The payment provider has not confirmed yet whether you paid. Your places stay reserved while we keep asking. You do not need to do anything; please do not pay again.`}`.trim();
    case 'CANCELLED':
      return t`The places went back on sale.`;
    case 'CANCELLING':
      return t`The places are going back on sale.`;
    case 'REFUND_PENDING':
      return t`The places went back on sale. Your refund is on its way to your card: ${money(r.amount, r.currency)}`;
    case 'REFUNDED':
      return t`Refunded to your card: ${money(r.amount, r.currency)}`;
    default:
      return '';
  }
}

/// `actions(reservation, kept)`: what can be done next, as buttons. `findHold(reservation)`: the hold of a failed payment, if
/// it lasts; throws why it does not. `stored`: {order, event} as they were, for doors without a connection.
export async function showReservation(root, { id, token, signal, title, actions, onState, findHold, stored }) {
  const orStored = (ask, known) =>
    ask({ signal, tries: known ? 1 : undefined }).catch((problem) => {
      if (known && problem.passing) return known;
      throw problem;
    });
  let r = await orStored((o) => api.reservation(id, token, o), stored?.order);
  const event = await orStored((o) => api.event(r.event, o), stored?.event);
  const box = problemBox();
  const mark = el('div', { class: 'mark', 'aria-hidden': 'true' });
  const heading = el('h2', {});
  const text = el('p', { class: 'lead' });
  const wait = el('progress', { 'aria-label': t`Payment under way` });
  const number = el(
    'p',
    { class: 'reservation-number' },
    el('span', { class: 'muted small', text: t`Reservation number` }),
    el(
      'code',
      {},
      r.reservationId.match(/.{1,4}/g).map((four) => el('span', { text: four })),
    ),
  );
  const terms = el('p', { class: 'muted small cancel-terms' });
  const buttons = el('div', { class: 'actions' });
  const left = timer(t`Held for you for`, signal, () => {
    kept = null;
    shown = '';
    draw();
  });
  const state = el(
    'section',
    { class: 'card state-card' },
    mark,
    heading,
    text,
    left.node,
    wait,
    number,
    terms,
    box.node,
    buttons,
  );
  const order = el('section', { class: 'card' }, el('h2', { text: t`What you booked` }), orderTable(r, event));
  const head = eventHead(event);
  root.append(head, el('div', { class: 'columns' }, state, order));
  if (r.seats.length)
    seatPictures(r, event, signal)
      .then((p) => order.append(...p))
      .catch(() => {});

  const since = Date.now();
  const isSlow = () => r.state === 'PAYING' && Date.now() - since > slowAfter;
  let shown = '';
  let offersCancel = false;
  let kept = null;
  let ended = null;
  let away = null;
  const show = async (next) => {
    if (signal.aborted) return;
    r = next;
    if (r.state === 'FAILED' && shown !== 'FAILED') {
      kept = await findHold?.(r).catch((problem) => ((ended = problem.code), null));
      if (kept) left.until(api.now() + kept.expiresInSeconds * 1000);
    }
    if (!signal.aborted) draw();
  };

  function draw() {
    setText(heading, headings[r.state] ?? r.state);
    setText(text, words(r, { kept, ended, away, slow: isSlow() }));
    left.node.hidden = !kept;
    setText(terms, cancelTerms(event, r.cancelUntil, api.now()));
    terms.hidden = !r.cancelUntil;
    const cancellable = r.state === 'CONFIRMED' && canCancel(r.cancelUntil, api.now());
    if (shown === r.state && offersCancel === cancellable) return;
    shown = r.state;
    offersCancel = cancellable;
    state.dataset.state = r.state;
    wait.hidden = r.state !== 'PAYING' && r.state !== 'REFUND_PENDING';
    number.hidden = r.state === 'FAILED' || r.state === 'PAYING'; // nothing to show at a door yet
    order.querySelector('h2').textContent = r.state === 'CONFIRMED' ? t`What you booked` : t`Your order`;
    title(headings[r.state] ?? t`Booking`);
    buttons.replaceChildren(...actions(r, kept), ...(cancellable ? [cancelButton()] : []));
    say(`${heading.textContent}. ${text.textContent}`, r.state !== 'PAYING');
    onState?.(r, event);
  }

  const cancelButton = () =>
    askFirst(t`Cancel this booking`, {
      question: t`Cancel this booking?`,
      keep: t`Keep it`,
      sure: r.amount ? t`Yes, cancel and refund` : t`Yes, cancel`,
      danger: true,
      act: async () => {
        try {
          show(await api.cancel(id, token, { signal }));
          listen();
        } catch (problem) {
          if (!signal.aborted) box.show(problem);
          // The organiser may have changed the deadline since the page was loaded.
          if (problem.code === 'CANCELLATION_CLOSED') await api.reservation(id, token, { signal }).then(show, () => {});
        }
      },
    });

  function listen() {
    const over = new AbortController();
    signal.addEventListener('abort', () => over.abort());
    const hear = (next) => {
      show(next);
      if (settled.includes(next.state)) over.abort();
    };
    follow({
      path: `${api.reservationPath(id)}/stream`,
      token,
      events: ['booking'],
      signal: over.signal,
      on: (_, next) => hear(next),
      poll: async (pollSignal) => {
        const answer = await longPoll(api.reservationPath(id), { token, signal: pollSignal });
        hear(answer.body);
        await sleep(1_000, pollSignal);
        return over.signal.aborted;
      },
    });
  }

  show(r);
  if (!settled.includes(r.state)) listen();
  every(2_000, () => (r.state === 'PAYING' || offersCancel) && draw(), signal);
  every(5_000, async () => r.state === 'PAYING' && isSlow() && (away = await api.providerAwaySince({ signal })), signal);
}
