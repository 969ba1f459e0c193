// The terms of a section that a student has seen, and how the catalogue differs from them. Needs no DOM.
import { byId, hasCourses, pricesIn } from '../items.js';

/**
 * @typedef {import('../items.js').Sale} Sale
 * @typedef {import('../items.js').Item} Item
 * @typedef {Record<string, string>} Seen by area id, the digests of its times, credits and prices
 * @typedef {'times' | 'credits' | 'price' | 'unseen' | 'cancelled' | 'removed'} Kind `unseen`: saved without its terms
 * @typedef {{area: string, kinds: Kind[], isGone: boolean}} Change
 */

/** @type {Kind[]} */
const termNames = ['times', 'credits', 'price'];

/** FNV-1a. Saved selections contain its results, so it must not change. */
const digest = (/** @type {unknown} */ value) => ([...JSON.stringify(value)].reduce((hash, c) => Math.imul(hash ^ c.charCodeAt(0), 0x01000193), 0x811c9dc5) >>> 0).toString(36);

/** @type {(event: Sale, area: import('../items.js').Area) => string[]} in the order of `termNames` */
function termsOf(event, area) {
  const times = (area.slots ?? []).map((slot) => [slot.weekday, slot.from, slot.until, slot.date, slot.firstDate, slot.lastDate].join());
  const category = byId(event.categories, area.category);
  return [times.sort(), area.credits ?? 0, category ? pricesIn(event, category) : []].map(digest);
}

/** @type {(event: Sale, items: Item[]) => Seen | undefined} undefined unless the event has courses */
export function currentTerms(event, items) {
  const areas = items.flatMap((item) => byId(event.areas, item.area) ?? []);
  return hasCourses(event) ? Object.fromEntries(areas.map((area) => [area.id, termsOf(event, area).join('.')])) : undefined;
}

/**
 * @param {Sale} event
 * @param {{items?: Item[], seen?: Seen}} [selection] a section that is gone may be left only in `seen`
 * @returns {Change[]}
 */
export function changesIn(event, selection) {
  const items = selection?.items ?? [];
  const saved = new Map(Object.entries(selection?.seen ?? {}));
  /** @type {(id: string) => Change} */
  function changeOf(id) {
    const area = byId(event.areas, id);
    if (!area || area.cancelled) return { area: id, kinds: [area ? 'cancelled' : 'removed'], isGone: true };
    const [before, now] = [saved.get(id)?.split('.'), termsOf(event, area)];
    return { area: id, kinds: before ? termNames.filter((_, i) => before[i] !== now[i]) : ['unseen'], isGone: false };
  }
  const ids = hasCourses(event) ? [...new Set([...items.flatMap((item) => item.area ?? []), ...saved.keys()])] : [];
  return ids.map(changeOf).filter((change) => change.kinds.length);
}
