// What a buyer has chosen but does not hold yet: seats, quantities of areas, and a request for the best seats.
import { currentTerms } from '../courses/seen_terms.js';
import { byId, countOf, itemsOf } from '../items.js';
import { priceOf, typesFor } from './catalogue.js';

/**
 * @typedef {import('../items.js').Item} Item
 * @typedef {{counts: Record<string, number>, category?: string, wheelchair?: number, allowSplit?: boolean}} Best
 *   `counts` is by ticket type; '' where there are none
 * @typedef {{items: Item[], best: Best, seen?: import('../courses/seen_terms.js').Seen}} Stored
 */

/**
 * @param {Item[]} items
 * @returns {Item[]} as a request names them
 */
export const requestItems = (items) => items.map(({ seat, area, quantity, ticketType }) => (seat ? { seat, ticketType } : { area, quantity, ticketType }));

export class Choice {
  /**
   * @param {import('../items.js').Sale} event
   * @param {Partial<Stored> & import('../items.js').Order} [stored]
   */
  constructor(event, stored) {
    this.event = event;
    /** @type {Item[]} */
    this.items = itemsOf(stored ?? {}).flatMap((item) => {
      if (item.seat) return [item];
      const offered = byId(event.areas, item.area); // the organiser may have changed the event meanwhile
      return offered && !offered.cancelled ? [{ ...item, category: offered.category }] : [];
    });
    /** @type {Best} */
    this.best = stored?.best || { counts: {} };
    /** Of courses. It keeps a section that is gone until the student has dismissed it. */
    this.seen = stored?.seen && { ...stored.seen };
  }

  /** @returns {Stored} a copy */
  stored() {
    return JSON.parse(JSON.stringify({ items: this.items, best: this.best, seen: this.seen }));
  }

  seats() {
    return this.items.filter((item) => item.seat);
  }

  /** @param {string} seat */
  has(seat) {
    return this.items.some((item) => item.seat === seat);
  }

  /** @param {(item: Item) => boolean} isDropped */
  drop(isDropped) {
    const dropped = this.items.filter(isDropped);
    this.items = this.items.filter((item) => !dropped.includes(item));
    for (const { area } of dropped) if (!this.quantityOf(area)) delete this.seen?.[area];
  }

  /** @param {string} area whose current terms the buyer has seen */
  confirm(area) {
    const terms = currentTerms(this.event, [{ area }]);
    if (terms) this.seen = { ...this.seen, ...terms };
  }

  /** @param {string} area also one that is gone */
  dismiss(area) {
    this.items = this.items.filter((item) => !item.area || item.area !== area);
    delete this.seen?.[area];
  }

  /**
   * @param {string} area
   * @param {string} [ticketType] all types without it
   */
  quantityOf(area, ticketType) {
    return countOf(this.items.filter((item) => item.area === area && (!ticketType || item.ticketType === ticketType)));
  }

  /** @param {Item} item adds to the same area and ticket type; a negative quantity takes away */
  add(item) {
    if (item.area && !this.quantityOf(item.area)) this.confirm(item.area);
    const same = item.area && this.items.find((other) => other.area === item.area && other.ticketType === item.ticketType);
    if (same) same.quantity += item.quantity;
    else this.items.push({ ...item });
    this.drop((other) => other.quantity <= 0);
  }

  /**
   * @param {Item} item one of `items`
   * @param {string | undefined} ticketType
   */
  retype(item, ticketType) {
    const isMerged = item.area && this.items.some((other) => other !== item && other.area === item.area && other.ticketType === ticketType);
    item.ticketType = ticketType;
    if (!isMerged) return;
    this.drop((other) => other === item);
    this.add(item);
  }

  /**
   * Replaces the ticket types that the buyer cannot use, as after a choice that was made before joining.
   * @param {import('./catalogue.js').BuyerGroups} groups
   */
  fitTypes(groups) {
    for (const item of [...this.items]) {
      const types = typesFor(this.event, [item.category], groups);
      if (!byId(types, item.ticketType)) this.retype(item, types[0]?.id);
    }
  }

  bestCount() {
    return Object.values(this.best.counts).reduce((sum, n) => sum + n, 0);
  }

  /** @returns {Item[]} for the rules: `items`, and the best seats as far as they are known */
  counted() {
    return this.bestCount() ? [...this.items, { quantity: this.bestCount(), category: this.best.category }] : this.items;
  }

  /** Without the best seats, whose price the node tells. */
  amount() {
    return this.items.reduce((sum, item) => sum + priceOf(this.event, item) * countOf([item]), 0);
  }

  /** @returns {object | undefined} `best` of a request */
  bestRequest() {
    const quantity = this.bestCount();
    if (!quantity) return undefined;
    const { counts, category, wheelchair, allowSplit } = this.best;
    const typed = Object.entries(counts).filter(([type, n]) => type && n);
    return {
      quantity,
      category: category || undefined,
      wheelchair: Math.min(wheelchair ?? 0, quantity) || undefined,
      allowSplit: allowSplit || undefined,
      ticketTypes: typed.length ? Object.fromEntries(typed) : undefined,
    };
  }

  /** @returns {object | null} the body of a hold, in its shortest form */
  body() {
    const best = this.bestRequest();
    const [first] = this.items;
    if (!first) return best ? { best } : null;
    if (best || this.items.some((item) => item.ticketType)) return { items: requestItems(this.items), best };
    if (this.items.every((item) => item.seat)) return { seats: this.items.map((item) => item.seat) };
    return this.items.length === 1 ? { area: first.area, quantity: first.quantity } : { items: requestItems(this.items) };
  }
}
