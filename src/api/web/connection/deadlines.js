// When a waiting page claims its turn, and which deadline it shows. Times are those of the node's clock.
/** @typedef {import('./documents.js').QueueEntry} QueueEntry */

// A hidden page claims this long before the claim window ends, since its timers may run only once a minute. It does not claim
// earlier, since that would start the hold of an `intent`.
const hiddenClaimMargin = 120_000;
const limitShownFor = 7_200_000;

/** @param {QueueEntry} entry */
export const isWaiting = (entry) => ['WAITING', 'AWAY', 'STANDBY'].includes(entry.state);

/**
 * @param {QueueEntry} entry
 * @param {{isAttended: boolean, now: number, waitLimit: number}} page `waitLimit`: when the wait ends without a turn; NaN if unknown
 * @returns {'now' | 'background' | null} how to claim the turn
 */
export function claimDue(entry, { isAttended, now, waitLimit }) {
  if (isWaiting(entry)) return isAttended && waitLimit <= now ? 'now' : null; // a pause has moved the limit, and the answer says where to
  if (entry.state !== 'ADMITTED' && entry.state !== 'ACTIVE') return null;
  if (isAttended) return 'now';
  const isPostponed = Boolean(entry.opensAt);
  const isFarOff = Date.parse(entry.claimBefore ?? '') - now > hiddenClaimMargin;
  return entry.state === 'ADMITTED' && !isPostponed && !isFarOff ? 'background' : null;
}

/**
 * Whether the wait may reach its limit, which is usually a day away and would then only worry people.
 * @param {QueueEntry} entry
 * @param {{now: number, waitLimit: number}} page
 */
export const showsWaitLimit = (entry, { now, waitLimit }) => now < waitLimit && waitLimit - now < Math.max(2_000 * entry.estimatedWaitSeconds.max, limitShownFor);
