// Everything to choose from, and the selection: used at a buyer's turn, while they wait, and in an exchange.
import * as api from '../client/api.js';
import { changeNotice } from '../courses/change_notice.js';
import { refreshCatalogue, watchCatalogue } from '../courses/live_catalogue.js';
import { changesIn } from '../courses/seen_terms.js';
import { button, el, say, sleep } from '../ui/dom.js';
import { seatName } from '../booking/order_text.js';
import { t, tn } from '../ui/format.js';
import { byId, hasCourses, nameOf } from '../items.js';
import { SeatMap } from '../seats/seat_map.js';
import { Stock } from '../seats/stock.js';
import { areaList } from './area_list.js';
import { oneOf } from './area_row.js';
import { basket } from './basket.js';
import { bestSeats } from './best_seats.js';
import { typesFor, waitingAddress, waitingListOf } from './catalogue.js';
import { Choice } from './choice.js';
import { explainRefusal, ruleWords } from './refusals.js';
import { areasMeeting, unmetOf } from './requirements.js';
import { brokenRule } from './rules.js';
import { sharesAt, usablePlaces } from './shares.js';
import { untakenShares } from './untaken_shares.js';

/** @type {(look: string, values: {seat: string}) => string} */
const whyNotFree = (look, values) =>
  ({ own: t('{seat} is yours', values), held: t('{seat} is held by somebody else', values), sold: t('{seat} is sold', values) })[look] ?? t('{seat} is not on sale', values);

/**
 * @typedef {import('../items.js').Item} Item
 * @typedef {{id: string, block: string, row: string, number: string, category: string}} Seat
 *
 * @typedef {object} Selection what the chooser's parts read and change
 * @property {import('../items.js').Sale} event
 * @property {Choice} choice
 * @property {boolean} mayWait whether to link to waiting lists; somebody in line must stay on that page
 * @property {() => import('./rules.js').Buyer & {given?: Item[]}} buyer
 * @property {(area: string) => number | undefined} available to this buyer; undefined until it is known
 * @property {(area: string) => boolean} isReserved places are left, but only for other groups
 * @property {(item: Item) => import('./rules.js').Refusal | null} brokenRule
 * @property {(item: Item) => {text: string, next: string} | null} whyNot a rule, or the stock
 * @property {(item: Item, replaces?: (other: Item) => boolean) => void} add as many of `item` as are allowed; says why not all
 * @property {(isDropped: (item: Item) => boolean) => void} drop
 * @property {(item: Item, ticketType: string) => void} retype
 * @property {(best: import('./choice.js').Best) => void} setBest
 *
 * @typedef {object} Options
 * @property {AbortSignal} signal
 * @property {{show: Function, clear: () => void}} box for problems
 * @property {any} stored the choice so far
 * @property {(choice: import('./choice.js').Stored) => void} save
 * @property {(chosen: Item[]) => Item[]} booked what the buyer has and keeps
 * @property {() => import('./catalogue.js').BuyerGroups} groups
 * @property {boolean} mayWait
 * @property {HTMLElement} [action] the button to go on
 * @property {() => boolean} [isSending] the chosen seats may be held for this buyer already
 * @property {(chosen: Item[]) => Item[]} [given] in an exchange or a rebooking; its seats can be chosen again, with another ticket type
 */

const settleFor = 1_500;

/**
 * @param {import('../items.js').Sale} event
 * @param {Options} options
 */
export function chooser(event, { signal, box, stored, save, booked, groups, mayWait, action, isSending, given = () => [] }) {
  const choice = new Choice(event, stored);
  const stock = new Stock(event, { signal, onSeats: dropTaken, onPlaces: showStock });
  /** @type {SeatMap | null} */
  let map = null;
  /** @type {ReturnType<typeof bestSeats> | null} */
  let best = null;
  let known = { booked: booked(choice.items), groups: groups(), given: given(choice.items) }; // read once per change, not once per seat or row
  let isCheckingAreas = false;
  let dropped = 0; // when somebody else took what was chosen

  const isGiven = (/** @type {string} */ seat) => known.given.some((item) => item.seat === seat);

  const sharesOf = untakenShares(event.id, signal, showStock);

  /** @param {string} area */
  function usable(area) {
    const counts = stock.places.get(area);
    if (!counts?.available || !known.groups || !sharesAt(byId(event.areas, area)?.reserved, api.now()).length) return counts?.available;
    const shares = sharesOf(counts);
    return shares && usablePlaces(counts.available, sharesAt(shares, api.now()), known.groups);
  }

  /** @type {Selection} */
  const selection = {
    event,
    choice,
    mayWait,
    buyer: () => ({ ...known, chosen: choice.counted() }),
    available(area) {
      const left = usable(area);
      return left === undefined ? left : known.given.reduce((sum, item) => sum + (item.area === area ? item.quantity : 0), left);
    },
    isReserved: (area) => selection.available(area) === 0 && stock.places.get(area)?.available > 0,
    brokenRule: (item) => brokenRule(event, selection.buyer(), item),
    whyNot(item) {
      const broken = selection.brokenRule(item);
      if (broken) return ruleWords(event, broken);
      return item.area && choice.quantityOf(item.area) + item.quantity > selection.available(item.area) ? shortOf(item.area) : null;
    },
    add(item, replaces = () => false) {
      const before = choice.items;
      const one = item.seat ? item : { ...item, quantity: 1 };
      let why = null;
      choice.drop(replaces);
      if (item.quantity < 0) choice.add(item);
      for (let n = item.quantity ?? 1; n > 0 && !(why = selection.whyNot(one)); --n) choice.add(one);
      if (why && before.some(replaces)) choice.items = before;
      if (!why && item.quantity > 0 && hasCourses(event)) addOnlyPartners(item);
      changed();
      if (why) box.show(why);
    },
    drop(isDropped) {
      choice.drop(isDropped);
      changed();
    },
    retype(item, ticketType) {
      choice.retype(item, ticketType);
      changed();
    },
    setBest(wish) {
      const before = choice.stored();
      choice.best = wish;
      const quantity = choice.bestCount();
      if (quantity) choice.drop((item) => Boolean(item.seat));
      const broken = quantity > 0 && brokenRule(event, { ...known, chosen: choice.items }, { quantity, category: wish.category });
      const isMore = quantity > new Choice(event, before).bestCount() || wish.category !== before.best.category;
      if (broken && isMore) Object.assign(choice, before);
      changed();
      if (broken) return box.show(ruleWords(event, broken));
      if (before.items.length === choice.items.length) return;
      const undo = button(t('Undo'), () => (Object.assign(choice, before), changed()));
      box.show({ text: t('The best seats replace the seats that you chose on the map.'), next: '' }, undo);
    },
  };
  let areas = areaList(selection);
  const changes = changeNotice(event, { confirm: (area) => (choice.confirm(area), changed()), dismiss: (area) => (choice.dismiss(area), changed()) });
  const cart = basket(selection, action);
  const hall = el('section', { class: 'card hall', 'aria-label': t('Seats'), 'data-loading': t('Loading…') });
  const lists = el('p', { class: 'actions', hidden: true });

  /** A lab brings its lecture along, if there is only one. */
  function addOnlyPartners(/** @type {Item} */ item) {
    for (const id of unmetOf(event, item, [...booked(choice.items), ...choice.items])) {
      const [only, ...others] = areasMeeting(event, id).map((area) => oneOf(selection, area));
      if (only && !others.length && !selection.whyNot(only)) choice.add(only);
    }
  }

  /**
   * @param {string} area
   * @param {number} [left]
   */
  function shortOf(area, left = selection.available(area)) {
    const name = nameOf(event.areas, area);
    if (byId(event.areas, area)?.cancelled) return { text: t('{name} is cancelled.', { name }), next: t('Choose something else.') };
    if (selection.isReserved(area)) return { text: t('{name}: the remaining places are reserved for other groups.', { name }), next: t('Choose something else.') };
    return left ? { text: tn('{name}: only {count} available.', '{name}: only {count} available.', left, { name }), next: t('Choose fewer.') } : { text: t('{name} is sold out.', { name }), next: t('Choose something else.') };
  }

  const showBasket = () => cart.show(best?.prices() ?? [0, 0]);

  function showStock() {
    areas?.showStock();
    showBasket();
    checkAreas();
  }

  /** In the stock, a cancelled area has lost its capacity. The event's description, which may lag, tells whether that is why. */
  async function checkAreas() {
    const emptied = () => event.areas.filter((area) => !area.cancelled && area.capacity > 0 && stock.places.get(area.id)?.capacity === 0);
    if (isCheckingAreas) return;
    isCheckingAreas = true;
    for (let tried = 0; tried < 3 && !signal.aborted && emptied().length; ++tried) {
      const now = hasCourses(event) ? void (await refreshCatalogue(event, { signal }).catch(() => {})) : await api.checkCancelled(event.id, signal);
      for (const area of emptied()) {
        const { cancelled, capacity } = byId(now?.areas ?? [], area.id) ?? area;
        Object.assign(area, { cancelled, capacity });
        if (!cancelled || !choice.quantityOf(area.id)) continue;
        selection.drop((item) => item.area === area.id);
        box.show(shortOf(area.id));
      }
      areas?.showStock();
      await sleep(2_000, signal);
    }
    isCheckingAreas = false;
  }

  function show() {
    known = { booked: booked(choice.items), groups: groups(), given: given(choice.items) };
    choice.fitTypes(known.groups);
    changes.show(choice);
    best?.show();
    areas?.show();
    map?.paint();
    showBasket();
  }

  function showCatalogue() {
    const old = areas?.node;
    choice.items = new Choice(event, choice.stored()).items;
    areas = areaList(selection, old);
    old?.replaceWith(areas?.node ?? '');
    show();
  }

  function changed() {
    box.clear();
    show();
    save(choice.stored());
    say(cart.summary());
  }

  /**
   * @param {Seat} seat
   * @param {string} look
   */
  function toggle(seat, look) {
    const { id, block, row, number, category } = seat;
    if (look !== 'chosen' && look !== 'free' && !isGiven(id)) return say(whyNotFree(look, { seat: seatName(seat) }));
    if (look === 'chosen') selection.drop((item) => item.seat === id);
    else {
      choice.best.counts = {}; // a seat of one's own choice replaces the request for the best
      selection.add({ seat: id, block, row, number, category, ticketType: typesFor(event, [category], known.groups)[0]?.id });
    }
    if (choice.has(id) !== (look === 'chosen')) say(`${choice.has(id) ? t('{seat} chosen.', { seat: seatName(seat) }) : t('{seat} removed.', { seat: seatName(seat) })} ${cart.summary()}`);
  }

  function dropTaken() {
    if (!map || isSending?.()) return;
    const taken = choice.seats().filter((item) => stock.live && stock.status({ id: item.seat }) !== 'AVAILABLE' && !isGiven(item.seat));
    if (!taken.length) return;
    selection.drop((item) => taken.includes(item));
    dropped = api.now();
    box.show({ text: t('{seats}: somebody else was faster.', { seats: taken.map(seatName).join(', ') }), next: t('Choose another seat.') });
  }

  /** @param {import('../items.js').Category} category */
  const listLink = (category) => el('a', { class: 'button', href: waitingAddress(event, 'category', category.id), text: t('Waiting list: {name}', { name: category.name }) });

  /** @param {string[]} seated the categories that have seats */
  function offerLists(seated) {
    const offered = mayWait ? event.categories.filter((c) => c.waitingList && seated.includes(c.id)) : [];
    if (!offered.length) return;
    const look = async () => {
      /** @type {{categories: {id: string, available: number}[]}} */
      const { categories } = await api.availability(event.id, { signal, tries: 1 });
      lists.replaceChildren(...offered.filter((c) => byId(categories, c.id)?.available === 0).map(listLink));
      lists.hidden = !lists.children.length;
    };
    look().catch(() => {});
    const timer = setInterval(() => document.hidden || look().catch(() => {}), 10_000);
    signal.addEventListener('abort', () => clearInterval(timer));
  }

  /**
   * What helps after a refusal.
   * @param {string} code
   * @param {Item | undefined} short an area of which there is too little
   */
  function wayOut(code, short) {
    if (code === 'NO_ADJACENT_SEATS')
      return button(t('Accept separate seats'), () => (selection.setBest({ ...choice.best, allowSplit: true }), action?.click()));
    if (!mayWait || !['NOT_ENOUGH_SEATS', 'RESERVED_FOR_WAITING_LIST', 'RESERVED_FOR_GROUP', 'SEAT_NOT_AVAILABLE'].includes(code)) return undefined;
    const reserved = code.startsWith('RESERVED_') && choice.items.find((item) => item.area && waitingListOf(event, byId(event.areas, item.area)));
    const area = byId(event.areas, (short || reserved || {}).area);
    const categories = code === 'SEAT_NOT_AVAILABLE' ? [] : event.categories.filter((c) => c.waitingList);
    const href = area ? waitingListOf(event, area) : categories.length && waitingAddress(event, 'category', (byId(categories, choice.best.category) ?? categories[0]).id);
    return href ? el('a', { class: 'button', href, text: t('Waiting list') }) : undefined;
  }

  show();
  watchCatalogue(event, signal, showCatalogue);
  return {
    node: el('div', { class: 'choosing' }, el('div', { class: 'places' }, hasCourses(event) && changes.node, event.blocks.length > 0 && hall, areas?.node), cart.node),
    choice,
    /** Call it when `booked`, `given` or `groups` have changed. */
    show,
    /** Whether a press was meant for the selection as it is now: a finger may have been on its way when a seat was taken. */
    isSettled: () => api.now() - dropped >= settleFor,

    /** Reads the catalogue again. False: a chosen course has changed, and the page says so. */
    async checkTerms() {
      const { items } = choice;
      await refreshCatalogue(event, { signal });
      if (!changesIn(event, choice).some(({ area }) => items.some((item) => item.area === area))) return true;
      changes.node.focus();
      return false;
    },

    /** Resolves once the stock is known. */
    async start() {
      await stock.start();
      if (signal.aborted || !stock.plan) return show();
      const mark = (/** @type {Seat} */ seat) => (choice.has(seat.id) ? 'chosen' : isGiven(seat.id) || known.booked.some((item) => item.seat === seat.id) ? 'own' : null);
      const marked = () => [...choice.seats(), ...known.given, ...known.booked].flatMap((item) => item.seat ?? []);
      const price = (/** @type {string} */ id) => typesFor(event, [id], known.groups)[0]?.prices[id] ?? byId(event.categories, id)?.price;
      best = bestSeats(selection, { categories: stock.categoriesOnSale(), hasWheelchair: stock.plan.hasWheelchair });
      map = new SeatMap(event, stock, { signal, mark, marked, toggle, price, seat: choice.seats()[0]?.seat });
      hall.append(best.node, el('h2', { class: 'or', text: t('Or choose on the map') }));
      hall.append(map.node, lists);
      offerLists(stock.plan.categories);
      show();
      dropTaken();
    },

    /**
     * Explains why the node has refused the selection, and drops the seats that are gone.
     * @param {{code: string, seats: string[], body?: {item?: Item}}} problem
     */
    refused(problem) {
      const isStock = problem.code === 'SEAT_NOT_AVAILABLE';
      const short = problem.code === 'RESERVED_FOR_GROUP' ? problem.body?.item : isStock && choice.items.find((item) => item.area && (problem.seats.includes(item.area) || choice.quantityOf(item.area) > selection.available(item.area)));
      const extra = wayOut(problem.code, short || undefined);
      // After SALE_STOPPED, the same block would be refused again.
      selection.drop((item) => problem.code === 'SALE_STOPPED' || (isStock && problem.seats.includes(item.seat)));
      // The refusal can arrive before the counts, or be newer than they are.
      const left = short && (isStock && choice.quantityOf(short.area) === 1 ? 0 : selection.available(short.area));
      box.show(short && choice.quantityOf(short.area) > left ? shortOf(short.area, left) : explainRefusal(event, problem), extra);
    },
  };
}
