// While nobody waits, the end of a visit costs the buyer nothing: the page shows no timer, and begins another visit for the order.
import * as api from '../client/api.js';
import { claimsOf } from '../client/claims.js';
import { mayJoin } from '../client/identity.js';
import * as store from '../client/store.js';
import { byId } from '../items.js';
import { endOfPhase } from '../queue/phases.js';

/** @typedef {import('../items.js').Sale} Sale */

const phaseEndShownFor = 600_000;
const overtimeMax = 20 * 3_600_000; // after that, the buyer starts at the event's page
const orderKeptFor = 15_000; // after a wait in line, the buyer decides again

/** @type {{id: string, body: object, until: number} | null} */
let pending = null;

const timeLeft = (/** @type {Sale} */ { id }) => Date.parse(store.journey(id).admission?.expiresAt) - api.now();

export const phaseEnd = (/** @type {Sale} */ event) => Date.parse(byId(event.saleWindow?.phases, store.journey(event.id).phase)?.closesAt) || Infinity;

export const isUntimed = (/** @type {Sale} */ event) => Boolean(store.journey(event.id).isUntimed) && !endOfPhase(event) && timeLeft(event) > -overtimeMax;

/**
 * A visit that has run out without a timer stays untimed.
 * @param {Sale} event
 * @param {{phase: string, waitingUsers?: number}} status
 */
export function noteStatus(event, { phase, waitingUsers }) {
  const isQuiet = phase === 'OPEN' && !waitingUsers && mayJoin(event) && phaseEnd(event) > api.now() + phaseEndShownFor;
  if (timeLeft(event) > 0) store.update(event.id, { isUntimed: isQuiet || undefined });
}

/** A hold ends with its visit at the latest, so an old visit would leave too little time to pay. */
export function needsNewVisit(/** @type {Sale & {holdTtlSeconds: number}} */ event) {
  const age = api.now() - 1000 * claimsOf(store.journey(event.id).admission?.token).iat;
  return isUntimed(event) && timeLeft(event) < Math.min(1000 * event.holdTtlSeconds, age || Infinity);
}

/**
 * Ends the visit, and keeps the order for the next one.
 * @type {(id: string, body: object, signal: AbortSignal) => Promise<void>}
 */
export async function endVisitFor(id, body, signal) {
  await api.complete(id, store.journey(id).token, { signal, tries: 2 }).catch(() => {});
  store.endVisit(id);
  pending = { id, body, until: api.now() + orderKeptFor };
}

/** @type {(id: string) => object | null} */
export function takePendingOrder(id) {
  const body = pending?.id === id && api.now() < pending.until ? pending.body : null;
  pending = null;
  return body;
}
