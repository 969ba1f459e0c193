// When a waiting page claims its turn, and which deadline it shows. Times are those of the node's clock.
/** @typedef {import('./documents.js').QueueEntry} QueueEntry */

const limitShownFor = 7_200_000;

/** @param {QueueEntry} entry */
export const isWaiting = (entry) => ['WAITING', 'AWAY', 'STANDBY'].includes(entry.state);

/**
 * A hidden page does not claim, since its turn is kept. Beyond `waitLimit`, a pause has moved the limit, and the answer says where to.
 * @param {QueueEntry} entry
 * @param {{isAttended: boolean, now: number, waitLimit: number}} page `waitLimit`: when the wait ends without a turn; NaN if unknown
 */
export const isClaimDue = (entry, { isAttended, now, waitLimit }) =>
  isAttended && (isWaiting(entry) ? waitLimit <= now : entry.state === 'ADMITTED' || entry.state === 'ACTIVE');

/**
 * Whether the wait may reach its limit, which is usually a day away and would then only worry people.
 * @param {QueueEntry} entry
 * @param {{now: number, waitLimit: number}} page
 */
export const showsWaitLimit = (entry, { now, waitLimit }) => now < waitLimit && waitLimit - now < Math.max(2_000 * entry.estimatedWaitSeconds.max, limitShownFor);
