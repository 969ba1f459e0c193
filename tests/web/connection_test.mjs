// Single behaviours of the connection layer.
import assert from 'node:assert/strict';
import test from 'node:test';
import { NodeClock } from '../../src/api/web/connection/node_clock.js';
import { layer, openPage } from './waiting_page.mjs';
import { foreignAnswers, problem, queueUrl, response, World } from './world.mjs';

const streams = (world) => [...world.connections].filter((connection) => connection.isStream).length;

test('a healthy stream is the only request after the first, however long the line stands still', async () => {
  const world = new World(1);
  openPage(world.newTab());
  await world.pass(600_000);
  assert.deepEqual(world.requests.map(({ url }) => url), [queueUrl, `${queueUrl}/stream?token=secret&ping=true`]);
});

test('a page keeps the browser from freezing it for as long as it waits', async () => {
  const world = new World(1);
  const tab = world.newTab();
  const page = openPage(tab);
  await world.pass(1_000);
  assert.equal(tab.locks, 1);
  page.close();
  assert.equal(tab.locks, 0);
});

test('a node without pings is not taken for a lost connection', async () => {
  const world = new World(1, { sendsPings: false });
  const page = openPage(world.newTab());
  await world.pass(600_000);
  assert.equal(page.losses, 0);
});

test('on a slow network the first answer counts, although the request was repeated', async () => {
  const world = new World(1, { latency: 4_000 });
  const page = openPage(world.newTab());
  await world.pass(8_001);
  assert.equal(page.ticket.position, 1000);
  assert.ok(page.isConnected);
});

test('long polls carry the ETag of what the page shows', async () => {
  const world = new World(1);
  world.streamFault = 'headers only';
  const page = openPage(world.newTab());
  await world.pass(20_000);
  const polls = world.requests.filter(({ url }) => url.includes('waitMs'));
  assert.deepEqual(polls.map(({ headers }) => headers['If-None-Match']), [world.node.etag, world.node.etag]);
  world.node.change({ state: 'ADMITTED' });
  await world.pass(200);
  assert.equal(page.ticket.state, 'ACTIVE');
});

test('a page that wakes asks at once', async () => {
  const world = new World(1);
  const tab = world.newTab();
  const page = openPage(tab);
  await world.pass(1_000);
  world.silenceAll();
  world.deadConnections = 0;
  world.node.change({ position: 7 });
  tab.wake();
  await world.pass(100);
  assert.equal(page.ticket.position, 7);
});

test("Sluice's own final answer ends the updates", async () => {
  const world = new World(1);
  const tab = world.newTab();
  const page = openPage(tab);
  await world.pass(1_000);
  world.node.isUnknown = true;
  world.breakAll();
  await world.pass(5_000);
  assert.equal(page.ended, 'TICKET_UNKNOWN');
  const asked = world.requests.length;
  tab.wake();
  await world.pass(60_000);
  assert.equal(world.requests.length, asked);
});

test("Sluice's own passing answers do not end them, and their Retry-After is obeyed", async () => {
  for (const [status, code] of [[500, 'INTERNAL'], [403, 'CLIENT_BLOCKED'], [429, 'TOO_MANY_REQUESTS']]) {
    const world = new World(1);
    world.fault = problem(status, code, { 'Retry-After': '20' });
    const page = openPage(world.newTab());
    await world.pass(20_000);
    assert.equal(world.requests.length, 1);
    world.fault = null;
    await world.pass(1_000);
    assert.equal(page.ticket.position, 1000);
  }
});

test('of seven tabs two hold a stream, all stay current, and a closed tab passes its stream on', async () => {
  const world = new World(1);
  const pages = [];
  for (let i = 0; i < 7; ++i) {
    pages.push(openPage(world.newTab()));
    await world.pass(500);
  }
  assert.equal(streams(world), 2);
  world.node.change({ position: 7 });
  await world.pass(5_000);
  assert.deepEqual(pages.map((page) => page.ticket.position), Array(7).fill(7));
  pages.splice(1).forEach((page) => page.close());
  await world.pass(500);
  assert.equal(streams(world), 1);
});

test('without BroadcastChannel a hidden tab gives up its stream and polls', async () => {
  const world = new World(1);
  const tab = world.newTab({ hasChannel: false });
  const page = openPage(tab);
  await world.pass(1_000);
  assert.equal(streams(world), 1);
  tab.isVisible = false;
  await world.pass(10_000);
  assert.equal(streams(world), 0);
  world.node.change({ position: 7 });
  await world.pass(5_000);
  assert.equal(page.ticket.position, 7);
});

test('a request outlasts any outage, and keeps its Idempotency-Key', async () => {
  for (const fault of ['refused', 'black hole', ...foreignAnswers]) {
    const world = new World(1);
    world.fault = fault;
    let answer;
    layer.request(world.newTab(), 'POST', queueUrl, { key: 'once', expect: 'state' }).then((got) => (answer = got));
    await world.pass(200_000);
    assert.equal(answer, undefined);
    world.fault = null;
    await world.pass(15_000);
    assert.equal(answer.body.state, 'ACTIVE');
    assert.ok(world.requests.every(({ headers }) => headers['Idempotency-Key'] === 'once'));
  }
});

test('a request gives up after six refusals by Sluice, or when it is cancelled', async () => {
  const world = new World(1);
  world.fault = 'not ready';
  const refused = assert.rejects(layer.request(world.newTab(), 'GET', queueUrl, {}), { code: 'NODE_NOT_READY' });
  await world.pass(60_000);
  await refused;
  assert.equal(world.requests.length, 6);

  world.fault = 'refused';
  const view = new AbortController();
  const cancelled = assert.rejects(layer.request(world.newTab(), 'GET', queueUrl, { signal: view.signal }), { name: 'AbortError' });
  await world.pass(10_000);
  view.abort();
  await cancelled;
  assert.deepEqual(world.timers, []);
});

test("the clock follows the node's Date and the monotonic clock, and nothing else", () => {
  const noon = Date.UTC(2040, 0, 1, 12);
  const headers = (time, more) => response(200, '', { Date: new Date(time).toUTCString(), ...more }).headers;
  let monotonic = 0;
  const clock = new NodeClock(() => monotonic, noon - 3_600_000);
  clock.learn(headers(noon));
  monotonic += 60_000;
  assert.equal(clock.now(), noon + 60_500);
  for (const noNews of [headers(noon + 61_000), headers(noon, { Age: '60' }), response(200, '').headers]) clock.learn(noNews);
  assert.equal(clock.now(), noon + 60_500);
  clock.learn(headers(noon + 600_000)); // the device has slept
  assert.equal(clock.now(), noon + 600_500);
});

test('pages round a wait as wait_estimate::shown_minutes does', () => {
  const shown = [59, 60, 100, 1199, 1400, 7800].map((likely) => layer.shownMinutes({ min: 0, max: 20_000, likely }));
  assert.deepEqual(shown, [0, 1, 2, 20, 25, 135]);
});
