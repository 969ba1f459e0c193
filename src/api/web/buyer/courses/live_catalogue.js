// Keeps the catalogue of an open page up to date. All parts of a view share one event object, which is updated in place.
import * as api from '../client/api.js';
import { hasCourses } from '../items.js';
import { every } from '../ui/dom.js';

/** @typedef {import('../items.js').Sale} Sale */

const readEvery = 30_000;
/** @type {WeakMap<Sale, Set<() => void>>} */
const listeners = new WeakMap();

const catalogueOf = (/** @type {Sale} */ { areas, groups, categories, ticketTypes }) => ({ areas, groups, categories, ticketTypes });

/** @type {(event: Sale, options: {signal: AbortSignal, tries?: number}) => Promise<void>} does nothing unless the event has courses */
export async function refreshCatalogue(event, options) {
  if (!hasCourses(event)) return;
  const now = catalogueOf(await api.event(event.id, options));
  if (JSON.stringify(now) === JSON.stringify(catalogueOf(event))) return;
  Object.assign(event, now);
  listeners.get(event)?.forEach((listener) => listener());
}

/** @type {(event: Sale, signal: AbortSignal, onChange: () => void) => void} */
export function watchCatalogue(event, signal, onChange) {
  if (!hasCourses(event)) return;
  const all = listeners.get(event) ?? new Set();
  listeners.set(event, all.add(onChange));
  signal.addEventListener('abort', () => all.delete(onChange));
  const readsForAll = () => [...all][0] === onChange;
  const read = () => !document.hidden && readsForAll() && refreshCatalogue(event, { signal, tries: 1 }).catch(() => {});
  every(readEvery, read, signal);
  document.addEventListener('visibilitychange', read, { signal });
}
