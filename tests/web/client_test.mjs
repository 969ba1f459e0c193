// The published client, against scripted responses in virtual time.
import assert from 'node:assert/strict';
import test from 'node:test';
import { inspect } from 'node:util';
import { isPaymentPending, Sluice, verifyWebhook } from '../../src/api/web/connection/client.js';
import { Problem } from '../../src/api/web/connection/request.js';
import { foreignAnswers, problem, response, World } from './world.mjs';

const card = { method: 'card', token: 'tok' };
const seats = { seats: ['A-1-1'] };
const reservation = (state, more) => response(200, { reservationId: 'r', holdId: 'h', state, ...more });
const entry = (state, more) => response(200, { state, ...more });
const cut = null;

/** Each request gets the next response, and the last one repeats. `ended` gives a call's result or error, ten minutes later. */
function scripted(responses, settings) {
  const world = new World(1);
  world.streamFault = 'refused';
  const sent = [];
  async function fetch(url, { method, headers, body }) {
    sent.push({ url, method, headers, key: headers['Idempotency-Key'], body: body && JSON.parse(body), at: world.time });
    return responses[Math.min(sent.length, responses.length) - 1] ?? Promise.reject(new TypeError('fetch failed'));
  }
  async function ended(call) {
    let result;
    call.catch((error) => error).then((value) => (result = value));
    await world.pass(600_000);
    assert.deepEqual(world.timers, [], 'the call has left nothing running');
    return result;
  }
  const sluice = new Sluice(['https://a.test', 'https://b.test/line/'], { apiKey: 'slk_secret', platform: { ...world.newTab(), fetch }, ...settings });
  return { world, sluice, visit: sluice.visit('show', 'admission'), sent, ended };
}

test('a purchase keeps its key after everything but a final refusal', async () => {
  const own = [[500, 'INTERNAL'], [503, 'TIMED_OUT'], [429, 'TOO_MANY_REQUESTS'], [409, 'IDEMPOTENCY_KEY_IN_USE'], [403, 'CLIENT_BLOCKED']];
  const open = response(409, { type: 'urn:sluice:problem:NEW', code: 'NEW', final: false });
  for (const fault of [cut, open, response(502, 'Bad Gateway'), ...foreignAnswers, ...own.map((one) => problem(...one))]) {
    const { visit, sent, ended } = scripted([fault, fault, reservation('CONFIRMED')]);
    assert.equal((await ended(visit.purchase(seats, card))).state, 'CONFIRMED');
    assert.match(sent[0].key, /^[0-9a-f]{32}$/);
    assert.deepEqual(sent.map(({ key }) => key), Array(3).fill(sent[0].key));
  }
});

test('a final refusal is not repeated, and the next call has a new key', async () => {
  const { visit, sent, ended } = scripted([problem(409, 'SEAT_NOT_AVAILABLE')]);
  const { name, code } = await ended(visit.hold(seats));
  assert.deepEqual([name, code, sent.length], ['Refusal', 'SEAT_NOT_AVAILABLE', 1]);
  await ended(visit.hold(seats));
  assert.notEqual(sent[0].key, sent[1].key);
});

test('a 401 ends the retries, but keeps the key', () => {
  const { final, permanent } = new Problem(401, { code: 'TOKEN_EXPIRED' });
  assert.deepEqual([final, permanent], [false, true]);
});

test('a purchase that may have charged the buyer is never reported as refused', async () => {
  for (const [expected, ...responses] of [
    ['OFFLINE', cut],
    ['OFFLINE', reservation('PAYING'), cut],
    ['TOKEN_EXPIRED', cut, problem(401, 'TOKEN_EXPIRED')],
    ['IDEMPOTENCY_KEY_REUSED', problem(422, 'IDEMPOTENCY_KEY_REUSED')],
    ['RESERVATION_UNKNOWN', reservation('PAYING'), problem(404, 'RESERVATION_UNKNOWN')],
    ['ABORTED', reservation('STUCK')],
  ]) {
    const { world, visit, ended } = scripted(responses);
    const timeout = new AbortController();
    world.after(100_000, () => timeout.abort());
    const { name, code, key } = await ended(visit.purchase(seats, card, { key: 'order-1', signal: timeout.signal }));
    assert.deepEqual([name, code, key], ['OutcomeUnknown', expected, 'order-1']);
  }
});

test('a stuck payment is followed to its end, with pauses between the polls', async () => {
  const { visit, sent, ended } = scripted([...Array(100).fill(reservation('STUCK')), reservation('CONFIRMED')]);
  assert.equal((await ended(visit.pay('h', card))).state, 'CONFIRMED');
  assert.equal(sent.filter(({ method }) => method === 'POST').length, 1);
  assert.equal(sent.at(-1).at, 99 * 2_000);
});

test('a response with only an id and a state is completed', async () => {
  const { visit, ended } = scripted([response(202, { reservationId: 'r', state: 'FAILED' }), reservation('FAILED', { reason: 'PAYMENT_DECLINED' })]);
  assert.equal((await ended(visit.pay('h', card))).reason, 'PAYMENT_DECLINED');
});

test('paying for a hold again gives its first payment, unless that has failed', async () => {
  for (const [state, expected] of [['PAYING', 'CONFIRMED'], ['FAILED', 'Refusal']]) {
    const reservations = [{ holdId: 'other', state: 'CANCELLED' }, { reservationId: 'r', holdId: 'h', state }];
    const { visit, ended } = scripted([problem(404, 'HOLD_UNKNOWN'), response(200, { reservations }), reservation('CONFIRMED')]);
    const result = await ended(visit.pay('h', card));
    assert.equal(result.state ?? result.name, expected);
  }
});

test("a payment by redirect reports the provider's page once, and goes on to the outcome", async () => {
  const open = reservation('PAYING', { redirectUrl: 'https://pay.test/1' });
  const { visit, sent, ended } = scripted([reservation('PAYING'), open, open, reservation('CONFIRMED')]);
  const urls = [];
  assert.equal((await ended(visit.pay('h', { method: 'redirect' }, { onRedirect: (url) => urls.push(url) }))).state, 'CONFIRMED');
  assert.deepEqual(urls, ['https://pay.test/1']);
  assert.deepEqual(sent.map(({ url }) => url.includes('until=redirect')), [false, true, false, false]);
});

test('mistakes in a call are reported before anything is sent', async () => {
  const { visit, sent } = scripted([]);
  for (const key of ['', 'two words', '주문', 7, null]) await assert.rejects(visit.purchase(seats, card, { key }), TypeError);
  await assert.rejects(visit.pay('h', { method: 'redirect' }), /onRedirect/);
  for (const url of [undefined, [], 'localhost:8080']) assert.throws(() => new Sluice(url), /https/);
  assert.deepEqual(sent, []);
});

test("the node's paymentPending decides, and otherwise the state", () => {
  const all = [{ state: 'NEW', paymentPending: true }, { state: 'STUCK', paymentPending: false }, { state: 'STUCK' }, { state: 'STUCK', refunds: [{}] }];
  assert.deepEqual(all.map(isPaymentPending), [true, false, true, false]);
});

test('calls move to the next node and stay there, and only those of the shop carry its key', async () => {
  const { sluice, visit, sent, ended } = scripted([cut, reservation('CONFIRMED')]);
  await ended(sluice.orders('show').checkout('a/b'));
  await ended(visit.hold(seats));
  assert.deepEqual(sent.map(({ url, headers }) => [url, headers.Authorization]), [
    ['https://a.test/api/v1/events/show/holds/a%2Fb/checkout', 'Bearer slk_secret'],
    ['https://b.test/line/api/v1/events/show/holds/a%2Fb/checkout', 'Bearer slk_secret'],
    ['https://b.test/line/api/v1/events/show/holds', undefined],
  ]);
  assert.doesNotMatch(inspect(sluice, { depth: null }), /slk_secret/);
});

test('the wait outlasts a long outage and a postponed sale', async () => {
  const turn = [entry('ADMITTED'), problem(409, 'EVENT_NOT_OPEN'), entry('ADMITTED'), cut, entry('ACTIVE', { admissionToken: 'mine' })];
  const { sluice, ended } = scripted([entry('WAITING', { position: 2 }), ...Array(40).fill(cut), entry('WAITING', { position: 1 }), ...turn]);
  const seen = [];
  const { admissionToken } = await ended(sluice.waitForTurn('show', 'token', { onProgress: ({ state, position }) => seen.push(position ?? state) }));
  assert.deepEqual([admissionToken, seen], ['mine', [2, 1, 'ADMITTED', 'ADMITTED']]);
});

test('a claim that comes too late tells why the entry has ended', async () => {
  const { sluice, ended } = scripted([entry('ADMITTED'), problem(410, 'TICKET_EXPIRED'), entry('EXPIRED', { endReason: 'TURN_MISSED' })]);
  const refusal = await ended(sluice.waitForTurn('show', 'token'));
  assert.deepEqual([refusal.code, refusal.problem.entry.endReason], ['TICKET_EXPIRED', 'TURN_MISSED']);
});

test("the wait ends with the queue entry, an abort, or an error in the caller's code", async () => {
  const onProgress = ({ state }) => assert.notEqual(state, 'AWAY');
  for (const [last, code] of [[entry('EXPIRED'), 'QUEUE_ENTRY_ENDED'], [problem(401, 'TOKEN_INVALID'), 'TOKEN_INVALID'], [cut, 'ABORTED'], [entry('AWAY'), 'ERR_ASSERTION']]) {
    const { world, sluice, ended } = scripted([entry('WAITING'), last]);
    const timeout = new AbortController();
    world.after(100_000, () => timeout.abort());
    assert.equal((await ended(sluice.waitForTurn('show', 'token', { signal: timeout.signal, onProgress }))).code, code);
  }
});

test('a CAPTCHA goes to the caller, or is exchanged for a proof of work', async () => {
  const captcha = response(403, { type: 'urn:sluice:problem:CHALLENGE_REQUIRED', code: 'CHALLENGE_REQUIRED', challenge: { kind: 'turnstile' } });
  for (const [showCaptcha, answer] of [[async () => 'solved', 'solved'], [undefined, 'unavailable']]) {
    const { sluice, sent, ended } = scripted([captcha, entry('WAITING', { token: 't' })], { showCaptcha });
    await ended(sluice.join('show'));
    assert.deepEqual([sent[1].headers['X-Challenge'], sent[1].key], [answer, sent[0].key]);
  }
});

test('webhooks are verified as the test vector of Standard Webhooks requires', async (t) => {
  const [secret, body, signature] = ['whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw', '{"test": 2432232314}', 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE='];
  const headers = { 'Webhook-Id': 'msg_p5jXN8AQM9LWM0D4loKWxJek', 'webhook-timestamp': '1614265330', 'webhook-signature': `v1,${'A'.repeat(43)}= ${signature}` };
  let skew = 0;
  t.mock.method(Date, 'now', () => (1614265330 + skew) * 1000);
  assert.deepEqual(await verifyWebhook(body, headers, secret), { test: 2432232314 });
  assert.deepEqual(await verifyWebhook(Buffer.from(body), new Headers(headers), `${secret}\n`), { test: 2432232314 });
  await assert.rejects(verifyWebhook(`${body} `, headers, secret), /signature/);
  for (const change of [{ 'Webhook-Id': 'other' }, { 'webhook-timestamp': '1614265331' }, { 'webhook-signature': 'v1,?' }, { 'webhook-signature': undefined }])
    await assert.rejects(verifyWebhook(body, { ...headers, ...change }, secret), /signature/);
  await assert.rejects(verifyWebhook(JSON.parse(body), headers, secret), /raw body/);
  for (const empty of [undefined, 'whsec_']) await assert.rejects(verifyWebhook(body, headers, empty), /secret/);
  for (skew of [-301, 301]) await assert.rejects(verifyWebhook(body, headers, secret), /timestamp/);
});
