// Changes a booking: returns some of its items, exchanges them for others, or begins a rebooking.
// `#/change/<id>/<area>` goes straight to the replacement of that area.
import { newKey } from '../../connection/request.js';
import { findBooking } from '../client/account.js';
import * as api from '../client/api.js';
import { unsaveCourses } from '../courses/turn.js';
import { busy, button, el, isBusy, say, setText } from '../ui/dom.js';
import { itemText, orderTable } from './order_text.js';
import { money, t } from '../ui/format.js';
import { countOf, coursesAddress, hasCourses, itemsOf } from '../items.js';
import { eventHead, problemBox } from '../ui/parts.js';
import { requestItems } from '../purchase/choice.js';
import { chooser } from '../purchase/chooser.js';
import { labelled, numbers, select, ticked } from '../purchase/fields.js';
import { explainRefusal } from '../purchase/refusals.js';
import { dependantsOf } from '../purchase/requirements.js';
import { keepOrder } from '../client/server_state.js';
import * as store from '../client/store.js';
import { previewCard, previewChange } from './change_preview.js';
import { exchangeTerms, needsTurn, possibleChanges } from './changes.js';
import { beginRebooking, otherDates } from './rebooking.js';

/** @typedef {import('../items.js').Item} Item */

const keyOf = (/** @type {Item} */ item) => JSON.stringify([item.seat, item.area, item.ticketType, item.price]);

/**
 * @param {HTMLElement} root
 * @param {{id: string, rest: string[], signal: AbortSignal, title: (text: string) => void}} context
 */
export async function mount(root, { id, rest: [area], signal, title }) {
  const { token } = await findBooking(id, signal);
  /** @type {import('./changes.js').Booking & {boxOffice?: {unpaid?: boolean}}} */
  const order = await api.reservation(id, token, { signal });
  const event = await api.event(order.event, { signal });
  const address = hasCourses(event) ? coursesAddress(event) : `#/booking/${encodeURIComponent(id)}`;
  const may = possibleChanges(event, order);
  const { groups, noExchange } = may.exchange ? await exchangeTerms(event, token, signal) : { groups: undefined, noExchange: null };
  const items = itemsOf(order);
  const asked = area && items.find((item) => item.area === area);
  const isBegun = asked && (store.change(id).sent || store.change(id).counts?.[keyOf(asked)]);
  if (asked) store.setChange(id, isBegun ? { ...store.change(id), choosing: true } : { counts: { [keyOf(asked)]: 1 }, choosing: true });
  const box = problemBox();
  /** @type {{counts?: Record<string, number>, choosing?: boolean, choice?: object, sent?: {key: string, path: string, body: object}}} */
  const draft = store.change(id);
  const counts = draft.counts ?? (countOf(items) === 1 ? { [keyOf(items[0])]: 1 } : {});
  const save = (/** @type {typeof draft} */ more = {}) => store.setChange(id, Object.assign(draft, { counts }, more));
  const givenOf = (/** @type {Item} */ item) => Math.min(counts[keyOf(item)] ?? 0, countOf([item]));
  const withCounts = (/** @type {(item: Item) => number} */ countFor) => items.filter(countFor).map((item) => ({ ...item, quantity: item.seat ? undefined : countFor(item) }));
  const given = () => withCounts(givenOf);
  const kept = () => withCounts((item) => countOf([item]) - givenOf(item));
  const elsewhere = store.bookingsAt(event.id).flatMap((/** @type {{id: string, order: import('../items.js').Order}} */ b) => (b.id === id ? [] : itemsOf(b.order)));
  let sending = false;
  let choosing = new AbortController();
  signal.addEventListener('abort', () => choosing.abort());

  /** @typedef {(problem: any) => void} Refused */

  /** @type {Refused} */
  const showRefusal = (problem) => box.show(explainRefusal(event, problem));

  /** The draft gives back what the booking no longer has. */
  async function showCurrent(/** @type {{code: string}} */ problem) {
    const now = await api.reservation(id, token, { signal });
    choosing.abort();
    store.setChange(id, null);
    root.replaceChildren(root.firstChild, box.node, el('section', { class: 'card' }, el('h2', { text: t('What you booked') }), orderTable(now, event)));
    box.show(problem, el('a', { class: 'button', href: address, text: t('Back to the booking') }));
  }

  /** @type {(problem: any, refused: Refused) => void} */
  function failed(problem, refused) {
    if (problem.code === 'NOT_ADMITTED') box.show(...needsTurn(event.id));
    else if (problem.code === 'ITEM_NOT_OWNED') showCurrent(problem).catch(() => signal.aborted || refused(problem));
    else refused(problem);
    if (!problem.passing) api.checkCancelled(event.id, signal).then((now) => now?.cancelled && location.replace(address));
  }

  /**
   * Shows what the change would do in place of `step`, and makes exactly that change if the buyer confirms it.
   * @param {HTMLElement} step
   * @param {'exchange' | 'returns'} path
   * @param {object} body
   * @param {Refused} refused
   * @param {() => Promise<boolean>} checkTerms
   */
  async function propose(step, path, body, refused = showRefusal, checkTerms = async () => true) {
    if (draft.sent) return send(draft.sent.path, draft.sent.body, refused); // it may have taken effect
    const isAsSeen = () => checkTerms().catch((problem) => void (signal.aborted || showRefusal(problem)));
    if (!(await isAsSeen())) return;
    box.clear();
    const preview = await previewChange(id, path, { signal, token, body }).catch((problem) => void (signal.aborted || failed(problem, refused)));
    if (!preview || !step.isConnected) return;
    const previewed = { ...body, ...(path === 'exchange' && { take: requestItems(preview.takes), best: undefined }), expect: preview.expect };
    const back = () => sending || (card.replaceWith(step), root.closest('main').focus());
    const commit = () => send(path, previewed, (problem) => (problem.permanent && back(), refused(problem)));
    const confirm = async () => (draft.sent || (await isAsSeen()) ? commit() : void back());
    /** @type {HTMLElement} */
    const card = previewCard(event, preview, { confirm, back });
    step.replaceWith(card);
    card.querySelector('h2').focus();
  }

  /**
   * The request is stored first, so that a repeat after a lost answer or a reload is the same request.
   * @param {string} path
   * @param {object} body
   * @param {Refused} refused
   */
  async function send(path, body, refused = showRefusal) {
    if (sending) return;
    const isSame = JSON.stringify([draft.sent?.path, draft.sent?.body]) === JSON.stringify([path, body]);
    save({ sent: isSame ? draft.sent : { key: newKey(), path, body } });
    box.clear();
    sending = true;
    try {
      const answer = await api.call('POST', `${api.reservationPath(id)}/${path}`, { signal, token, key: draft.sent.key, body, expect: 'reservationId' });
      keepOrder(event, answer.body, token);
      unsaveCourses(event, given());
      store.setChange(id, null);
      say(t('The change is made.'));
      location.replace(address);
    } catch (problem) {
      if (signal.aborted) return;
      sending = false;
      if (problem.final) save({ sent: undefined });
      failed(problem, refused);
    }
  }

  /** @param {Item} item */
  function line(item) {
    const { what, where } = itemText(item, event);
    const text = [what, where, item.price ? money(item.price, order.currency) : ''].filter(Boolean).join(' · ');
    const set = (/** @type {number} */ n) => ((counts[keyOf(item)] = n), save(), showActions());
    if (countOf([item]) > 1) return labelled(text, select(numbers(0, item.quantity), givenOf(item), (n) => set(Number(n))));
    const tick = el('input', { type: 'checkbox', checked: givenOf(item) > 0, on: { change: () => set(tick.checked ? 1 : 0) } });
    return ticked(text, tick);
  }

  const actions = el('div', { class: 'actions' });
  const worth = el('p', { class: 'muted small' });
  const alsoLost = el('p', { class: 'small conflict' });
  const picking = el('section', { class: 'card giving' }, el('h2', { text: t('What do you want to give back?') }), items.map(line), worth, alsoLost, noExchange && el('p', { class: 'why', text: `${noExchange.text} ${noExchange.next}` }), actions);
  const replacing = el('div', { class: 'view' });

  function showActions() {
    const isPriced = given().every((item) => item.price !== undefined);
    const value = isPriced ? given().reduce((sum, item) => sum + item.price * countOf([item]), 0) : 0;
    const isEmpty = !given().length;
    const act = () => propose(picking, 'returns', { items: requestItems(given()) });
    const giveBack = button(t('Return'), act, { class: 'quiet' });
    giveBack.disabled = isEmpty;
    setText(worth, value ? t('You paid {amount} for this. If the replacement costs less, the difference is refunded.', { amount: money(value, order.currency) }) : '');
    worth.hidden = !value || Boolean(order.boxOffice?.unpaid) || !may.exchange || Boolean(noExchange);
    const lost = dependantsOf(event, [...elsewhere, ...kept()], given()).map((item) => itemText(item, event).what).join('; ');
    setText(alsoLost, lost && t('Without a replacement on this date, this also cancels: {items}.', { items: lost }));
    alsoLost.hidden = !lost;
    actions.replaceChildren(
      ...(may.exchange && !noExchange ? [button(t('Choose a replacement'), choose, { class: 'main', disabled: isEmpty })] : []),
      ...(may.otherDate ? [button(t('Rebook for another date'), chooseDate, { disabled: isEmpty })] : []),
      ...(may.partialReturn ? [giveBack] : []),
      el('a', { class: 'button', href: address, text: t('Back to the booking') }),
    );
  }

  /** @type {(to: string, choice?: object) => void} */
  function rebook(to, choice) {
    store.setChange(id, null);
    beginRebooking(to, { event, reservationId: id, token, items: given() }, choice);
  }

  async function chooseDate() {
    const dates = await otherDates(event, signal, (to) => rebook(to, undefined)).catch((problem) => void (signal.aborted || box.show(problem)));
    if (!dates) return;
    replacing.replaceChildren(el('section', { class: 'card' }, dates, el('div', { class: 'actions' }, button(t('Back'), pickAgain))));
    picking.replaceWith(replacing);
    replacing.querySelector('h2').focus();
  }

  function pickAgain() {
    choosing.abort();
    save({ choosing: false });
    if (asked) return location.replace(address);
    box.clear();
    replacing.replaceWith(picking);
    picking.querySelector('input, select').focus();
  }

  /**
   * A lecture goes with its lab, unless the replacement is another of its labs. If the student chooses it again, it is swapped for itself.
   * @param {Item[]} chosen
   */
  function divide(chosen) {
    const stays = kept();
    const dependants = dependantsOf(event, [...elsewhere, ...stays, ...chosen], given());
    const goes = (/** @type {Item} */ item) => dependants.includes(item) || (hasCourses(event) && chosen.some(({ area }) => area === item.area));
    return { gives: [...given(), ...stays.filter(goes)], keeps: stays.filter((item) => !goes(item)) };
  }

  async function choose() {
    choosing = new AbortController();
    save({ choosing: true });
    const action = button(t('Exchange'), exchange, { class: 'main' });
    const replacement = chooser(event, {
      signal: choosing.signal,
      box,
      action,
      stored: draft.choice,
      save: (choice) => save({ choice }),
      booked: (chosen) => [...elsewhere, ...(hasCourses(event) ? divide(chosen).keeps : kept())],
      given: (chosen) => (hasCourses(event) ? divide(chosen).gives : given()),
      groups: () => groups,
      mayWait: true,
      isSending: () => Boolean(draft.sent),
    });

    async function exchange() {
      const { choice } = replacement;
      if (isBusy(action) || !replacement.isSettled()) return;
      busy(action, true);
      const take = choice.items.length ? requestItems(choice.items) : undefined;
      await propose(replacing, 'exchange', { give: requestItems(divide(choice.counted()).gives), take, best: choice.bestRequest() }, (problem) => {
        if (problem.code === 'EXCHANGE_COSTS_MORE') {
          const next = t('You can buy it in full. Then your old tickets are returned and refunded.');
          return box.show({ text: t('This costs more than what you give back.'), next }, button(t('Buy it instead'), () => rebook(event.id, choice.stored())));
        }
        replacement.refused(problem);
        if (problem.final) say(t('Your booking has not changed.'));
      }, replacement.checkTerms);
      busy(action, false);
      replacement.show();
    }

    const names = given().map((item) => itemText(item, event).what).join('; ');
    replacing.replaceChildren(
      el('p', { class: 'message' }, t('You give back: {items}. You keep it unless the exchange succeeds.', { items: names }), ' ', button(t('Change'), pickAgain, { class: 'quiet' })),
      replacement.node,
    );
    picking.replaceWith(replacing);
    root.closest('main').focus();
    await replacement.start().catch((problem) => choosing.signal.aborted || box.show(problem));
  }

  if (!draft.sent && !Object.values(may).includes(true)) return location.replace(address);
  title(t('Change your booking'));
  showActions();
  root.append(eventHead(event, t('Change your booking')), box.node, picking);
  if (area && !asked && !draft.sent) return showCurrent({ code: 'ITEM_NOT_OWNED' });
  if (draft.sent) await send(draft.sent.path, draft.sent.body);
  if (draft.choosing && given().length && !sending && !noExchange) await choose();
}
