// The calls of a shop that takes payments itself, for events with `payment: external`.
import { keyed, pathOf } from './transport.js';

/**
 * @typedef {import('./documents.js').Places} Places
 * @typedef {import('./documents.js').Reservation} Reservation
 * @typedef {Pick<Reservation, 'seats' | 'area' | 'quantity' | 'unitPrice' | 'amount' | 'refunds'> & {items?: PricedItem[]}} Bought
 * @typedef {import('./documents.js').WantedItem} WantedItem
 * @typedef {WantedItem & {category: string, price: number}} PricedItem
 * @typedef {import('./transport.js').CallOptions} CallOptions
 * @typedef {import('./transport.js').KeyedOptions} KeyedOptions
 */

const itemsMax = 100; // of one request

/**
 * Empty if their prices are not known.
 * @param {Bought} booked
 * @returns {PricedItem[]}
 */
function pricedItems(booked) {
  const { items, seats, area, quantity = 0, unitPrice, refunds = [] } = booked;
  if (items) return items;
  if (!area) return seats.map(({ id, price }) => ({ seat: id, category: '', price }));
  return unitPrice !== undefined || refunds.every((refund) => refund.quantity) ? [{ area, quantity, category: '', price: Math.floor(priceOf(booked) / quantity) }] : [];
}

/**
 * The price of the items that a reservation still has.
 * @param {Bought} booked
 */
function priceOf({ items, seats, quantity = 0, unitPrice, amount, refunds = [] }) {
  if (items) return items.reduce((sum, item) => sum + item.price * (item.quantity ?? 1), 0);
  if (quantity === 0) return seats.reduce((sum, seat) => sum + seat.price, 0);
  if (unitPrice !== undefined) return unitPrice * quantity;
  const bought = refunds.reduce((sum, refund) => sum + (refund.quantity ?? 0), quantity);
  return Math.floor((amount * quantity) / bought);
}

export class Orders {
  /** @param {import('./transport.js').Transport} transport @param {string} event */
  constructor(transport, event) {
    /** @private @type {(method: string, path: string[], options: import('./request.js').Options) => Promise<Reservation>} */
    this.call = (method, path, options) =>
      transport.call(method, pathOf('events', event, ...path), { expect: 'reservationId', ...options, headers: transport.authorization() });
  }

  /**
   * Pins the hold until `payBefore`, while the buyer pays.
   * @param {string} holdId @param {CallOptions} options
   */
  checkout(holdId, { signal } = {}) {
    return this.call('POST', ['holds', holdId, 'checkout'], { signal, body: {} });
  }

  /**
   * Ends the checkout. The hold goes on if it has time left.
   * @param {string} holdId @param {CallOptions} options
   */
  release(holdId, { signal } = {}) {
    return this.call('DELETE', ['holds', holdId, 'checkout'], { signal });
  }

  /**
   * Books the hold, once for each `orderId`. A repeat can find the booking cancelled, so check its state.
   * @param {string} holdId
   * @param {{orderId: string, amount: number, currency?: string} & Places & import('./documents.js').Contact} order
   * @param {CallOptions} options
   */
  book(holdId, order, { signal } = {}) {
    return this.call('POST', ['holds', holdId, 'book'], { signal, body: order });
  }

  /**
   * Records a refund, which the shop then pays out.
   * @param {string} reservationId
   * @param {Places & {amount?: number, allSeats?: boolean, reason?: string, keepOffSale?: boolean}} refund
   * @param {KeyedOptions} options
   */
  async refund(reservationId, refund, options = {}) {
    return this.call('POST', ['orders', reservationId, 'refunds'], { ...keyed(options), body: refund });
  }

  /**
   * @param {string} reservationId
   * @param {{give: WantedItem[], take?: WantedItem[], best?: import('./documents.js').BestSeats, reason?: string}} exchange
   * @param {KeyedOptions} options
   */
  async exchange(reservationId, exchange, options = {}) {
    return this.call('POST', ['orders', reservationId, 'exchange'], { ...keyed(options), body: exchange });
  }

  /**
   * Sends an order again after Sluice was restored from a backup. It includes what staff have moved to another booking since,
   * so that they can repeat the move.
   * @param {Reservation} booked as Sluice last returned it
   * @param {CallOptions} options
   * @returns {Promise<Reservation | null>} null for a cancelled order that the backup lacks
   */
  async resend(booked, { signal } = {}) {
    const kept = booked.state === 'CONFIRMED' ? pricedItems(booked) : [];
    const moves = (booked.refunds ?? []).filter((refund) => (refund.moved ?? 0) > 0);
    for (; moves.length; moves.shift()) {
      const moved = moves.flatMap((refund) => pricedItems({ ...refund, amount: refund.amount + (refund.moved ?? 0) }));
      try {
        return await this.send({ ...booked, state: 'CONFIRMED', items: [...kept, ...moved] }, signal);
      } catch (problem) {
        if (/** @type {{code?: string}} */ (problem).code !== 'ORDER_CONFLICT') throw problem; // else the oldest move is known
      }
    }
    return this.send(booked, signal);
  }

  /**
   * @private
   * @param {Omit<Reservation, 'items'> & {items?: PricedItem[]}} booked
   * @param {AbortSignal} [signal]
   * @returns {Promise<Reservation | null>}
   */
  async send(booked, signal) {
    const { orderId, reservationId, userId, state, items, seats, area, quantity } = booked;
    const listed = (booked.refunds ?? []).reduce((sum, refund) => sum + refund.amount, 0); // the shop may have added one
    const amount = booked.amount - Math.max(booked.refundedAmount ?? 0, listed);
    const order = { orderId, reservationId, userId, amount };
    if (state !== 'CONFIRMED') {
      const known = await this.call('POST', ['orders'], { signal, body: { ...order, cancelled: true }, expect: undefined });
      return known.reservationId ? known : null;
    }
    const places = items ? { items } : area ? { area, quantity } : { seats: seats.map((seat) => seat.id) };
    const fees = amount - priceOf(booked); // that were kept when items were returned
    const send = (/** @type {object} */ what) => this.call('POST', ['orders'], { signal, body: { ...order, ...what, ...(fees > 0 && { extraAmount: fees }) } });
    const paid = pricedItems(booked);
    return send(!paid.length || paid.length > itemsMax ? places : { items: paid, prices: paid.map((item) => item.price) });
  }
}
