// What an admitted buyer can do: hold places, and pay until the outcome is final.
import { OutcomeUnknown, Refusal } from './errors.js';
import { isPaymentPending } from './payment_state.js';
import { pause } from './request.js';
import { keyed, pathOf } from './transport.js';

/**
 * @typedef {import('./documents.js').Hold} Hold
 * @typedef {import('./documents.js').Payment} Payment
 * @typedef {import('./documents.js').Reservation} Reservation
 * @typedef {import('./documents.js').Selection} Selection
 * @typedef {import('./transport.js').CallOptions} CallOptions
 * @typedef {import('./transport.js').KeyedOptions} KeyedOptions
 * @typedef {KeyedOptions & {onRedirect?: (url: string, reservation: Reservation) => unknown}} PaymentOptions `onRedirect` sends the
 *   buyer to the provider's page
 */

const waitSeconds = 8; // within the timeout of a request
const pollEvery = 2_000; // at most, if an answer comes at once

/** @type {(payment: Payment, options: PaymentOptions) => PaymentOptions} */
function paymentOptions(payment, options) {
  if (payment.method === 'redirect' && !options.onRedirect) throw new TypeError('A payment by redirect needs onRedirect');
  return { ...options, ...keyed(options) };
}

/** @type {(error: unknown, key?: string) => never} a read that fails says nothing about the payment */
const throwUnknown = (error, key) => {
  throw error instanceof Refusal ? new OutcomeUnknown(error, key) : error instanceof OutcomeUnknown ? Object.assign(error, { key }) : error;
};

const blockedByHold = ['LIMIT_PER_USER', 'SEAT_NOT_AVAILABLE'];

/** @type {(places: Selection | Reservation) => import('./documents.js').WantedItem[]} */
const itemsOf = ({ items, seats = [], area, quantity }) => items ?? (area ? [{ area, quantity }] : seats.map((seat) => ({ seat: typeof seat === 'string' ? seat : seat.id })));

/** @type {(reservation: Reservation, selection: Selection) => boolean} */
function hasSelection(reservation, selection) {
  /** @param {Selection | Reservation} places */
  const text = (places) => JSON.stringify(itemsOf(places).map((item) => [item.seat, item.area, item.quantity ?? 1, item.ticketType]).sort());
  return !selection.best && text(reservation) === text(selection);
}

export class Visit {
  /** @param {import('./transport.js').Transport} transport @param {string} event @param {string} token */
  constructor(transport, event, token) {
    /** @private */
    this.platform = transport.platform;
    /** @private */
    this.path = pathOf.bind(null, 'events', event);
    /** @private @type {typeof transport.call} */
    this.call = (method, path, options) => transport.call(method, path, { ...options, token });
  }

  /**
   * Holds and pays in one call. Resolves when the payment is decided: only the state CONFIRMED is a booking.
   * After a failed payment of the same selection, it pays that one's hold, which would otherwise be in the way.
   * @param {Selection} selection @param {Payment} payment @param {PaymentOptions} options
   * @returns {Promise<Reservation>}
   */
  async purchase(selection, payment, options = {}) {
    options = paymentOptions(payment, options);
    const begun = await this.begin(this.path('reservations'), { ...selection, payment }, options).catch(async (error) => {
      const mayBeOwn = error instanceof Refusal && blockedByHold.includes(error.code);
      return (mayBeOwn && (await this.payFailedHold(selection, payment, options))) || Promise.reject(error);
    });
    return this.settle(begun, options);
  }

  /**
   * Holds all of the selection, or nothing.
   * @param {Selection} selection @param {KeyedOptions} options
   * @returns {Promise<Hold>}
   */
  async hold(selection, options = {}) {
    return this.call('POST', this.path('holds'), { ...keyed(options), body: selection, expect: 'holdId' });
  }

  /** @param {string} holdId @param {KeyedOptions} options @returns {Promise<Hold>} */
  async extend(holdId, options = {}) {
    return this.call('POST', this.path('holds', holdId, 'extend'), { ...keyed(options), expect: 'holdId' });
  }

  /** @param {string} holdId @param {CallOptions} options */
  async release(holdId, { signal } = {}) {
    await this.call('DELETE', this.path('holds', holdId), { signal });
  }

  /**
   * Resolves as `purchase` does. If the hold is paid already, or is being paid, the result is that payment's.
   * @param {string} holdId @param {Payment} payment @param {PaymentOptions} options
   * @returns {Promise<Reservation>}
   */
  async pay(holdId, payment, options = {}) {
    options = paymentOptions(payment, options);
    const begun = await this.begin(this.path('holds', holdId, 'payment'), payment, options).catch(async (error) => {
      if (!(error instanceof Refusal) && !error.cause?.permanent) throw error;
      const all = await this.reservations(options).catch((failure) => throwUnknown(failure, options.key));
      return all.find((one) => one.holdId === holdId && one.state !== 'FAILED') ?? Promise.reject(error);
    });
    return this.settle(begun, options);
  }

  /**
   * Waits until a payment is decided, for example after the buyer has returned from the provider's page.
   * @param {string} reservationId @param {CallOptions} options
   * @returns {Promise<Reservation>}
   */
  outcome(reservationId, { signal } = {}) {
    return this.settle({ reservationId }, { signal });
  }

  /**
   * The buyer's payments and bookings for the event, the newest first.
   * @param {CallOptions} options
   * @returns {Promise<Reservation[]>}
   */
  async reservations({ signal } = {}) {
    return (await this.call('GET', pathOf('reservations'), { signal, expect: 'reservations' })).reservations;
  }

  /**
   * Ends the visit, which lets the next buyer in.
   * @param {CallOptions} options
   */
  async complete({ signal } = {}) {
    await this.call('POST', this.path('queue', 'complete'), { signal });
  }

  /**
   * One key serves for whichever hold, so that a repeat of the purchase finds its payment, and never pays a second hold.
   * @private @param {Selection} selection @param {Payment} payment @param {PaymentOptions} options
   * @returns {Promise<Reservation | undefined>} nothing if there is no such hold
   */
  async payFailedHold(selection, payment, options) {
    const key = `${options.key}.held`;
    if (key.length > 128) return;
    const all = await this.reservations(options).catch((failure) => throwUnknown(failure, options.key));
    for (const holdId of new Set(all.filter((one) => one.state === 'FAILED' && hasSelection(one, selection)).map((one) => one.holdId))) {
      const begun = await this.begin(this.path('holds', holdId, 'payment'), payment, { ...options, key }).catch((failure) => {
        if (!(failure instanceof Refusal) && failure.code !== 'IDEMPOTENCY_KEY_REUSED') throwUnknown(failure, options.key);
      });
      if (begun) return begun;
    }
  }

  /** @private @param {string} path @param {object} body @param {KeyedOptions} options */
  begin(path, body, { signal, key }) {
    return this.call('POST', path, { signal, key, body, headers: { Prefer: `wait=${waitSeconds}` }, expect: 'reservationId' });
  }

  /**
   * @private
   * @param {any} reservation without `holdId`, only its id counts
   * @param {PaymentOptions} options
   * @returns {Promise<Reservation>}
   */
  async settle(reservation, { signal, key, onRedirect }) {
    let polledAt = -Infinity;
    while (!reservation.holdId || isPaymentPending(reservation)) {
      if (onRedirect && reservation.redirectUrl) {
        await onRedirect(reservation.redirectUrl, reservation);
        onRedirect = undefined;
      }
      await pause(this.platform, Math.max(polledAt + pollEvery - this.platform.now(), 0), signal);
      polledAt = this.platform.now();
      const path = `${pathOf('reservations', reservation.reservationId)}?waitMs=${waitSeconds * 1000}${onRedirect ? '&until=redirect' : ''}`;
      reservation = await this.call('GET', path, { signal, expect: 'reservationId' }).catch((error) => throwUnknown(error, key));
    }
    return reservation;
  }
}
