// The calls that a shop with external checkout makes to Sluice. Each is idempotent, so it is repeated until a node decides it.

/** @typedef {{id: string, row: string, number: string, price: number}} Seat */
/** @typedef {{seat?: string, area?: string, name?: string, quantity?: number, ticketType?: string, price?: number}} Item */
/**
 * @typedef {object} Reservation
 * @property {Item[]} [items] where `seats` and `area` cannot describe the order
 * @property {string} reservationId
 * @property {string} [userId]
 * @property {string} state
 * @property {Seat[]} seats
 * @property {string} [area]
 * @property {number} [quantity]
 * @property {number} amount in minor units
 * @property {string} currency
 * @property {string} [payBefore]
 * @property {number} [refundedAmount]
 * @property {{quantity?: number}[]} [refunds]
 */

/**
 * The price of the items that a reservation still has.
 * @param {Reservation} booked
 */
function priceOf({ items, seats, quantity = 0, amount, refunds = [] }) {
  if (items) return items.reduce((sum, item) => sum + (item.price ?? 0) * (item.quantity ?? 1), 0);
  if (quantity === 0) return seats.reduce((sum, seat) => sum + seat.price, 0);
  const bought = refunds.reduce((sum, refund) => sum + (refund.quantity ?? 0), quantity);
  return Math.floor((amount * quantity) / bought);
}

/** Sluice refused the call, and changed nothing. Any other error leaves the outcome unknown. */
export class Refusal extends Error {
  /** @param {number} status @param {{code: string, detail: string}} problem */
  constructor(status, problem) {
    super(problem.detail);
    this.status = status;
    this.code = problem.code;
  }
}

export class Sluice {
  /** @param {string[]} nodes their URLs @param {string} key with the role `caller` */
  constructor(nodes, key) {
    this.nodes = nodes;
    this.key = key;
    this.current = 0;
  }

  /**
   * Pins the hold while the buyer pays.
   * @param {string} event
   * @param {string} hold
   */
  checkout(event, hold) {
    return this.send('POST', [event, 'holds', hold, 'checkout'], {});
  }

  /** @param {string} event @param {string} hold */
  release(event, hold) {
    return this.send('DELETE', [event, 'holds', hold, 'checkout']);
  }

  /** @param {string} event @param {string} hold @param {string} orderId @param {number} amount */
  book(event, hold, orderId, amount) {
    return this.send('POST', [event, 'holds', hold, 'book'], { orderId, amount });
  }

  /** @param {string} event @param {string} reservation @param {object} what seats or an amount @param {string} once */
  refund(event, reservation, what, once) {
    return this.send('POST', [event, 'orders', reservation, 'refunds'], what, { 'Idempotency-Key': once });
  }

  /**
   * After a restore.
   * @param {string} event
   * @param {string} orderId
   * @param {Reservation} booked as Sluice last returned it
   */
  resend(event, orderId, booked) {
    const { reservationId, userId, state, seats, area, quantity, amount, refundedAmount = 0 } = booked;
    const listed = booked.items?.map((item) => ({ seat: item.seat, area: item.area, quantity: item.area && item.quantity, ticketType: item.ticketType }));
    const kept = listed ? { items: listed } : area ? { area, quantity } : { seats: seats.map((seat) => seat.id) };
    const fees = amount - refundedAmount - priceOf(booked); // that were kept when items were returned
    const items = state === 'CONFIRMED' ? { ...kept, ...(fees > 0 && { extraAmount: fees }) } : { cancelled: true };
    return this.send('POST', [event, 'orders'], { orderId, reservationId, userId, amount: amount - refundedAmount, ...items });
  }

  /**
   * @param {string} method
   * @param {string[]} path
   * @param {object} [body]
   * @param {Record<string, string>} [headers]
   * @returns {Promise<Reservation>}
   */
  async send(method, path, body, headers = {}) {
    const deadline = Date.now() + 60_000;
    for (;;) {
      try {
        const response = await fetch(`${this.nodes[this.current]}/api/v1/events/${path.map(encodeURIComponent).join('/')}`, {
          method,
          headers: { Authorization: `Bearer ${this.key}`, ...(body && { 'Content-Type': 'application/json' }), ...headers },
          body: body && JSON.stringify(body),
          // @ts-ignore: older versions of TypeScript do not know this function
          signal: AbortSignal.timeout(10_000),
        });
        const answer = response.status === 204 ? null : await response.json();
        if (response.ok) return answer;
        if (response.status < 500 && ![401, 403, 429].includes(response.status) && answer.code) throw new Refusal(response.status, answer);
        throw new Error(`Sluice answered ${response.status}`);
      } catch (error) {
        if (error instanceof Refusal || Date.now() > deadline) throw error;
      }
      this.current = (this.current + 1) % this.nodes.length;
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
  }
}
