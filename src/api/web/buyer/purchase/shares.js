// Places of an area that are reserved for buyer groups.

/** @typedef {import('../items.js').Share} Share */

/**
 * @param {Share[] | undefined} shares
 * @param {number} now
 */
export const sharesAt = (shares, now) => (shares ?? []).filter(({ until }) => !until || now < Date.parse(until));

/**
 * How many of an area's available places a buyer can take. `usable_places` in the node counts alike.
 * @param {number} available includes the untaken places of all shares
 * @param {Share[]} shares those that apply now
 * @param {import('./catalogue.js').BuyerGroups} groups
 */
export function usablePlaces(available, shares, groups) {
  if (!groups) return available;
  const untaken = (/** @type {boolean} */ isOwn) =>
    shares.reduce((sum, share) => sum + (share.for.some((id) => groups.includes(id)) === isOwn ? share.untaken : 0), 0);
  return Math.max(available - untaken(false), Math.min(available, untaken(true)));
}
