// The buyer's login, and what the server has for them on any device.
import * as api from './api.js';
import { claimsOf } from './claims.js';
import { forget, keepToken, storedTokens, tokenAt } from './identity.js';
import { keepOrder } from './server_state.js';
import * as store from './store.js';

/**
 * What one user has at one event. `token` acts on all of it.
 * @typedef {{entryId: number, state: string, name: string, quantity: number, holdId?: string, expiresAt?: string,
 *   items?: import('../items.js').Item[]}} Entry
 * @typedef {{quantity: number, ticketTypes?: Record<string, number>, category?: string, wheelchair?: number, allowSplit?: boolean}} Best
 * @typedef {{event: import('../items.js').Sale & {phase: string}, token: string, reservations: import('./server_state.js').Reservation[],
 *   waitingList: Entry[], selection?: {items: import('../items.js').Item[], best?: Best, seen?: Record<string, string>}}} Holdings
 */

const tokensMax = 100;
export const indexLag = 3_000; // the server's list may not have a change yet that is younger

/**
 * @param {string} login
 * @param {string} to the address behind the # to come back to
 */
export const signInUrl = (login, to) => `api/v1/logins/${encodeURIComponent(login)}/start?to=${encodeURIComponent(to)}`;

/** @param {string} id of a login that is over */
function forgetLogin(id) {
  const visits = store.knownEvents().map((event) => ({ event, ...claimsOf(store.stepOf(event) === 'receipt' ? null : store.journey(event).token) }));
  if (id === store.person()?.id) store.setPerson(null);
  forget(({ sid }) => sid === id);
  store.noteErasure();
  for (const { event, sid, sub, tkt } of visits) if (sid === id && tkt) store.setInterrupted(event, sub);
}

/** @param {store.Person & {signedIn: boolean}} answer */
function setLogin({ signedIn, ...person }) {
  const before = store.person();
  if (!signedIn) return before && forgetLogin(before.id);
  if (before?.id === person.id) return;
  store.setPerson(person);
  forget(({ sid, sub }) => Boolean(sid) && sid !== person.id && sub !== person.userId);
  store.noteErasure();
}

/**
 * Asks whose cookie the browser has. It drops the cookie when it is closed, and the person's data must go with it.
 * @param {import('../../connection/request.js').Options} options
 */
export const checkLogin = async (options) => setLogin((await api.call('GET', 'api/v1/me', { ...options, expect: 'signedIn' })).body);

/**
 * The node has said that a login is over.
 * @param {string | undefined} token that of the request; without one, the cookie's login
 */
export function dropLogin(token) {
  const id = token ? claimsOf(token).sid : store.person()?.id;
  if (id) forgetLogin(id);
}

/**
 * @param {string[]} claims
 * @returns {string[]} one token for each combination of these claims
 */
const oneTokenPer = (claims) => [...new Map(storedTokens().reverse().map((token) => [JSON.stringify(claimsOf(token), claims), token])).values()].slice(-tokensMax);

/** Its token is in this origin's storage, and the session is useless without it. */
function dropConsoleLogin() {
  try {
    if (JSON.parse(localStorage.getItem('sluice.console') ?? '{}').login) localStorage.removeItem('sluice.console');
  } catch {
    // Storage is blocked, so the console has stored nothing.
  }
}

/**
 * Ends every login on the server, and then leaves nothing in the browser. If no node answers, the cookie stays, and so does all else.
 * @returns {Promise<{logoutUrl?: string} | null>} null: a node has removed the cookie, but could not record the sign-out
 */
export async function signOut() {
  const tokens = oneTokenPer(['sid']).filter((token) => claimsOf(token).sid);
  const request = () => api.call('POST', 'api/v1/me/sign-out?provider=true', { body: { tokens }, login: store.person()?.id ?? 'any', tries: 3 });
  const answer = tokens.length || store.person() ? await request().catch((problem) => (problem.status ? null : Promise.reject(problem))) : { body: {} };
  if (store.person()?.login) dropConsoleLogin();
  store.clear();
  const scope = api.absolute('./');
  const worker = await navigator.serviceWorker?.getRegistration(scope).catch(() => {});
  if (worker && worker.scope === scope) await Promise.allSettled([worker.unregister(), caches.delete(`sluice ${scope}`)]);
  return answer && { logoutUrl: answer.body?.logoutUrl };
}

/**
 * @param {import('../../connection/request.js').Options} options
 * @returns {Promise<{events: Holdings[], incomplete: boolean}>}
 */
export async function loadHoldings(options) {
  const tokens = oneTokenPer(['aud', 'sub', 'sid']);
  if (!tokens.length && !store.person()) return { events: [], incomplete: false };
  return (await api.call('POST', 'api/v1/me/bookings', { ...options, body: { tokens }, login: store.person()?.id, expect: 'events' })).body;
}

/**
 * @param {{id: string}} event
 * @param {import('../../connection/request.js').Options} options
 * @returns {Promise<Holdings | undefined>} the person's own; it fails if the answer may have left them out
 */
export async function holdingsAt(event, options) {
  const { events, incomplete } = await loadHoldings(options);
  const own = events.find((one) => one.event.id === event.id && !claimsOf(one.token).adr);
  if (!own && incomplete) throw new Error('the holdings are not known');
  return own;
}

/**
 * @param {string} id
 * @param {AbortSignal} signal
 * @returns {Promise<any>} the stored booking; it may have been made on another device
 */
export async function findBooking(id, signal) {
  const stored = () => store.bookings().find((/** @type {{id: string}} */ b) => b.id === id);
  for (const { event, token, reservations } of stored() ? [] : (await loadHoldings({ signal })).events)
    for (const order of reservations) if (order.reservationId === id) keepOrder(event, order, token);
  if (!stored()) throw new api.Problem(404, { code: 'RESERVATION_UNKNOWN' });
  return stored();
}

/**
 * Whether the server knows the event's buyers as persons, and saves their selections.
 * @param {import('../items.js').Sale} event
 */
export const hasAccounts = (event) => ['keyed', 'signed'].includes(event.identity) && event.categories.length > 0;

/**
 * @param {string} event
 * @param {Holdings['selection']} selection
 */
export function adoptSelection(event, selection) {
  const { items, best, seen = store.journey(event).choice?.seen } = selection ?? {};
  const counts = best && (best.ticketTypes ?? { '': best.quantity });
  store.update(event, { choice: items && { items, best: best && { ...best, counts }, seen, at: api.now(), base: { items } }, choiceSavedAt: 1 });
}

/**
 * @param {import('../items.js').Sale} event
 * @param {Holdings | undefined} own
 */
function adoptHoldings(event, own) {
  const { choice, choiceSavedAt } = store.journey(event.id);
  if (choice ? choiceSavedAt < api.now() - indexLag : own?.selection) adoptSelection(event.id, own?.selection);
  if (!own) return;
  if (!tokenAt(event.id)) keepToken(own.token);
  if (own.waitingList.length) store.setListToken(event.id, own.token);
  const known = new Map(store.bookings().map((/** @type {any} */ b) => [b.id, Date.parse(b.order?.updatedAt)]));
  for (const order of own.reservations) if (!(known.get(order.reservationId) >= Date.parse(order.updatedAt))) keepOrder(event, order, own.token);
}

/** @type {{key: string, at: number, done: Promise<void>} | undefined} */
let lastSync;

/**
 * Stores what the person has at an event, from whichever device. It never fails: the page works without it.
 * @param {import('../items.js').Sale} event
 */
export async function syncEvent(event) {
  const key = [event.id, store.erasure()].join();
  if (!hasAccounts(event) || (!tokenAt(event.id) && store.person()?.login !== (event.login ?? ''))) return;
  if (lastSync?.key !== key || lastSync.at < api.now() - 1_000) {
    const adopt = (/** @type {Holdings | undefined} */ own) => {
      if (key === [event.id, store.erasure()].join()) adoptHoldings(event, own);
    };
    lastSync = { key, at: api.now(), done: holdingsAt(event, { tries: 1, timeout: 3_000 }).then(adopt, () => {}) };
  }
  await lastSync.done;
}
