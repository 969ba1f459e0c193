// An event's seats as the box office and exchanges need them: which are free, and why one was refused.
import { Plan, statusCodes } from '../../buyer/seats/plan.js';
import { api, path } from '../frame/index.js';
import { itemText } from './history_words.js';
import { t } from './words.js';

/** @typedef {import('../../buyer/seats/plan.js').Seat} Seat */

export class Hall {
  /**
   * @param {string} eventId
   * @param {string} offSaleAdvice what to do about a seat that is kept off sale
   */
  constructor(eventId, offSaleAdvice) {
    this.target = path`/events/${eventId}`;
    this.offSaleAdvice = offSaleAdvice;
    /** @type {Plan | null} null until it is loaded, and for an event without seats */
    this.plan = null;
    /** @type {Uint8Array} */
    this.codes = new Uint8Array();
    /** @type {Set<string>} */
    this.offSale = new Set();
  }

  async load() {
    const read = (/** @type {string} */ part) => api('GET', this.target + part, { base: '/api/v1' });
    const [state, kept] = await Promise.all([read('/plan/state'), api('GET', `${this.target}/seats/off-sale`)]);
    const plan = state.plan === this.plan?.tag ? this.plan : new Plan(await read('/plan'));
    if (plan.tag !== state.plan) throw new Error(t`The event has changed. Reload the page.`);
    /** @type {{id: string, offSale: boolean, status: string}[]} */
    const seats = kept.seats;
    this.plan = plan;
    this.codes = statusCodes(state.statuses);
    this.offSale = new Set(seats.filter((seat) => seat.offSale && seat.status === 'BLOCKED').map((seat) => seat.id));
  }

  isFree(/** @type {Seat} */ seat) {
    return this.codes[seat.index] === 0;
  }

  nameOf(/** @type {string} */ id) {
    const seat = this.plan?.byId.get(id);
    if (!seat) return id;
    return itemText({ name: this.plan.placeOf(seat).name, seat: id, row: seat.row, number: seat.number, quantity: 1 });
  }

  requireKnown(/** @type {string[]} */ ids) {
    const unknown = ids.filter((id) => !this.plan.byId.has(id));
    if (unknown.length) throw new Error(t`This event has no such seat: ${unknown.join(', ')}. Check the id, or pick the seat by section and row.`);
  }

  requireOnSale(/** @type {string[]} */ ids) {
    const kept = ids.filter((id) => this.offSale.has(id));
    if (kept.length) throw new Error(`${t`Kept off sale: ${kept.map((id) => this.nameOf(id)).join('; ')}.`} ${this.offSaleAdvice}`);
  }

  /**
   * Throws the node's refusal again, in the page's words if it is about seats or prices.
   * @param {any} problem
   * @param {boolean} allowsOffSale
   * @returns {never}
   */
  rethrow(problem, allowsOffSale) {
    if (['SEAT_UNKNOWN', 'AMOUNT_MISMATCH'].includes(problem.code)) throw new Error(t`The event has changed. Reload the page.`);
    if (problem.code !== 'SEAT_NOT_AVAILABLE' || !problem.seats.length) throw problem;
    /** @type {string[]} */
    const ids = problem.seats;
    if (!allowsOffSale) this.requireOnSale(ids);
    throw new Error(t`Not free: ${ids.map((id) => this.nameOf(id)).join('; ')}. Choose other seats.`);
  }
}
