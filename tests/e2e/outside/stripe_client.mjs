// Stripe's SDK as a client of the sandbox provider, and as a signer of webhooks.
//   node stripe_client.mjs MODULES-FOLDER PORT payment|errors|webhooks   asserts; prints the objects that it got as JSON
//   node stripe_client.mjs MODULES-FOLDER PORT sign                      signs the [{payload, secret, timestamp}] on stdin
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { buffer, json } from 'node:stream/consumers';

const [folder, port, command] = process.argv.slice(2);
const Stripe = createRequire(`${folder}/`)('stripe');
const connect = (key) => new Stripe(key, { host: '127.0.0.1', port, protocol: 'http', telemetry: false, maxNetworkRetries: 0 });
const stripe = connect('sk_test_sdk');

const order = {
  mode: 'payment',
  success_url: 'https://shop.example/paid',
  allowed_payment_method_types: ['card'],
  line_items: [{ quantity: 2, price_data: { currency: 'eur', unit_amount: 2500, product_data: { name: '콘서트 & more' } } }],
  payment_intent_data: { capture_method: 'manual', metadata: { seats: 'A-1-1, A-1-2+' } },
};

async function control(path, body) {
  const response = await fetch(`http://127.0.0.1:${port}/sandbox${path}`, { method: 'POST', body: JSON.stringify(body) });
  assert.ok(response.ok, await response.text());
}

/** Presses a button of the hosted page, and returns the session with its PaymentIntent. */
async function press(session, action) {
  const response = await fetch(session.url, { method: 'POST', body: new URLSearchParams({ action }), redirect: 'manual' });
  assert.equal(response.status, 303);
  return stripe.checkout.sessions.retrieve(session.id, { expand: ['payment_intent.latest_charge.refunds'] });
}

const authorise = async () => (await press(await stripe.checkout.sessions.create(order), 'pay')).payment_intent;

async function payment() {
  const objects = [];
  const keep = (object) => {
    objects.push(object);
    return object;
  };
  const session = keep(await stripe.checkout.sessions.create(order));
  assert.deepEqual([session.status, session.amount_total, session.payment_intent], ['open', 5000, null]);
  assert.equal(keep(await press(session, 'decline')).payment_intent.status, 'requires_payment_method');
  assert.equal(keep(await press(session, 'challenge')).payment_intent.status, 'requires_action');
  const { id, status, metadata } = keep(await press(session, 'approve')).payment_intent;
  assert.deepEqual([status, metadata], ['requires_capture', order.payment_intent_data.metadata]);
  assert.equal(keep(await stripe.paymentIntents.capture(id)).amount_received, 5000);

  const first = keep(await stripe.refunds.create({ payment_intent: id, amount: 1500 }, { idempotencyKey: 'first' }));
  assert.equal((await stripe.refunds.create({ amount: 1500, payment_intent: id }, { idempotencyKey: 'first' })).id, first.id);
  await control('/faults', { step: 'refund', fault: 'lost-answer' });
  await stripe.refunds.create({ payment_intent: id, amount: 1000 }, { maxNetworkRetries: 1 });
  const refunds = await stripe.refunds.list({ payment_intent: id, limit: 1 }).autoPagingToArray({ limit: 10 });
  assert.deepEqual(refunds.map((refund) => refund.amount), [1000, 1500]);
  await control(`/payments/${id}/settle-refund`, { status: 'failed' });
  assert.equal(keep(await stripe.refunds.retrieve(refunds[0].id)).status, 'failed');
  assert.equal(keep(await stripe.charges.retrieve(first.charge, { expand: ['refunds'] })).amount_refunded, 1500);
  await control(`/payments/${id}/dispute`, { status: 'lost' });
  assert.equal(keep((await stripe.disputes.list({ payment_intent: id })).data[0]).status, 'lost');

  const voided = await stripe.paymentIntents.cancel((await authorise()).id, { cancellation_reason: 'abandoned' });
  assert.equal(keep(voided).status, 'canceled');
  const unpaid = await stripe.checkout.sessions.create(order);
  assert.equal(keep(await stripe.checkout.sessions.expire(unpaid.id)).status, 'expired');
  assert.equal((await stripe.checkout.sessions.list({ limit: 1 })).data[0].id, unpaid.id);
  assert.equal((await stripe.paymentIntents.list({ limit: 1 })).data[0].id, voided.id);
  keep(await stripe.balance.retrieve());
  keep(await stripe.accounts.retrieveCurrent());
  for await (const event of stripe.events.list({ limit: 7 })) keep(event);
  return objects;
}

async function errors() {
  const { id } = await authorise();
  const invalid = 'StripeInvalidRequestError';
  await assert.rejects(connect('sk_unknown').balance.retrieve(), { type: 'StripeAuthenticationError' });
  await assert.rejects(stripe.checkout.sessions.create({ ...order, colour: 'red' }), { type: invalid, param: 'colour' });
  await assert.rejects(stripe.paymentIntents.retrieve('pi_none'), { type: invalid, statusCode: 404, code: 'resource_missing' });
  await control('/faults', { step: 'capture', fault: '429' });
  await assert.rejects(stripe.paymentIntents.capture(id), { type: 'StripeRateLimitError' });
  await control('/faults', { step: 'capture', fault: 'stored-500' });
  const capture = (parameters) => stripe.paymentIntents.capture(id, parameters, { idempotencyKey: id });
  await assert.rejects(capture({}), { type: 'StripeAPIError', statusCode: 500 });
  await assert.rejects(capture({}), { type: 'StripeAPIError', statusCode: 500 });
  await assert.rejects(capture({ amount_to_capture: 1 }), { type: 'StripeIdempotencyError' });
  await control('/faults', { step: 'capture', fault: 'lost-request', times: 2 }); // the SDK always repeats once
  await assert.rejects(stripe.paymentIntents.capture(id), { type: 'StripeConnectionError' });
  const captured = await stripe.paymentIntents.capture(id);
  await assert.rejects(stripe.paymentIntents.cancel(id), { type: invalid, code: 'payment_intent_unexpected_state' });
  await assert.rejects(stripe.refunds.create({ payment_intent: id, amount: 5001 }), { type: invalid, param: 'amount' });
  return [captured];
}

async function webhooks() {
  const secret = 'whsec_sdk';
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  await control('/habits', { webhooks: 'held' });
  await control('/webhook-endpoints', { dialect: 'stripe', url: `http://127.0.0.1:${server.address().port}/`, secret });
  await authorise();
  const events = [];
  server.on('request', async (request, response) => {
    const [body, signature] = [await buffer(request), request.headers['stripe-signature']];
    assert.throws(() => stripe.webhooks.constructEvent(body, signature, 'whsec_other'), { type: 'StripeSignatureVerificationError' });
    events.push(stripe.webhooks.constructEvent(body, signature, secret));
    response.writeHead(200, { Connection: 'close' }).end();
    if (events.length === 4) server.close();
  });
  await control('/habits', { webhooks: 'reversed' });
  await once(server, 'close');
  return events;
}

async function sign() {
  return (await json(process.stdin)).map((options) => stripe.webhooks.generateTestHeaderString(options));
}

console.log(JSON.stringify(await { payment, errors, webhooks, sign }[command]()));
