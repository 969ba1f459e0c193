// What the view asks for while it is open. tests/bench/console_bench.py reads this table to replay it.
import { api, path } from '../frame/index.js';

const polls = {
  stats: { base: '/admin/v1', target: '/stats', everyMs: 2000 },
  timeline: { base: '/admin/v1', target: '/timeline', everyMs: 5000 },
  seats: { base: '/api/v1', target: '/plan/state', everyMs: 5000 },
  forecast: { base: '/admin/v1', target: '/forecast', everyMs: 10000 },
  clients: { base: '/admin/v1', target: '/clients', everyMs: 10000 },
};

/** Short, so that a node that has stopped answering does not pass for a quiet sale. */
const timeout = 8000;

export const pause = (/** @type {keyof typeof polls} */ name) => polls[name].everyMs;

/**
 * @param {keyof typeof polls} name
 * @param {string} event
 * @param {AbortSignal} signal
 * @param {import('../frame/address.js').Query} [query]
 */
export const load = (name, event, signal, query) =>
  api('GET', path`/events/${event}` + polls[name].target, { base: polls[name].base, query, signal, timeout });

/** Once for each version of the event file. */
export const loadPlan = (/** @type {string} */ event, /** @type {AbortSignal} */ signal) =>
  api('GET', path`/events/${event}/plan`, { base: '/api/v1', signal });
