// Whose data this browser has. It has that of one signed-in person at most, and of its own guest, who joined without a login.
// A link's token takes precedence over whatever is stored.
import { claimsOf } from './claims.js';
import * as store from './store.js';

/** @returns {string[]} every stored token, those of visits first */
export function storedTokens() {
  const ofEvents = store.knownEvents().flatMap((event) => [store.journey(event).token, store.listToken(event)]);
  const ofBookings = store.bookings().map((/** @type {{token: string}} */ b) => b.token);
  return [...new Set([...ofEvents, ...store.givenTokens(), ...ofBookings])].filter(Boolean);
}

/**
 * A token of the browser's user at an event. One from a link by mail reaches only some of a user's bookings, so it does not count.
 * @param {string} event
 * @returns {string | undefined}
 */
export const tokenAt = (event) => storedTokens().find((token) => claimsOf(token).aud === event && !claimsOf(token).adr);

/** @returns {string | undefined} what to call the person who is signed in; the organiser's site names only an id */
export const signedInName = () => store.person()?.name ?? storedTokens().map(claimsOf).find(({ sid }) => sid)?.sub;

/**
 * Removes tokens with all that belongs to them.
 * @param {(claims: ReturnType<typeof claimsOf>) => boolean} isGone
 */
export function forget(isGone) {
  const goes = (/** @type {string | undefined} */ token) => Boolean(token) && isGone(claimsOf(token));
  const gone = storedTokens().filter(goes);
  for (const event of new Set(gone.map((token) => claimsOf(token).aud))) {
    const { token } = store.journey(event);
    if (!token || goes(token)) store.forgetVisit(event);
    if (goes(store.listToken(event))) store.setListToken(event, null);
  }
  store.forgetBookings((booking) => goes(booking.token));
  store.setGivenTokens(store.givenTokens().filter((token) => !goes(token)));
  if (gone.length) store.noteErasure();
}

/**
 * Keeps one token for each login and user of an event, so that signing out finds them all.
 * @param {string} token
 */
export function keepToken(token) {
  const keyOf = (/** @type {string} */ one) => JSON.stringify(claimsOf(one), ['aud', 'sub', 'sid']);
  store.setGivenTokens([token, ...store.givenTokens().filter((other) => keyOf(other) !== keyOf(token))]);
}

/**
 * Continues as the owner of a link. Others who came by a link or a login can come back that way, so their data is removed. The
 * guest has no such way, and keeps their bookings.
 * @param {string} token
 * @returns {boolean} false: the link is damaged, and nothing has changed
 */
export function switchToOwner(token) {
  const { sub, aud: event, sid } = claimsOf(token);
  if (!sub || !event) return false;
  const linked = store.givenTokens().map((other) => claimsOf(other).sub);
  const isGuest = (/** @type {string} */ user) => store.hasVisitorKey(event) && !linked.includes(user);
  const current = claimsOf(tokenAt(event)).sub;
  if (current === sub && isGuest(sub)) return true;
  forget((other) => other.sub !== sub && (other.sid ? Boolean(sid) : other.aud === event && !isGuest(other.sub)));
  if (store.journey(event).token && current !== sub) store.forgetVisit(event);
  if (sid && store.person()?.userId !== sub) store.setPerson(null);
  keepToken(token);
  return true;
}

/**
 * Continues in the queue with a link's token.
 * @param {string} event
 * @param {string} token
 * @param {number} ticket
 * @returns {boolean} false: the link is damaged
 */
export function adoptToken(event, token, ticket) {
  const given = claimsOf(token);
  if (given.aud !== event || !switchToOwner(token)) return false;
  const { token: own, isForOffer, choice, choiceSavedAt } = store.journey(event);
  const kept = claimsOf(isForOffer ? null : own);
  const isSameQueue = kept.sub !== undefined && kept.evn === given.evn && kept.epoch === given.epoch;
  if (isSameQueue && Number(given.tkt) < Number(kept.tkt)) return true; // an old link must not end the same person's later visit
  if (isSameQueue && given.tkt === kept.tkt) {
    if (Number(given.exp) > Number(kept.exp)) store.update(event, { token });
    return true;
  }
  store.restart(event);
  store.update(event, { token, ticket, choice, choiceSavedAt });
  return true;
}

/** Whether this page can join for the buyer. Otherwise they have yet to sign in, or the organiser's servers join for people. */
export const mayJoin = (/** @type {import('../items.js').Sale} */ event) => (event.login ? store.person()?.login === event.login : !['keyed', 'signed'].includes(event.identity));
