// An event's stock as staff see it: the buyers' view, and what is kept off sale.
import { byId } from '../../buyer/items.js';
import { Plan } from '../../buyer/seats/plan.js';
import { SeatMap } from '../../buyer/seats/seat_map.js';
import { Stock } from '../../buyer/seats/stock.js';
import { api, path, poll } from '../frame/index.js';
import { itemText } from './item_words.js';
import { t } from '../frame/words.js';

/**
 * @typedef {import('../../buyer/seats/plan.js').Seat} Seat
 * @typedef {{seats: {id: string, offSale: boolean, status: string}[], groups: {id: string, name: string, seats: number, offSale: number}[],
 *   areas?: {id: string, offSale: number}[]}} OffSale
 */

const refreshMs = 5_000;

export class Hall extends Stock {
  /**
   * Loads the event's description and stock, and keeps the stock up to date.
   * @param {string} eventId
   * @param {AbortSignal} signal
   */
  static async open(eventId, signal) {
    const hall = new Hall(await api('GET', path`/events/${eventId}`, { base: '/api/v1', signal }), signal);
    await hall.load();
    const timer = setTimeout(() => poll(() => hall.load(), refreshMs, signal), refreshMs);
    signal.addEventListener('abort', () => clearTimeout(timer));
    return hall;
  }

  /**
   * @param {import('../../buyer/items.js').Sale} sale
   * @param {AbortSignal} signal
   */
  constructor(sale, signal) {
    super(sale, { signal });
    this.sale = sale;
    /** @type {OffSale} */
    this.offSale = { seats: [], groups: [] };
    /** @type {Set<string>} the seats that are off sale, and that nobody has */
    this.houseSeats = new Set();
    /** @type {string[]} in an exchange or a rebooking; they can be taken again, with another ticket type */
    this.ownSeats = [];
  }

  async load() {
    const target = path`/events/${this.sale.id}`;
    const { signal } = this.options;
    const read = (/** @type {string} */ part) => api('GET', target + part, { base: '/api/v1', signal });
    const [state, offSale] = await Promise.all([read('/plan/state'), api('GET', `${target}/seats/off-sale`, { signal })]);
    const plan = !state.statuses ? null : state.plan === this.plan?.tag ? this.plan : new Plan(await read('/plan'));
    if (plan && plan.tag !== state.plan) throw new Error(t('The event has changed. Reload the page.'));
    this.offSale = offSale;
    this.houseSeats = new Set(this.offSale.seats.filter((seat) => seat.offSale && seat.status === 'BLOCKED').map((seat) => seat.id));
    this.takeState(state, plan);
  }

  canChoose(/** @type {Seat} */ seat) {
    return this.isAvailableAt(seat.index) || this.houseSeats.has(seat.id) || this.ownSeats.includes(seat.id);
  }

  /** As the list of bookings names the seat. */
  shortNameOf(/** @type {Seat} */ { block, row, number }) {
    const { place, name } = byId(this.sale.blocks, block) ?? {};
    return `${place || name || block}-${row}-${number}`;
  }

  /** @returns {Seat | undefined} the seat with this id, or the only one with this short name */
  called(/** @type {string} */ word) {
    if (this.seat(word)) return this.seat(word);
    const named = this.plan.seats.filter((seat) => word.endsWith(`-${seat.number}`) && this.shortNameOf(seat) === word);
    return named.length === 1 ? named[0] : undefined;
  }

  nameOf(/** @type {string} */ id) {
    const seat = this.seat(id);
    return seat ? itemText({ name: this.plan.placeOf(seat).name, seat: id, row: seat.row, number: seat.number, quantity: 1 }) : id;
  }

  /**
   * @param {() => string[]} chosen
   * @param {(seat: Seat) => void} toggle
   */
  map(chosen, toggle) {
    const mark = (/** @type {Seat} */ seat) => (chosen().includes(seat.id) ? 'chosen' : this.ownSeats.includes(seat.id) && 'own');
    return new SeatMap(this.sale, this, { signal: this.options.signal, mark, marked: () => [...chosen(), ...this.ownSeats], toggle });
  }

  /**
   * Throws the node's refusal again, in the page's words if it is about seats.
   * @param {any} problem
   * @returns {Promise<never>}
   */
  async rethrow(problem) {
    if (problem.code !== 'SEAT_NOT_AVAILABLE' || !problem.seats.length || !problem.seats.every((/** @type {string} */ id) => this.seat(id))) throw problem;
    await this.load();
    throw new Error(t('Not free: {seats}. Choose other seats.', { seats: problem.seats.map((/** @type {string} */ id) => this.nameOf(id)).join('; ') }));
  }
}
