// What a page promises somebody who waits far back in a large queue.
import assert from 'node:assert/strict';
import test from 'node:test';
import { LargeQueue } from './large_queue.mjs';
import { layer, layerWithBug, openPage } from './waiting_page.mjs';
import { World } from './world.mjs';

const claimWindow = 30_000;
const hasStream = (world) => [...world.connections].some((connection) => connection.isStream);

function setUp(seed, options = { size: 30_000, position: 20_000 }) {
  const world = new World(seed);
  const queue = new LargeQueue(world, options);
  return { world, queue, tab: Object.assign(world.newTab(), { fetch: queue.fetch }) };
}

async function live(seed, code) {
  const { world, queue, tab } = setUp(seed, { size: 30_000, position: 3_000 + 600 * seed, ...(seed % 3 === 0 && { lane: 1, spacing: 7 }) });
  const pick = (...choices) => choices[Math.floor(world.random() * choices.length)];
  const check = (holds, what) => assert.ok(holds, `seed ${seed}, at ${world.time} ms: ${what}`);
  const page = openPage(tab, code);
  let shown = Infinity;
  async function watch(seconds) {
    for (let i = 0; i < seconds; ++i) {
      await world.pass(1_000);
      check(page.ticket.position <= shown, 'the position has risen');
      check(page.ticket.position >= world.node.ticket.position, 'the position is better than the truth');
      check(world.time - (queue.admittedAt ?? Infinity) < claimWindow || page.ticket.state === 'ACTIVE', 'the turn was lost');
      shown = page.ticket.position;
    }
  }
  for (let round = 0; round < 12; ++round) {
    pick(
      () => queue.leave(pick(0.01, 0.3)),
      () => (queue.perSecond = pick(1, 10, 40)),
      () => (queue.cacheFor = pick(1_000, 1_000, 20_000, Infinity, null)),
      () => (queue.isLagging = !queue.isLagging),
      () => (tab.isVisible = !tab.isVisible) && tab.wake(),
    )();
    await watch(pick(3, 20, 90));
  }
  queue.perSecond = pick(500, 30_000);
  await watch(100);
  check(page.ticket.state === 'ACTIVE', 'the turn was not claimed');
}

async function liveAll(code) {
  for (let seed = 1; seed <= 40; ++seed) await live(seed, code);
}

test('the position never rises and is never better than the truth, and no turn is lost', () => liveAll(layer));

test('far back, a page holds no stream and rarely reads its entry, yet keeps up with the queue', async () => {
  const { world, queue, tab } = setUp(1);
  queue.leave(0.3);
  const page = openPage(tab);
  for (let minute = 0; minute < 19; ++minute) {
    await world.pass(60_000);
    const truth = world.node.ticket;
    assert.ok(page.ticket.position - truth.position <= 15 * queue.perSecond);
    assert.ok(Math.abs(page.ticket.estimatedWaitSeconds.likely - truth.estimatedWaitSeconds.likely) <= 15);
  }
  assert.deepEqual([queue.reads, world.requests.length, page.losses], [4, 0, 0]);
});

test('a hidden page reads its entry only when it is looked at', async () => {
  const { world, queue, tab } = setUp(1);
  tab.isVisible = false;
  openPage(tab);
  await world.pass(1_000_000);
  assert.equal(queue.reads, 1);
  tab.isVisible = true;
  tab.wake();
  await world.pass(1_000);
  assert.equal(queue.reads, 2);
});

test('a pause, a sell-out and a message show within 10 s, and cost no read', async () => {
  const { world, queue, tab } = setUp(1);
  const page = openPage(tab);
  for (const change of [{ phase: 'PAUSED' }, { message: 'Soon' }, { phase: 'SOLD_OUT' }]) {
    await world.pass(30_100);
    Object.assign(queue, change).publish();
    await world.pass(10_000);
    assert.deepEqual({ ...page.ticket, ...change }, page.ticket);
  }
  assert.equal(queue.reads, 1);
});

test('at a steady rate, even a hidden page has its stream before its turn', async () => {
  for (let position = 20_000; position < 23_000; position += 400) {
    const { world, queue, tab } = setUp(1, { size: 30_000, position });
    queue.perSecond = 200;
    tab.isVisible = false;
    openPage(tab);
    while (!hasStream(world)) await world.pass(1_000);
    assert.equal(queue.admittedAt, null);
  }
});

test('a hidden page whose timers run once a minute keeps a stream until it is visible', async () => {
  const { world, tab } = setUp(1);
  tab.after = (ms, call) => world.after(tab.isVisible || !ms ? ms : ms + 60_000, call);
  tab.isVisible = false;
  openPage(tab);
  await world.pass(90_000);
  assert.ok(hasStream(world));
  tab.isVisible = true;
  tab.wake();
  await world.pass(1_000);
  assert.ok(!hasStream(world));
});

test('after a draw, pages read their entries in the order of their new positions', async () => {
  const order = setUp(1).queue.lots('seed');
  const delays = [];
  for (const least of [0, 10_000, 29_000]) {
    const { world, queue, tab } = setUp(1, { size: 30_000, position: order.slice(least).find((number) => number > 2_000) });
    Object.assign(queue, { awaitsDraw: true, phase: 'PAUSED' }).publish();
    const page = openPage(tab);
    await world.pass(59_900);
    assert.deepEqual([page.ticket.inDraw, page.ticket.position, hasStream(world)], [true, 30_000, false]);
    queue.draw('seed', order);
    while (page.ticket.inDraw) await world.pass(100);
    assert.equal(page.ticket.position, world.node.ticket.position);
    delays.push(world.time - 60_000);
  }
  assert.ok(delays[0] <= 200 && delays[1] > 800 && delays[2] > 2_500 && delays[2] <= 5_000, String(delays));
});

test('after a large draw, a lot bounds the position without a read, and the turn is not missed', async () => {
  const order = setUp(1).queue.lots('seed');
  for (const least of [2_500, 4_000, 8_000, 14_900, 16_000]) {
    const { world, queue, tab } = setUp(1, { size: 30_000, position: order.slice(least).find((number) => number > 2_000) });
    Object.assign(queue, { awaitsDraw: true, phase: 'PAUSED' }).publish();
    const page = openPage(tab);
    await world.pass(30_000);
    queue.draw('seed', order, true);
    await world.pass(20_000);
    assert.deepEqual([page.ticket.inDraw, page.ticket.isUpperBound, queue.reads], [false, true, 1]);
    assert.ok(page.ticket.position <= 2.1 * world.node.ticket.position);
    Object.assign(queue, { phase: 'QUEUEING', perSecond: 100 });
    while (queue.admittedAt === null) {
      assert.ok(page.ticket.position >= world.node.ticket.position, `${least}: ${page.ticket.position} < ${world.node.ticket.position}`);
      await world.pass(500);
    }
    await world.pass(2_000);
    assert.equal(page.ticket.state, 'ACTIVE');
  }
});

test('a winner who read the new number during a large draw learns the position at once', async () => {
  const order = setUp(1).queue.lots('seed');
  for (const place of [500, 501, 502, 503]) {
    const { world, queue, tab } = setUp(1);
    Object.assign(queue, { awaitsDraw: true, phase: 'PAUSED', own: 30_000 + place }).publish();
    const page = openPage(tab);
    await world.pass(100);
    assert.equal(page.ticket.inDraw, true);
    queue.own = order[place - 1];
    queue.draw('seed', order, true);
    queue.cached = undefined;
    while (!queue.cached) await world.pass(50); // until the next poll
    await world.pass(500);
    assert.equal(page.ticket.position, place);
  }
});

test('the end of an outage causes no read and no stream', async () => {
  for (let seed = 1; seed <= 20; ++seed) {
    const { world, queue, tab } = setUp(seed);
    const page = openPage(tab);
    await world.pass(10_000);
    world.fault = seed % 2 ? 'not ready' : 'refused';
    await world.pass(40_000);
    assert.ok(!page.isConnected);
    while (world.connections.size) await world.pass(10);
    world.fault = null;
    await world.pass(10_000);
    assert.deepEqual([page.isConnected, queue.reads, hasStream(world)], [true, 1, false]);
  }
});

test('a page whose proxy blocks the progress uses a stream', async () => {
  const { world, queue, tab } = setUp(1);
  queue.cacheFor = null;
  const page = openPage(tab);
  await world.pass(600_000);
  assert.deepEqual([page.isConnected, page.losses, hasStream(world)], [true, 1, true]);
});

test('when nearly everybody leaves, the delay of the read follows the new length of the queue', async () => {
  const { world, queue, tab } = setUp(1, { size: 300_000, position: 290_000 });
  queue.delayMaxMs = 60_000;
  openPage(tab);
  await world.pass(10_000);
  queue.leave(0.998);
  await world.pass(8_000);
  assert.ok(hasStream(world));
});

test('a page gives up its stream when the node says that it is far back again', async () => {
  const { world, queue, tab } = setUp(1);
  queue.perSecond = 1_000;
  const page = openPage(tab);
  await world.pass(2_000);
  assert.ok(hasStream(world));
  queue.perSecond = 2;
  world.node.change(JSON.parse(await (await queue.fetch('queue')).text()));
  await world.pass(60_000);
  assert.deepEqual([hasStream(world), page.ticket.position - world.node.ticket.position < 30], [false, true]);
});

test('a node that lags does not make the position rise', () => {
  const positions = [];
  const subject = layer.ticketSubject(new World(1).newTab(), '', '', null, { onTicket: ({ position }) => positions.push(position) });
  for (const [version, position] of [[5, 100], [3, 120], [4, 110], [6, 90]]) subject.onEvent('position', { ticketNumber: 500, version, position });
  assert.deepEqual(positions, [100, 100, 100, 90]);
});

const plantedBugs = {
  "another lane's markers": ['lanes[this.terms.lane]', 'lanes[0]'],
  'people who leave behind the entry count': ['...ahead.map', '...markers.map'],
  'progress from before the last read counts': ['version >= this.entry.version', 'true'],
  'a stale cache is trusted': ['staleAfter = 5_000', 'staleAfter = 1e9'],
  'a hidden page polls once a minute': ['pollHiddenEvery = 15_000', 'pollHiddenEvery = 60_000'],
};

for (const [name, bug] of Object.entries(plantedBugs))
  test(`the seeds find a planted bug: ${name}`, async () => assert.rejects(liveAll(await layerWithBug('far_back.js', ...bug)), /seed \d+, at/));
