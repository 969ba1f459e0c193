// The events, and where one stands in each.
import * as api from './api.js';
import { button, el, every, meter, say, setText, sleep } from './dom.js';
import { clock, count, date, day, moment, money, month, prices, t } from './format.js';
import { displacedGuest, switchUser } from './identity.js';
import { phase } from './problems.js';
import * as store from './store.js';

const shownAtOnce = 60;
const became = {
  PAYING: t`Payment under way`,
  STUCK: t`Payment under way`,
  FAILED: t`Not booked`,
  CANCELLING: t`Cancelled`,
  CANCELLED: t`Cancelled`,
  REFUND_PENDING: t`Cancelled`,
  REFUNDED: t`Cancelled`,
  REFUND_FAILED: t`Refund not completed`,
};
const goOn = {
  line: t`Back to your place in line`,
  seats: t`Continue choosing`,
  checkout: t`Continue to payment`,
  paying: t`Check your payment`,
  receipt: t`See your booking`,
};

function card(event) {
  const at = store.stepOf(event.id);
  const isOver = event.phase === 'CLOSED' && at === 'line';
  const step = isOver ? 'join' : store.isUnpaid(event.id) ? 'paying' : at;
  const p = phase(event.phase);
  const chip = el('span', { class: `chip phase-${event.phase.toLowerCase()}`, text: event.cancelled ? t`Cancelled` : p.name });
  const price = el('span', { class: 'price', text: '\u00a0' });
  const left = el('span', { class: 'left muted', text: '\u00a0' });
  const bar = meter(t`Share of ${event.name} still available`, 0, event.capacity);
  const onward = goOn[step] ? el('a', { href: `#/event/${encodeURIComponent(event.id)}`, text: `${goOn[step]} →` }) : null;
  const link = el('a', { href: `#/event/${encodeURIComponent(event.id)}`, text: event.name });
  const node = el(
    'li',
    { class: 'event card' },
    el(
      'div',
      { class: 'day', 'aria-hidden': 'true' },
      el('span', { class: 'month', text: month(event) }),
      el('span', { class: 'of-month', text: day(event) }),
    ),
    el(
      'div',
      { class: 'body' },
      el('h2', {}, link),
      el('p', { class: 'muted', text: [event.venue, `${date(event)}, ${clock(event)}`].filter(Boolean).join(' · ') }),
      el('div', { class: 'figures' }, chip, price, left),
      event.capacity ? bar : null,
      onward ? el('p', { class: 'go-on' }, onward) : null,
    ),
  );
  return {
    node,
    phase(word) {
      chip.className = `chip phase-${word.toLowerCase()}`;
      if (!event.cancelled) setText(chip, phase(word).name);
    },
    /// Somebody who waits, and looks at this list meanwhile.
    async turn(signal) {
      const { token } = store.journey(event.id);
      if (step !== 'line' || !token || onward.classList.contains('now')) return;
      const { body } = await api.call('GET', api.ticketPath(event.id), { token, signal, tries: 1 });
      if (body.state !== 'ADMITTED') return;
      onward.classList.add('now');
      setText(onward, `${t`It is your turn`} →`);
      say(t`It is your turn: ${event.name}`, true);
    },
    full(e) {
      setText(price, prices(e.categories, e.currency));
    },
    stock(a) {
      if (event.capacity) setText(left, a.available ? t`${count(a.available)} of ${count(a.capacity)} left` : t`none left`);
      bar.value = a.available;
      bar.max = Math.max(a.capacity, 1);
    },
  };
}

export async function mount(root, { signal, title, placeInList }) {
  title(t`Events`);
  root.append(el('h1', { text: t`Events` }));
  const list = el(
    'ul',
    { class: 'events', 'aria-busy': 'true' },
    el('li', { class: 'card muted', text: t`Looking for events…` }),
  );
  root.append(list);
  const own = store.bookings();
  const updates = []; // of bookings that change if their event is cancelled
  if (own.length) {
    root.append(
      el(
        'section',
        { class: 'own' },
        el('h2', { text: t`Your bookings in this browser` }),
        el(
          'ul',
          {},
          own.map((b) => {
            const chip = el('span', { class: 'chip', text: became[b.state] ?? '', hidden: !became[b.state] });
            const update = () =>
              api
                .reservation(b.id, b.token, { signal, tries: 2 })
                .then((r) => {
                  store.noteBooking(r);
                  setText(chip, became[r.state] ?? '');
                  chip.hidden = !became[r.state];
                })
                .catch(() => {});
            // Nobody may take a payment for open that has been settled since.
            if (['PAYING', 'STUCK', 'REFUND_FAILED'].includes(b.state)) update();
            else if (b.state === 'CONFIRMED') updates.push({ event: b.event?.id, update });
            return el(
              'li',
              {},
              el('a', { href: `#/booking/${encodeURIComponent(b.id)}`, text: b.name }),
              el('span', { class: 'muted', text: `${money(b.amount, b.currency)} · ${moment(b.at)}` }),
              chip,
            );
          }),
        ),
      ),
    );
  }

  let events = await api.events({ signal });
  for (const { event, update } of updates) if (events.some((e) => e.id === event && e.cancelled)) update();
  list.setAttribute('aria-busy', 'false');
  if (!events.length) {
    list.replaceChildren(
      el(
        'li',
        { class: 'card empty' },
        el('p', { text: t`There are no events yet.` }),
        el('p', { class: 'muted', text: t`New events appear here automatically.` }),
      ),
    );
  }
  while (!events.length) {
    await sleep(5_000, signal);
    if (signal.aborted) return;
    if (document.visibilityState === 'visible') events = await api.events({ signal });
  }
  for (const { id, name } of events.filter((e) => displacedGuest(e.id))) {
    const back = () => {
      switchUser(id, displacedGuest(id));
      location.hash = `#/event/${encodeURIComponent(id)}`;
    };
    root.append(el('p', {}, button(t`Return to the earlier visit in this browser: ${name}`, back, { class: 'quiet' })));
  }
  const now = new Date(api.now()).toISOString();
  const isOver = (e) => e.startsAt < now;
  events.sort(
    (a, b) =>
      isOver(a) - isOver(b) || phase(b.phase).open - phase(a.phase).open || a.startsAt.localeCompare(b.startsAt),
  );
  const place = placeInList?.(signal);
  const cards = [];
  const refresh = ([event, c]) =>
    api
      .status(event.id, { signal, tries: 1 })
      .then((s) => {
        c.phase(s.phase);
        c.stock(s.availability);
        return c.turn(signal);
      })
      .catch(() => {});
  const showMore = () => {
    const added = events.slice(cards.length, cards.length + shownAtOnce).map((e) => [e, card(e)]);
    list.append(...added.map(([, c]) => c.node));
    for (const [event, c] of added)
      api
        .event(event.id, { signal })
        .then((e) => c.full(e))
        .catch(() => {});
    added.forEach(refresh);
    cards.push(...added);
    more.hidden = cards.length >= events.length;
    place?.shown(cards.length);
  };
  const more = el('button', { type: 'button', class: 'more', text: t`Show more events` });
  more.addEventListener('click', showMore);
  list.replaceChildren();
  list.after?.(more);
  do showMore();
  while (cards.length < Math.min(place?.rows ?? 0, events.length));
  place?.restore();
  const isFollowed = ([event], row) => row < 12 || store.stepOf(event.id) === 'line';
  every(5_000, () => document.visibilityState === 'visible' && cards.filter(isFollowed).forEach(refresh), signal);
}
