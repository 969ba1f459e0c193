// What survives a reload: one journey per event, in this browser. Written before a request leaves, so that a repeat after
// a reload is the same request to the node.
import { countOf, itemsOf } from '../items.js';

const prefix = 'sluice.';
// Storage may be blocked, full or cleared at any time. The page therefore keeps the text of every entry that it has seen, and works
// until it is closed.
const memory = new Map(history.state?.unsaved);
const unsaved = new Set(memory.keys()); // entries that are newer in memory than in storage
if (unsaved.size) history.replaceState({ ...history.state, unsaved: undefined }, '');

function stored(name, from = () => localStorage) {
  try {
    return from().getItem(prefix + name);
  } catch {
    return null;
  }
}

function read(name, from = () => localStorage) {
  const text = unsaved.has(name) ? null : stored(name, from);
  if (text !== null) memory.set(name, text);
  try {
    return JSON.parse(memory.get(name) ?? 'null');
  } catch {
    return null;
  }
}

function write(name, value, to = () => localStorage) {
  memory.set(name, JSON.stringify(value));
  try {
    if (value === null) to().removeItem(prefix + name);
    else to().setItem(prefix + name, memory.get(name));
    unsaved.delete(name);
  } catch {
    unsaved.add(name);
  }
}

// What another tab has changed or removed counts. A page that was kept for the Back button has missed such events.
addEventListener('storage', ({ key }) => {
  if (key?.startsWith(prefix)) for (const entries of [memory, unsaved]) entries.delete(key.slice(prefix.length));
});
addEventListener('pageshow', (e) => {
  if (e.persisted) for (const name of memory.keys()) if (!unsaved.has(name)) memory.delete(name);
});

/// Lets the next reload find what storage does not have, except card numbers.
export function carryOverReload() {
  const isStored = (name, text) => [stored(name), stored(name, () => sessionStorage)].includes(text);
  const missing = [...memory].filter(([name, text]) => !name.startsWith('card.') && (text === 'null' ? unsaved.has(name) : !isStored(name, text)));
  history.replaceState({ ...history.state, unsaved: missing }, '');
}

/// Whether the place in that event's line would survive a reload.
export const isPlaceStored = (event) => Boolean(stored(`journey.${event}`)?.includes(journey(event).token));

/// The language that somebody chose; null: the browser's.
export const language = () => read('language');
export const setLanguage = (code) => write('language', code);

/// The values of the page's fields by id, while the language changes.
/** @returns {Record<string, string> | null} */
export const typed = () => read('typed', () => sessionStorage);
export const setTyped = (values) => write('typed', values, () => sessionStorage);

export const journey = (event) => read(`journey.${event}`) ?? {};

/// Merges; a field set to undefined goes.
export function update(event, patch) {
  const next = { ...journey(event), ...patch };
  write(`journey.${event}`, next);
  return next;
}

/// Who one is at an event, a secret: kept for good, so that one browser has one place however often it joins.
export function visitorKey(event) {
  const known = read(`visitor.${event}`);
  if (known) return known;
  const made = newKey();
  write(`visitor.${event}`, made);
  return made;
}

/// What proves the latest place in an event's line; kept when the visit is over.
export const receipt = (event) => read(`receipt.${event}`);
export const setReceipt = (event, text) => write(`receipt.${event}`, text);

/// The token for a person's waiting lists at an event; kept when the visit is over.
export const listToken = (event) => read(`lists.${event}`);
export const setListToken = (event, token) => write(`lists.${event}`, token);

/// An exchange or return that this tab is preparing, or has sent without an answer.
export const change = (reservation) => read(`change.${reservation}`, () => sessionStorage) ?? {};
export const setChange = (reservation, draft) => write(`change.${reservation}`, draft, () => sessionStorage);

/** The items of an earlier booking that this tab's next order at the event replaces. */
export const rebooking = (/** @type {string} */ event) => read(`rebooking.${event}`, () => sessionStorage);
export const setRebooking = (/** @type {string} */ event, /** @type {object | null} */ old) => write(`rebooking.${event}`, old, () => sessionStorage);

/// The e-mail address that was typed for an event, in this tab only.
export const email = (event) => read(`email.${event}`, () => sessionStorage) ?? '';
export const setEmail = (event, address) => write(`email.${event}`, address, () => sessionStorage);

/// The name that was typed for a booking, in this tab only.
export const buyerName = (event) => read(`name.${event}`, () => sessionStorage) ?? '';
export const setBuyerName = (event, name) => write(`name.${event}`, name, () => sessionStorage);

/// Where on the site behind the line somebody wanted to go.
export const wayBack = (event) => read(`back.${event}`, () => sessionStorage);
export const setWayBack = (event, address) => write(`back.${event}`, address, () => sessionStorage);
/// When this tab was sent on there.
export const sent = (event) => read(`sent.${event}`, () => sessionStorage);
export const setSent = (event, time) => write(`sent.${event}`, time, () => sessionStorage);

/// Back to the start, except for who one is.
export function restart(event) {
  write(`journey.${event}`, null);
}

/// Where somebody stands, told from what is stored.
export function stepOf(event) {
  const j = journey(event);
  if (j.reservation) return 'receipt';
  if (j.hold) return 'checkout';
  if (j.admission) return j.gate ? 'inside' : 'seats';
  return j.token ? 'line' : 'join';
}

/// A payment was sent, and no booking has come of it so far.
export function isUnpaid(event) {
  const j = journey(event);
  return j.reservation ? ['PAYING', 'STUCK', 'FAILED'].includes(j.outcome) : Boolean(j.hold && j.paying);
}

/// What one calls oneself: shown here, sent nowhere.
export const user = () => read('user') ?? '';
export const setUser = (name) => write('user', name);

/**
 * What is stored about one person at one event, except their bookings.
 * @typedef {{user?: string, journey?: object, key?: string, receipt?: string, lists?: string, name?: string}} Visit
 */

/**
 * The visits that another person's link has displaced, latest first.
 * @param {string} event
 * @returns {Visit[]}
 */
export const otherVisits = (event) => read(`others.${event}`) ?? [];

/**
 * @param {string} event
 * @param {Visit[]} visits
 */
export const setOtherVisits = (event, visits) => write(`others.${event}`, visits.slice(0, 20));

/**
 * @param {string} event
 * @param {Visit} [next] without it, the browser knows nobody at this event
 * @returns {Visit} the visit that was replaced
 */
export function replaceVisit(event, next = {}) {
  const before = { journey: journey(event), key: read(`visitor.${event}`), receipt: receipt(event), lists: listToken(event), name: user() };
  write(`visitor.${event}`, next.key ?? null);
  write(`receipt.${event}`, next.receipt ?? null);
  setListToken(event, next.lists ?? null);
  setEmail(event, null);
  setBuyerName(event, null);
  setRebooking(event, null);
  write(`journey.${event}`, next.journey ?? null);
  setUser(next.name ?? '');
  return before;
}

const allBookings = () => read('bookings') ?? [];

/// Without those of people whose visits were displaced.
export const bookings = () => allBookings().filter((b) => !b.hidden);

/** @returns {string[]} the ids of the other bookings */
export const hiddenBookings = () => allBookings().flatMap((b) => (b.hidden ? [b.id] : []));

/**
 * Hides an event's bookings, except those that `isOwn` accepts.
 * @param {string} event
 * @param {(booking: {token: string}) => boolean} isOwn
 */
export function showBookings(event, isOwn) {
  write(
    'bookings',
    allBookings().map((b) => (b.event?.id === event ? { ...b, hidden: !isOwn(b) } : b)),
  );
}

export function keepBooking(booking) {
  const all = allBookings();
  const hidden = all.find((b) => b.id === booking.id)?.hidden; // another tab may not have noticed a switch of user yet
  const others = all.filter((b) => b.id !== booking.id);
  write('bookings', [{ ...booking, hidden }, ...others].slice(0, 50));
}

export function forgetBooking(id) {
  write(
    'bookings',
    allBookings().filter((b) => b.id !== id),
  );
}

/// The bookings that this browser has at an event and that count towards its limits, as far as it knows.
export const bookingsAt = (event) => bookings().filter((b) => b.event?.id === event && ['CONFIRMED', 'PAYING', 'STUCK'].includes(b.state));
export const itemsAt = (event) => bookingsAt(event).flatMap((b) => itemsOf(b.order));
export const ticketsAt = (event) => countOf(itemsAt(event));

/// What became of it since, in the list and in its event's journey; nothing where it is not kept.
export function noteBooking(order) {
  write(
    'bookings',
    allBookings().map((b) => (b.id === order.reservationId ? { ...b, order, state: order.state } : b)),
  );
  if (journey(order.event).reservation === order.reservationId) update(order.event, { outcome: order.state });
}

/** What the node said last about a booking's tickets, for entrances without a connection. */
export const storedTickets = (/** @type {string} */ id) => read('tickets')?.find((one) => one.id === id);

/** Merges. QR codes are large, so only the latest bookings are kept. */
export function storeTickets(/** @type {string} */ id, /** @type {object} */ patch) {
  const others = (read('tickets') ?? []).filter((one) => one.id !== id);
  write('tickets', [{ ...storedTickets(id), ...patch, id }, ...others].slice(0, 10));
}

// A card number is kept for the time of one payment, in this tab only.
export const card = (key) => read(`card.${key}`, () => sessionStorage);
export const setCard = (key, number) => write(`card.${key}`, number, () => sessionStorage);

/// The hold whose payment this tab began. The tab goes to the provider's page once; Back and other tabs only offer the link.
export const leavingWith = (/** @type {string} */ event) => read(`leaving.${event}`, () => sessionStorage);
export const setLeavingWith = (/** @type {string} */ event, /** @type {string | null} */ hold) =>
  write(`leaving.${event}`, hold, () => sessionStorage);
/// How this tab last came back from a provider's page: {reservation, paid, at}.
export const returned = (/** @type {string} */ event) => read(`returned.${event}`, () => sessionStorage);
export const setReturned = (/** @type {string} */ event, /** @type {object} */ how) => write(`returned.${event}`, how, () => sessionStorage);

export function newKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('');
}

/// Another tab moved on in that event, or switched to another user there.
export function onOtherTab(call) {
  addEventListener('storage', (e) => {
    for (const kind of [`${prefix}journey.`, `${prefix}others.`]) if (e.key?.startsWith(kind)) call(e.key.slice(kind.length));
  });
}
