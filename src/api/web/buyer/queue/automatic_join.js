// When an event's page joins the queue without a press.

/**
 * @typedef {object} JoinSituation
 * @property {boolean} hasJustOpened joining was not possible at the previous refresh, and is now
 * @property {boolean} isFirstLook
 * @property {boolean} comesToWait from the site behind the queue, or after signing in again
 * @property {boolean} comesToBook by a date's link, with nobody waiting and nothing to type
 * @property {boolean} needsOwnPhase signed in, well before the queue opens, with nothing to type
 * @property {number} activeUsers
 * @property {number} maxActiveUsers
 */

/** @param {JoinSituation} situation */
export function joinsAutomatically({ hasJustOpened, isFirstLook, comesToWait, comesToBook, needsOwnPhase, activeUsers, maxActiveUsers }) {
  if (hasJustOpened && comesToWait) return true;
  if (!isFirstLook) return false;
  // This join cannot succeed yet, and its refusal tells which phase is this person's.
  if (needsOwnPhase) return true;
  // A visit takes one of the sale's places, so one that the buyer did not ask for begins only while there are plenty.
  return hasJustOpened && comesToBook && 2 * activeUsers < maxActiveUsers;
}
