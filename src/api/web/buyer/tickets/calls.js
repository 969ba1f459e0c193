// The calls about a booking's tickets. `token` is the buyer's, or the key from the booking's link.
import { newKey } from '../../connection/request.js';
import * as api from '../client/api.js';
import * as store from '../client/store.js';
import { keepPageOffline } from './offline.js';

/**
 * @typedef {object} Booked
 * @property {any} reservation
 * @property {import('./ticket_words.js').Ticket[]} tickets
 * @property {string} bookingKey
 * @property {string} [name]
 * @property {{refund: number, at: string, amount: number}[]} [salesReceipts]
 * @property {string} [email]
 * @property {boolean} [emailMuted]
 * @property {boolean} [isStored] the node could not be reached, and this is what it said last
 */

/**
 * Keeps a copy in this browser, for entrances without a connection.
 * @param {string} id
 * @param {string} token
 * @param {AbortSignal} signal
 * @returns {Promise<Booked>}
 */
export async function loadTickets(id, token, signal) {
  const known = store.storedTickets(id);
  const options = { token, signal, expect: 'tickets', tries: known ? 1 : undefined };
  const page = async (/** @type {number} */ from) =>
    (await api.call('GET', `${api.reservationPath(encodeURIComponent(id))}/tickets?from=${from}`, options)).body;
  try {
    const booked = await page(0);
    while (booked.next) {
      const { tickets, next } = await page(booked.next);
      Object.assign(booked, { tickets: [...booked.tickets, ...tickets], next });
    }
    store.storeTickets(id, { booked });
    if (booked.tickets.length) keepPageOffline().catch(() => {}); // the tickets show without it
    return booked;
  } catch (problem) {
    if (known?.booked && problem.passing) return { ...known.booked, isStored: true };
    throw problem;
  }
}

/**
 * @param {string} id
 * @param {string} token
 * @param {string} email
 * @param {AbortSignal} signal
 */
export const resend = (id, token, email, signal) =>
  api.call('POST', `${api.reservationPath(id)}/mail`, { token, signal, key: newKey(), body: { email } });
