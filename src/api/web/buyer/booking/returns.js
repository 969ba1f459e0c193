// Gives items of a booking back by name, so that the node refuses if they have been exchanged meanwhile.
import { newKey } from '../../connection/request.js';
import * as api from '../client/api.js';
import { unsaveCourses } from '../courses/turn.js';
import { countOf, itemsOf } from '../items.js';
import { requestItems } from '../purchase/choice.js';

const itemsMax = 100; // of one request

/**
 * @param {import('../items.js').Sale} event
 * @param {import('./changes.js').Booking} order as the buyer sees it
 * @param {import('../items.js').Item[]} items
 * @param {{token: string, signal: AbortSignal}} options
 * @returns {() => Promise<any>} answers the booking. Calling it again after a lost answer repeats the request
 */
export function returnOnce(event, order, items, { token, signal }) {
  const id = order.reservationId;
  const isWhole = countOf(itemsOf(order)) === countOf(items);
  if (isWhole && items.length > itemsMax) return () => api.cancel(id, token, { signal });
  const body = { items: requestItems(items) };
  let key = newKey();
  return async () => {
    try {
      const answer = await api.call('POST', `${api.reservationPath(id)}/returns`, { signal, token, key, body, expect: 'reservationId' });
      unsaveCourses(event, items);
      return answer.body;
    } catch (problem) {
      if (problem.final) key = newKey(); // the node remembers a refusal with its key
      throw problem;
    }
  };
}
