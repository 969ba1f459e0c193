// Whose visit to an event this browser shows. A link with a queue token names a person, and that person takes precedence over
// whatever is stored. The previous person's data is set aside in the browser; nothing is sent to the server.
import * as store from './store.js';

/**
 * The claims of a queue token. They are not verified here: they only select among data that this browser already has.
 * @param {string | undefined} token
 * @returns {{sub?: string, tkt?: number, evn?: number, epoch?: number, exp?: number}} empty if the token is unreadable
 */
function claimsOf(token) {
  try {
    const bytes = atob((token ?? '').split('.')[1].replaceAll('-', '+').replaceAll('_', '/'));
    return JSON.parse(bytes) ?? {};
  } catch {
    return {};
  }
}

/**
 * @param {string} event
 * @returns {string | undefined} the user id of the current visit or, after it, of the latest booking or waiting list
 */
export function currentUser(event) {
  return claimsOf(store.journey(event).token ?? bookedAs(event)?.token).sub;
}

/**
 * @param {string} event
 * @returns {{token: string, user?: string} | null} who made the latest booking that this browser shows for the event, or
 *   joined a waiting list
 */
export function bookedAs(event) {
  const token = store.bookings().find((/** @type {{event?: {id: string}}} */ b) => b.event?.id === event)?.token ?? store.listToken(event);
  return token && { token, user: claimsOf(token).sub };
}

/**
 * Sets the current user's data aside, and brings back that of `user`.
 * @param {string} event
 * @param {string | undefined} user undefined: somebody whose link is unreadable
 */
export function switchUser(event, user) {
  const current = currentUser(event);
  const all = store.otherVisits(event);
  const others = all.filter((visit) => visit.user !== user && visit.user !== current);
  const left = store.replaceVisit(event, all.find((visit) => visit.user === user));
  store.showBookings(event, (booking) => claimsOf(booking.token).sub === user);
  store.setOtherVisits(event, current === undefined ? others : [{ ...left, user: current }, ...others]);
}

/**
 * Shows the data of a link's owner, unless it is shown already.
 * @param {string} event
 * @param {string} token
 */
export function switchToOwner(event, token) {
  const { sub } = claimsOf(token);
  if (sub === undefined || sub !== currentUser(event)) switchUser(event, sub);
}

/**
 * Continues as the owner of a link's token.
 * @param {string} event
 * @param {string} token
 * @param {number} ticket
 */
export function adoptToken(event, token, ticket) {
  const given = claimsOf(token);
  switchToOwner(event, token);
  const kept = claimsOf(store.journey(event).token);
  const isSameQueue = kept.sub !== undefined && kept.evn === given.evn && kept.epoch === given.epoch;
  if (isSameQueue && Number(given.tkt) < Number(kept.tkt)) return; // an old link must not end the same person's later visit
  if (isSameQueue && given.tkt === kept.tkt) {
    if (Number(given.exp) > Number(kept.exp)) store.update(event, { token });
    return;
  }
  store.restart(event);
  store.update(event, { token, ticket });
}

/**
 * Somebody who joined in this browser has no link that leads back, so the list of events offers one.
 * @param {string} event
 * @returns {string | undefined} the user id of the latest such visit that was set aside
 */
export const displacedGuest = (event) => store.otherVisits(event).find((visit) => visit.key)?.user;
