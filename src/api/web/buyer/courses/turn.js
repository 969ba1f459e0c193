// Submits a student's saved selection at their turn, and takes what was booked or dropped out of it.
import { saveSelection, storeSelection } from '../account/saved_selection.js';
import { syncEvent } from '../client/account.js';
import * as api from '../client/api.js';
import { claimsOf } from '../client/claims.js';
import { adoptOrders } from '../client/server_state.js';
import * as store from '../client/store.js';
import { hasCourses, itemsOf } from '../items.js';
import { booksAtOnce } from '../purchase/catalogue.js';
import { Choice, requestItems } from '../purchase/choice.js';
import { changesIn } from './seen_terms.js';
import { holdWhatFits, isUsedUp, readyItems } from './submission.js';

/** @typedef {import('../items.js').Sale} Sale */

/** Another device of the student is ahead with the same submission. */
const overtakenCodes = ['IDEMPOTENCY_KEY_REUSED', 'HOLD_UNKNOWN', 'PAYMENT_RUNNING'];

/** @param {string} id of the event */
export function dropUsedSelection(id) {
  const orders = store.bookings().flatMap((/** @type {any} */ b) => (b.event?.id === id && b.order ? [b.order] : []));
  const { choice, hold, isOwnOrder } = store.journey(id);
  if (!hold && !isOwnOrder && isUsedUp(choice, orders)) store.update(id, { choice: undefined });
}

/** @type {(id: string, signal: AbortSignal) => import('./submission.js').Requests} */
function requestsOf(id, signal) {
  const { token } = store.journey(id).admission;
  const { epoch = 0, tkt } = claimsOf(token);
  return {
    // The keys are the same on every device, so the node executes each attempt of a visit once.
    hold: (items, attempt) => api.hold(id, token, `turn-${epoch}-${tkt}-${attempt}`, { items: requestItems(items) }, { signal }),
    async fullAreas() {
      /** @type {{areas: {id: string, available: number}[]}} */
      const { areas } = await api.availability(id, { signal });
      return areas.filter((area) => area.available === 0).map((area) => area.id);
    },
  };
}

/**
 * If it throws, the submission is still due, and the next call repeats it.
 * @param {Sale} event as it is now
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} the journey is at another step
 */
export async function submitSelection(event, signal) {
  const { id } = event;
  const finish = (/** @type {object} */ outcome = {}) => store.update(id, { submission: undefined, ...outcome });
  if (store.journey(id).submission === 'due') {
    await syncEvent(event);
    const isOvertaken = store.journey(id).choice && (await adoptOrders(event, { signal, needsOrders: true }));
    if (signal.aborted) return false;
    // The hold of another device, or of an `intent`, goes first.
    if (isOvertaken) return finish(), true;
    dropUsedSelection(id);
    store.update(id, { submission: 'begun' });
  }
  const { choice: stored, buyerGroups: groups, offered = [] } = store.journey(id);
  const choice = new Choice(event, stored);
  const booked = [...store.itemsAt(id), ...offered];
  choice.fitTypes(groups);
  try {
    const { hold, missed } = await holdWhatFits(event, { groups, booked }, readyItems(event, choice, booked), requestsOf(id, signal));
    if (signal.aborted) return false;
    for (const { area } of [...missed, ...booked]) choice.dismiss(area);
    if (stored) storeSelection(id, choice.stored());
    if (stored && !hold) saveSelection(event).catch(() => {});
    const paying = hold?.amount === 0 && booksAtOnce(event) ? { key: `turn-${hold.holdId}`, hold: hold.holdId } : undefined;
    finish({ hold, paying, leftOut: { missed, changed: changesIn(event, choice).map(({ area }) => area) } });
    return Boolean(hold);
  } catch (problem) {
    if (signal.aborted || !problem.permanent) throw problem;
    finish({ refused: overtakenCodes.includes(problem.code) ? 'SUBMITTED_ELSEWHERE' : problem.code });
    return false;
  }
}

/**
 * A booking erases the selection on the server. The device that made it saves the rest again, such as sections to confirm.
 * @param {Sale} event
 * @param {import('../items.js').Order} order confirmed, and stored
 */
export function settleSelection(event, order) {
  const { choice: stored, isOwnOrder } = store.journey(event.id);
  store.update(event.id, { isOwnOrder: undefined });
  if (!isOwnOrder || !stored) return dropUsedSelection(event.id);
  const choice = new Choice(event, stored);
  for (const { area } of itemsOf(order)) choice.dismiss(area);
  storeSelection(event.id, choice.stored());
  saveSelection(event).catch(() => {});
}

/**
 * A course that came by a swap is still in the selection, so the next turn would add it again. Never fails.
 * @param {Sale} event
 * @param {import('../items.js').Item[]} dropped
 */
export async function unsaveCourses(event, dropped) {
  if (!hasCourses(event)) return;
  await syncEvent(event);
  dropUsedSelection(event.id);
  const choice = new Choice(event, store.journey(event.id).choice);
  if (!dropped.some(({ area }) => area && choice.quantityOf(area))) return;
  for (const { area } of dropped) choice.dismiss(area);
  storeSelection(event.id, choice.stored());
  await saveSelection(event).catch(() => {});
}
