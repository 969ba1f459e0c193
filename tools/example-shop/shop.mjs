// A shop that takes payments itself, for events with `payment: external`. It charges nobody, and keeps its orders in memory.
// docs/how-to/integrate/external-checkout.md explains the flow. It needs Node.js 26 or later, and nothing else.
//
//     SLUICE_KEY=<caller key> node shop.mjs SLUICE_URL[,SLUICE_URL…] PORT [URL of Sluice's pages]
import { createHash, randomUUID, timingSafeEqual } from 'node:crypto';
import { createServer } from 'node:http';
import { json as readJson } from 'node:stream/consumers';
import { Refusal, Sluice } from '../../src/api/web/connection/client.js'; // in your shop: 'sluice-client'

/**
 * @typedef {object} Order
 * @property {string} id
 * @property {string} event
 * @property {string} hold
 * @property {'OPEN' | 'AUTHORISED' | 'PAID' | 'VOIDED'} state
 * @property {import('../../src/api/web/connection/client.js').Reservation} booking as Sluice last returned it
 */
/** @typedef {{status: number, headers?: Record<string, string>, body?: string}} Reply */

const [nodes, port, pages = nodes?.split(',')[0]] = process.argv.slice(2);
const key = process.env.SLUICE_KEY;
if (!port || !key) {
  console.error('Usage: SLUICE_KEY=<caller key> node shop.mjs SLUICE_URL[,SLUICE_URL…] PORT [PAGES_URL]');
  process.exit(2);
}
let sluice = new Sluice(nodes.split(','), { apiKey: key });
/** @type {Map<string, Order>} */
const orders = new Map();

// ---- the purchase ----

/**
 * Prices come from Sluice, never from the browser.
 * @param {string} event
 * @param {string} hold
 */
async function openOrder(event, hold) {
  const booking = await sluice.orders(event).checkout(hold);
  const known = [...orders.values()].find((order) => order.booking.reservationId === booking.reservationId);
  /** @type {Order} */
  const order = known ?? { id: randomUUID(), event, hold, state: 'OPEN', booking };
  orders.set(order.id, order);
  return order;
}

/**
 * Seats first, money second.
 * @param {Order} order
 */
async function pay(order) {
  if (order.state === 'PAID' || order.state === 'VOIDED') return;
  order.state = 'AUTHORISED'; // authorise the amount with your payment provider here
  try {
    order.booking = await sluice.orders(order.event).book(order.hold, { orderId: order.id, amount: order.booking.amount });
    // A repeated call can find the booking cancelled by the organiser. Capture the amount here, or void it.
    order.state = order.booking.state === 'CONFIRMED' ? 'PAID' : 'VOIDED';
  } catch (error) {
    // Without a refusal the seats may be booked: keep the authorisation, and call `book` again later.
    if (error instanceof Refusal) order.state = 'VOIDED'; // void it here
    throw error;
  }
}

/** @param {Order} order */
async function cancel(order) {
  if (order.state !== 'OPEN') return;
  order.state = 'VOIDED';
  await sluice.orders(order.event).release(order.hold);
}

// ---- the back office ----

/** @param {Order} order */
function ledgerEntry({ id, event, hold, state, booking }) {
  const captured = state === 'PAID' ? booking.amount : 0;
  return { id, event, hold, reservation: booking.reservationId, state, amount: booking.amount, captured, refunded: booking.refundedAmount ?? 0 };
}

/**
 * Sluice checks and records the refund first.
 * @param {Order} order
 * @param {object} what
 * @param {string} once
 */
async function refund(order, what, once) {
  order.booking = await sluice.orders(order.event).refund(order.booking.reservationId, what, { key: once });
  return ledgerEntry(order); // refund the rise in `refundedAmount` with your payment provider here
}

/**
 * After Sluice was restored from a backup, which revokes all keys.
 * @param {string} newKey
 */
async function resendAll(newKey) {
  sluice = new Sluice(nodes.split(','), { apiKey: newKey });
  const paid = [...orders.values()].filter((order) => order.state === 'PAID');
  // Oldest first, so that a returned seat is free before the order that bought it next.
  for (const order of paid) await sluice.orders(order.event).resend(order.booking);
  return { sent: paid.length };
}

// ---- HTTP ----

/** @param {string} text */
const escaped = (text) => text.replace(/[&<>"']/g, (c) => `&#${c.charCodeAt(0)};`);

/** @param {number} status @param {string} content HTML @returns {Reply} */
function page(status, content) {
  const head = '<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>Example shop</title>';
  const body = `<!doctype html><html lang="en">${head}<main><h1>Example shop</h1>${content}</main></html>`;
  return { status, headers: { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store' }, body };
}

/** @param {number} status @param {object} value @returns {Reply} */
const json = (status, value) => ({ status, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(value) });

/** @param {Order} order @returns {Reply} */
const backToSluice = (order) => ({ status: 303, headers: { Location: `${pages}/#/event/${encodeURIComponent(order.event)}` } });

/** @param {Order} order */
function checkoutPage({ id, booking }) {
  const format = new Intl.NumberFormat('en', { style: 'currency', currency: booking.currency });
  const price = format.format(booking.amount / 10 ** (format.resolvedOptions().maximumFractionDigits ?? 0));
  const released = booking.area ? [{ area: booking.area, quantity: booking.quantity }] : booking.seats.map((seat) => ({ seat: seat.id }));
  /** @type {{seat?: string, area?: string, name?: string, quantity?: number}[]} */
  const ordered = booking.items ?? released;
  const items = ordered.map((item) => item.seat ?? `${item.quantity} × ${item.name ?? item.area}`).join(', ');
  return page(200, `<p>${escaped(items)}: <strong id="amount">${escaped(price)}</strong></p><p>No money is charged.</p>
    <form method="post" action="/orders/${id}/pay"><button id="pay">Pay</button>
    <button id="cancel" formaction="/orders/${id}/cancel">Cancel</button></form>`);
}

/** @param {import('node:http').IncomingMessage} request @returns {Promise<any>} */
const bodyOf = (request) => readJson(request);

/** @param {import('node:http').IncomingMessage} request */
function isStaff(request) {
  const digest = (/** @type {string} */ text) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(request.headers.authorization ?? ''), digest(`Bearer ${key}`));
}

/** @param {import('node:http').IncomingMessage} request @returns {Promise<Reply>} */
async function route(request) {
  const url = new URL(request.url ?? '/', 'http://shop');
  const [, first, id, action] = url.pathname.split('/');
  const order = first === 'orders' && request.method === 'POST' ? orders.get(id) : undefined;
  if (url.pathname === '/checkout') {
    const opened = await openOrder(url.searchParams.get('event') ?? '', url.searchParams.get('hold') ?? '');
    return opened.state === 'PAID' ? backToSluice(opened) : checkoutPage(opened);
  }
  if (order && (action === 'pay' || action === 'cancel')) {
    await (action === 'pay' ? pay(order) : cancel(order));
    return backToSluice(order);
  }
  if (!isStaff(request)) return page(404, '<p>There is no such page.</p>');
  if (url.pathname === '/orders') return json(200, { orders: [...orders.values()].map(ledgerEntry) });
  if (url.pathname === '/resend' && request.method === 'POST') return json(200, await resendAll((await bodyOf(request)).key));
  if (!order || action !== 'refunds') return json(404, { detail: 'there is no such order or action' });
  const once = request.headers['idempotency-key'];
  if (!once) return json(400, { detail: 'a refund needs an Idempotency-Key' });
  return json(200, await refund(order, await bodyOf(request), String(once)));
}

/** @param {import('node:http').IncomingMessage} request @param {unknown} error @returns {Reply} */
function failure(request, error) {
  console.error(`shop.error ${error}`);
  if (!(error instanceof Refusal)) return page(503, '<p id="error">The order is not complete yet. Please reload this page.</p>');
  if (isStaff(request)) return json(error.status, { code: error.code, detail: error.message });
  return page(409, `<p id="error">Nothing was booked or charged: ${escaped(error.message)}</p><p><a href="${escaped(pages)}/">Back</a></p>`);
}

const server = createServer(async (request, response) => {
  const reply = await route(request).catch((error) => failure(request, error));
  response.writeHead(reply.status, reply.headers).end(reply.body);
});
server.listen(Number(port), '127.0.0.1', () => {
  console.log(`shop.ready port=${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`);
});
