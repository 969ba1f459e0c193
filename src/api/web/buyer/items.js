// What an order consists of, and the parts of an event's public JSON that describe it.

/**
 * A seat, or a quantity of an area. `price` is that of one.
 * @typedef {{seat?: string, block?: string, place?: string, row?: string, number?: string, area?: string, quantity?: number, category?: string,
 *   ticketType?: string, ticketTypeName?: string, name?: string, price?: number, isOffered?: boolean}} Item
 * @typedef {{id: string, name?: string}} Named
 * @typedef {Named & {name: string, price: number, limitPerUser?: number, eligible?: string[], waitingList?: boolean, extra?: boolean}} Category
 * @typedef {Named & {prices: Record<string, number>, eligible?: string[]}} TicketType
 * @typedef {{weekday: number, from: number, until: number, date?: string, firstDate?: string, lastDate?: string}} Slot minutes of the day; weekday 0 is Monday
 * @typedef {Named & {category: string, capacity: number, limitPerUser?: number, groups?: string[], credits?: number, slots?: Slot[],
 *   eligible?: string[], waitingList?: boolean, cancelled?: boolean, description?: string, reserved?: Share[]}} Area
 * @typedef {{for: string[], places?: number, untaken?: number, until?: string}} Share places of an area that are reserved for groups
 * @typedef {{opensAt?: string, lineOpensAt?: string, closesAt?: string}} Times
 * @typedef {Named & Times & {raffle?: boolean, eligible?: string[]}} SalePhase
 * @typedef {Named & {limitPerUser?: number, capacity?: number, eligible?: string[], requires?: string[], extra?: boolean}} Group
 * @typedef {{tag: string, queueOnly?: boolean, messages?: string, names?: Record<string, string>, descriptionUrl?: string}} Language
 * @typedef {{id: string, name: string, venue: string, startsAt: string, timeZone: string, currency: string, limitPerUser?: number,
 *   categories: Category[], blocks: (Named & {place?: string})[], areas: Area[], ticketTypes?: TicketType[], groups?: Group[],
 *   buyerGroups?: (Named & {byCode?: boolean, creditsPerUser?: number})[], creditsPerUser?: number, contact?: string, mailUnavailable?: boolean, buyerName?: string, series?: Named, identity?: string, login?: string,
 *   cancelled?: boolean, payment?: {method: string}, organiser?: {terms?: string}, wording?: string, pictureUrl?: string, descriptionUrl?: string,
 *   languages?: Language[], saleWindow?: Times & {currentPhase?: string, phases?: SalePhase[]}}} Sale
 * @typedef {{items?: Item[], seats?: (Item & {id: string})[], area?: string, quantity?: number}} Order a hold, reservation or refund
 */

/**
 * A node lists `items` only where `seats` and `area` cannot describe the order. An area then has no price of its own.
 * @param {Order} order
 * @returns {Item[]}
 */
export const itemsOf = ({ items, seats = [], area, quantity }) =>
  items ?? [...seats.map((seat) => ({ ...seat, seat: seat.id })), ...(area || quantity ? [{ area, quantity }] : [])];

/** @param {Item[]} items */
export const countOf = (items) => items.reduce((sum, item) => sum + (item.seat ? 1 : item.quantity), 0);

/** @type {WeakMap<object, Map<string, any>>} of long lists, which never change */
const indexes = new WeakMap();

/**
 * @template {Named} T
 * @param {T[] | undefined} all
 * @param {string | undefined} id
 * @returns {T | undefined}
 */
export function byId(all, id) {
  if (!(all?.length > 100)) return all?.find((one) => one.id === id);
  if (!indexes.has(all)) indexes.set(all, new Map(all.map((one) => [one.id, one])));
  return indexes.get(all).get(id);
}

/**
 * @param {Named[] | undefined} all
 * @param {string | undefined} id
 */
export const nameOf = (all, id) => byId(all, id)?.name || id;

/**
 * @param {Sale} event
 * @param {string[]} ids of buyer groups
 */
export const groupNames = (event, ids) => ids.map((id) => nameOf(event.buyerGroups, id)).join(', ');

/** @param {{wording?: string}} event */
export const hasCourses = (event) => event.wording === 'courses';

/** @param {{id: string}} event */
export const coursesAddress = (event) => `#/courses/${encodeURIComponent(event.id)}`;

/**
 * @param {Sale} event
 * @param {Category} category
 * @returns {number[]} the price of each ticket type that is sold there, or else the category's own
 */
export function pricesIn(event, category) {
  const typed = (event.ticketTypes ?? []).flatMap((type) => type.prices[category.id] ?? []);
  return typed.length ? typed : [category.price];
}

/**
 * A registration: its pages show neither prices nor a payment step.
 * @param {Sale} event
 */
export const isFree = (event) =>
  event.categories.length > 0 && event.payment?.method !== 'external' && event.categories.every((c) => pricesIn(event, c).every((price) => !price));

/**
 * A category whose seats are all kept off sale is neither an offer nor sold out.
 * @param {{capacity: number, blocked: number}} counts
 */
export const isOffSale = ({ capacity, blocked }) => capacity > 0 && blocked === capacity;

/** @param {Sale} event */
export const hasWaitingLists = (event) => [...event.categories, ...event.areas].some((one) => one.waitingList);
