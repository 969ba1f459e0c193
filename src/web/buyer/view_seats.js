// Choosing: blocks, seats, standing places, and the order they make.
import * as api from './api.js';
import { busy, button, el, every, say } from './dom.js';
import { money, seatName, t } from './format.js';
import { Choice } from './choice.js';
import { askFirst, eventHead, operatorMessage, problemBox, timer } from './parts.js';
import { standing } from './place_stepper.js';
import { overview } from './block_overview.js';
import { endsVisit } from './problems.js';
import { legend } from './seat_legend.js';
import { rowsOf, SeatMap } from './seat_map.js';
import { lookOf, looks } from './seat_shape.js';
import { adoptOrders } from './server_state.js';
import { Stock, together } from './stock.js';
import * as store from './store.js';

export async function mount(root, context) {
  const { id, signal, go, title } = context;
  const event = await api.event(id, { signal });
  const { admission, token } = store.journey(id);
  if (Date.parse(admission.expiresAt) <= api.now()) {
    store.restart(id);
    store.update(id, { over: true });
    return go();
  }
  const free = event.limitPerUser - store.placesAt(id); // what one has booked before counts
  if (event.limitPerUser && free > 0) event.limitPerUser = free;
  title(t`Choose your places`);
  const note = operatorMessage();
  const box = problemBox();
  const visit = timer(t`Your visit ends in`, signal, () => gone({ code: 'NOT_ADMITTED' }));
  const category = (seat) => event.categories.find((c) => c.id === seat.category);
  const describe = (seat) =>
    `${category(seat)?.name ?? seat.category}, ${money(category(seat)?.price ?? 0, event.currency)}`;
  let map = /** @type {SeatMap | null} */ (null);
  let open = null; // the block on show
  let sending = false;
  let dropped = 0; // when somebody else took what was chosen
  const own = new Set();

  const inspector = el('p', { class: 'inspector muted', 'aria-hidden': 'true', text: t`Choose a seat.` });
  const panel = el('div', { class: 'block-panel' });
  const hold = button(t`Hold these places`, holdPlaces, { class: 'main' });
  const choice = new Choice(event, store.journey(id).choice, {
    action: hold,
    changed: (seats) => {
      store.update(id, { choice: choice.stored() });
      seats.forEach((s) => map?.paint(s));
      areas.sync(choice);
    },
    full: () =>
      box.show({ text: t`You can choose ${event.limitPerUser} at most.`, next: t`Remove one to choose another.` }),
  });
  const stock = new Stock(event, {
    signal,
    onSeats: (ids) => {
      ids ? ids.forEach((s) => map?.paint(s)) : map?.paintAll();
      dropTaken();
    },
    onPlaces: () => (blocks.show(stock.places), areas.show(stock.places)),
  });
  const blocks = overview(event, openBlock);
  const areas = standing(event, (area, quantity) => {
    const drops = quantity && (choice.seats().length || (choice.area && choice.area !== area));
    if (drops || !quantity) box.clear(); // else what can be undone stays on show
    instead(drops, () => choice.setArea(area, quantity));
  });

  /// An order is for seats or for one area: what is chosen now may take the place of what was. That can be undone.
  function instead(drops, choose) {
    const before = choice.stored();
    choose();
    if (drops)
      box.show(
        { text: t`One order is for numbered seats, or for places in one area.`, next: t`What you had chosen before was removed.` },
        button(t`Undo`, () => (box.clear(), choice.put(before))),
      );
  }

  const look = (seat) => {
    if (choice.has(seat.id)) return 'chosen';
    return own.has(seat.id) ? 'own' : (lookOf[stock.status(seat)] ?? 'blocked');
  };

  function toggle(seat) {
    box.clear();
    const is = look(seat);
    if (is === 'chosen') choice.remove(seat.id);
    else if (is === 'free')
      instead(choice.area, () => choice.add({ ...seat, block: open.id, price: category(seat)?.price ?? 0 }));
    else return say(t`${seatName(seat)} is ${looks[is]}`);
    say(`${choice.has(seat.id) ? t`${seatName(seat)} chosen.` : t`${seatName(seat)} removed.`} ${choice.summary()}`);
  }

  function inspect(seat) {
    inspector.textContent = seat
      ? `${seatName(seat)} · ${describe(seat).replace(', ', ' · ')} · ${looks[look(seat)]}`
      : t`Choose a seat.`;
  }

  /// Replaces the map, so that nobody takes the previous block's seats for this one's.
  function showFailed(blockId, problem) {
    const failed = problemBox();
    const again = button(t`Try again`, () => openBlock(blockId));
    panel.replaceChildren(failed.node);
    failed.show(problem, again);
  }

  async function openBlock(blockId, speak = true) {
    blocks.mark(blockId);
    panel.setAttribute('aria-busy', 'true');
    store.update(id, { block: blockId });
    const [{ value: block, reason }] = await Promise.allSettled([stock.open(blockId)]);
    if (signal.aborted || stock.block !== blockId) return; // another block was chosen meanwhile
    panel.setAttribute('aria-busy', 'false');
    if (reason) return showFailed(blockId, reason);
    open = block;
    map = new SeatMap(block, { categories: event.categories, look, describe, toggle, inspect });
    const most = Math.min(event.limitPerUser || 8, 8);
    const many = el(
      'select',
      { id: 'many', 'aria-label': t`How many side by side` },
      Array.from({ length: most }, (_, i) => el('option', { value: i + 1, text: `${i + 1}` })),
    );
    many.value = Math.min(2, most);
    panel.replaceChildren(
      el(
        'div',
        { class: 'panel-head' },
        el('h2', { text: block.name }),
        el(
          'div',
          { class: 'together' },
          many,
          button(t`Find side by side`, () => findTogether(Number(many.value)), { class: 'quiet' }),
        ),
      ),
      el('p', { class: 'front', text: t`Front`, 'aria-hidden': 'true' }),
      map.node,
      inspector,
      legend(event, new Set(block.seats.map((s) => s.category)), own.size > 0),
    );
    if (speak) say(t`${block.name}, ${block.available} seats free`);
  }

  function findTogether(n) {
    box.clear();
    const found = together(rowsOf(open.seats), n, (seat) => ['free', 'chosen'].includes(look(seat)));
    if (!found)
      return box.show({
        text: t`There are no ${n} free seats side by side in ${open.name}.`,
        next: t`Look in another block.`,
      });
    instead(choice.area || choice.seats().some((s) => s.block !== open.id), () => {
      choice.clear();
      found.forEach((seat) => choice.add({ ...seat, block: open.id, price: category(seat)?.price ?? 0 }));
    });
    map.reveal(found[0].id);
    say(choice.summary());
  }

  function dropTaken() {
    if (sending || store.journey(id).holding) return; // these may be held for us
    const taken = choice
      .seats()
      .filter((s) => stock.live && stock.status({ ...s, status: 'AVAILABLE' }) !== 'AVAILABLE');
    if (!taken.length) return;
    taken.forEach((s) => choice.remove(s.id));
    dropped = api.now();
    box.show({ text: t`${taken.map(seatName).join(', ')}: somebody else was faster.`, next: t`Choose another seat.` });
  }

  async function holdPlaces() {
    if (sending || !choice.body()) return;
    if (api.now() - dropped < 1_500) return; // the finger was on its way: what it was for has just changed
    box.clear();
    sending = true;
    busy(hold, true);
    const body = choice.body();
    let holding = store.journey(id).holding;
    if (JSON.stringify(holding?.body) !== JSON.stringify(body)) holding = { key: store.newKey(), body };
    store.update(id, { holding });
    try {
      const held = await api.hold(id, admission.token, holding.key, body, { signal });
      store.update(id, { hold: held, holding: undefined, expected: choice.amount() });
      say(t`Your places are held.`, true);
      go();
    } catch (problem) {
      if (signal.aborted) return;
      sending = false;
      busy(hold, false);
      if (!problem.passing) store.update(id, { holding: undefined });
      if (endsVisit(problem)) return gone(problem);
      if (problem.code === 'SALE_STOPPED') choice.clear(); // or seats of another block would be refused with these
      problem.seats.forEach((s) => choice.remove(s));
      box.show(problem);
    }
  }

  function gone(problem) {
    sending = true;
    busy(hold, true);
    box.show(
      problem,
      button(t`Join again`, () => (store.restart(id), go())),
    );
  }

  async function finish() {
    await api.complete(id, token, { signal, tries: 2 }).catch(() => {});
    store.restart(id);
    location.hash = '#/';
  }

  root.append(
    el(
      'div',
      { class: 'head-row' },
      eventHead(event, t`Choose your places`),
      el(
        'div',
        { class: 'visit' },
        visit.node,
        askFirst(t`Leave`, {
          question: t`Leave without booking?`,
          keep: t`Stay`,
          sure: t`Yes, leave`,
          act: finish,
        }),
      ),
    ),
    note.node,
    box.node,
    el(
      'div',
      { class: 'choosing' },
      el(
        'div',
        { class: 'places' },
        event.blocks.length ? el('section', { class: 'card', 'aria-label': t`Seats` }, blocks.node, panel) : null,
        areas.node,
      ),
      el('aside', { class: 'card basket', 'aria-label': t`Your choice` }, choice.node, hold),
    ),
  );
  visit.until(admission.expiresAt);
  const { lapsed, refused } = store.journey(id);
  if (lapsed || refused) box.show({ code: refused ?? 'HOLD_LAPSED' });
  store.update(id, { lapsed: undefined, refused: undefined });
  areas.sync(choice);

  const [, moved] = await Promise.all([stock.start(), adoptOrders(event, { signal })]);
  if (moved) return go();
  for (const booking of store.bookings())
    if (booking.token === token && ['CONFIRMED', 'PAYING'].includes(booking.state)) booking.order?.seats.forEach((s) => own.add(s.id));
  const first =
    event.blocks.find((b) => b.id === store.journey(id).block) ??
    event.blocks.find((b) => stock.places.get(b.id)?.available) ??
    event.blocks[0];
  if (first && !stock.block) await openBlock(first.id, false);
  else map?.paintAll(); // a block was chosen before the own seats were known
  if (store.journey(id).holding) {
    // The page was left while this very order was on its way: it is sent again, as the same order.
    choice.restore(store.journey(id).holding.body);
    holdPlaces();
  }
  // Another device may have held places, paid for them, or ended the visit.
  const catchUp = async () => {
    if (document.visibilityState !== 'visible' || sending) return;
    const answer = await api.call('GET', api.ticketPath(id), { token, signal, tries: 1 }).catch(() => null);
    const state = answer?.body?.state;
    if (state && (await adoptOrders(event, { signal, state }))) return go();
    if (['COMPLETED', 'LEFT', 'EXPIRED'].includes(state) && !sending) gone({ code: 'NOT_ADMITTED' });
  };
  every(15_000, catchUp, signal);
  document.addEventListener('visibilitychange', catchUp, { signal });
  every(
    8_000,
    () =>
      document.visibilityState === 'visible' &&
      api
        .status(id, { signal, tries: 1 })
        .then((s) => note.show(s.message))
        .catch(() => {}),
    signal,
  );
}
