// Calls to the node. Addresses are relative: a proxy may have put the page into a folder of another site.
import { NodeClock } from '../../connection/node_clock.js';
import { browser } from '../../connection/platform.js';
import { request, send } from '../../connection/request.js';
import { unpackCatalogue } from './packed_catalogue.js';
import { answerTo, deviceCode } from './robot_check.js';
import * as store from './store.js';
import { localised } from '../ui/language.js';

export { Problem } from '../../connection/request.js';

// A code for this device, which events that look for robots are told.
let device = null;

// Trouble is shown in one place for the whole page.
const troubleListeners = [];
export const onTrouble = (listener) => troubleListeners.push(listener);

// Hears of each event that a view reads, and prepares the page for it.
let eventListener = async (_event) => {};
export const onEvent = (listener) => (eventListener = listener);

// Hears that the login of a request has ended, with the request's token.
let loginListener = (_token) => {};
export const onLoginEnded = (listener) => (loginListener = listener);

// The node's clock decides; the device's may be wrong, and may be set at any time.
const clock = new NodeClock(browser.now, Date.now());
export const now = () => clock.now();

/// Without the user name and password that the page's own address may have: browsers refuse requests with them.
export const absolute = (path) => new URL(path, location.origin + location.pathname).href;

/// See connection/request.js for the options, and for what is retried. `login`: the id of a login whose cookie is to count.
export async function call(method, path, options = {}) {
  const answer = await request(browser, method, absolute(path), {
    ...options,
    headers: { 'X-Device': device, Prefer: options.prefer, 'X-CSRF-Token': options.login },
    onTrouble: (problem) => troubleListeners.forEach((listener) => listener(problem)),
    solve: (challenge) => answerTo(challenge, options.signal),
  }).catch((problem) => {
    if (problem.code === 'LOGIN_REQUIRED' && (options.token || options.login)) loginListener(options.token);
    throw problem;
  });
  clock.learn(answer.headers);
  return answer;
}

/// The body of an answer that has the member `expect`.
const bodyOf = (method, path, expect, options) => call(method, path, { ...options, expect }).then((a) => a.body);

export const at = (event) => `api/v1/events/${encodeURIComponent(event)}`;

export const events = (o) => bodyOf('GET', 'api/v1/events', 'events', o).then((body) => body.events);
export const datesOf = (series, o) =>
  bodyOf('GET', `api/v1/events?series=${encodeURIComponent(series)}`, 'events', o).then((body) => body.events.filter((e) => e.series?.id === series));

let lastCatalogue = { tag: '', packed: null };

/** A large catalogue comes separately, and only when it has changed. */
async function description(id, o) {
  const { catalogue: tag, ...body } = await bodyOf('GET', `${at(id)}?catalogue=linked`, 'categories', o);
  if (!tag) return body;
  try {
    if (lastCatalogue.tag !== tag) lastCatalogue = { tag, packed: await bodyOf('GET', `${at(id)}/catalogue/${tag}`, 'areas', o) };
  } catch (problem) {
    if (problem.status !== 404) throw problem;
    return bodyOf('GET', at(id), 'categories', o); // from a node with another revision or version
  }
  return { ...body, ...unpackCatalogue(lastCatalogue.packed) };
}

export const event = (id, o) =>
  description(id, { hedge: true, ...o }).then(async (body) => {
    if (body.looksForRobots) device ??= deviceCode();
    await eventListener(body);
    if (o?.signal?.aborted) throw new DOMException('The view was replaced', 'AbortError'); // as it is for a cancelled event
    return localised(body);
  });
/**
 * Only the event's description tells a cancellation from the end of a sale. If it is one, app.js replaces the view.
 * @param {string} id
 * @param {AbortSignal} signal
 * @returns {Promise<import('../items.js').Sale | null>} null without an answer
 */
export const checkCancelled = (id, signal) => event(id, { signal, tries: 2 }).catch(() => null);
/**
 * Calls `checkCancelled` if the node has said that the sale is closed.
 * @param {string} id
 * @param {AbortSignal} signal
 * @param {...(string | undefined)} states the sale's phase, a problem's code, or the states of waiting list entries
 */
export function checkIfClosed(id, signal, ...states) {
  if (states.includes('CLOSED') || states.includes('EVENT_CLOSED')) checkCancelled(id, signal);
}
export const availability = (id, o) => bodyOf('GET', `${at(id)}/availability`, 'categories', o);
export const status = (id, o) => bodyOf('GET', `${at(id)}/status`, 'phase', o);

export const join = (id, body, o) => bodyOf('POST', `${at(id)}/queue`, 'token', { ...o, body, login: store.person()?.id });
export const entry = (id, token, o) => bodyOf('GET', `${at(id)}/queue`, 'state', { ...o, token });
export const claim = (id, token, o) => call('POST', `${at(id)}/queue/admission`, { ...o, token, expect: 'state', hedge: true });
export const complete = (id, token, o) => call('POST', `${at(id)}/queue/complete`, { ...o, token });
export const leave = (id, token, o) => call('DELETE', `${at(id)}/queue`, { ...o, token });
export const ticketPath = (id) => `${at(id)}/queue`;

export const hold = (id, token, key, body, o) =>
  bodyOf('POST', `${at(id)}/holds`, 'holdId', { ...o, token, key, body });
export const holds = (id, token, o) => bodyOf('GET', `${at(id)}/holds`, 'holds', { ...o, token });
export const waitingList = (id, token, o) => bodyOf('GET', `${at(id)}/waiting-list`, 'entries', { ...o, token }).then((body) => body.entries);
export const ownHold = (id, hold, token, o) =>
  bodyOf('GET', `${at(id)}/holds/${hold}`, 'holdId', { ...o, token });
export const extend = (id, hold, token, key, o) =>
  bodyOf('POST', `${at(id)}/holds/${hold}/extend`, 'holdId', { ...o, token, key });
export const release = (id, hold, token, o) => call('DELETE', `${at(id)}/holds/${hold}`, { ...o, token });
export const pay = (id, hold, token, key, body, o) =>
  bodyOf('POST', `${at(id)}/holds/${hold}/payment`, 'reservationId', { ...o, token, key, body, prefer: 'wait=2' });

export const reservations = (token, o) =>
  bodyOf('GET', 'api/v1/reservations', 'reservations', { ...o, token }).then((body) => body.reservations);
export const reservation = (id, token, o) => bodyOf('GET', `api/v1/reservations/${id}`, 'reservationId', { ...o, token });
export const cancel = (id, token, o) => bodyOf('DELETE', `api/v1/reservations/${id}`, 'reservationId', { ...o, token });
export const abandon = (id, token, o) => bodyOf('DELETE', `api/v1/reservations/${id}/payment`, 'reservationId', { ...o, token });
/// What /readyz says; null if it does not answer.
export const readiness = (o) =>
  send(browser, 'GET', absolute('readyz'), { ...o, expect: 'ready', anyStatus: true, hedge: true }).then(
    (answer) => (clock.learn(answer.headers), answer.body),
    () => null,
  );
/// When the payment provider stopped answering; null: it answers, as far as this node knows.
export const providerAwaySince = (o) => readiness(o).then((node) => node?.paymentProviderAwaySince ?? null);
export const reservationPath = (id) => `api/v1/reservations/${id}`;
