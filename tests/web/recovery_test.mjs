// The connection layer's rule, against seeded sequences of faults. SLUICE_WEB_SEEDS=FIRST..LAST runs other seeds.
import assert from 'node:assert/strict';
import test from 'node:test';
import { layer, layerWithBug, openPage } from './waiting_page.mjs';
import { foreignAnswers, seeded, World } from './world.mjs';

const [firstSeed, lastSeed] = (process.env.SLUICE_WEB_SEEDS ?? '1..300').split('..').map(Number);
const recoversWithin = 30_000;
const admitsLossWithin = 20_000;

/** A page opens, perhaps during an outage, and lives through five. Its turn comes during or after the last. */
async function live(seed, code) {
  const random = seeded(seed * 7919);
  const pick = (...choices) => choices[Math.floor(random() * choices.length)];
  const world = new World(seed, { sendsPings: random() < 0.7, latency: pick(5, 50, 150) });
  world.streamFault = pick(null, null, null, 'headers only', 'first event only', 'refused');
  const { node } = world;
  if (seed % 2) node.change({ position: 50_000, pollAfterMs: 25_000 });
  const tab = world.newTab();
  const move = () => node.change({ position: node.ticket.position - 1 });
  const check = (holds, what) => assert.ok(holds, `seed ${seed}, at ${world.time} ms: ${what}`);
  let page = random() < 0.7 && openPage(tab, code);

  for (let outage = 1; outage <= 5; ++outage) {
    await world.pass(random() * 15_000);
    world.fault = pick('refused', 'black hole', 'black hole', 'not ready', pick(...foreignAnswers), pick(...foreignAnswers));
    if (world.fault === 'black hole' || random() < 0.3) world.silenceAll();
    else world.breakAll(random() < 0.3);
    page ||= openPage(tab, code);
    const lasts = pick(0, 3_000, 25_000, 100_000) * (0.8 + random());
    const part = random();
    await world.pass(lasts * part);
    if (random() < 0.2) tab.wake();
    move();
    const isTurnInOutage = outage === 5 && random() < 0.5;
    if (isTurnInOutage) node.change({ state: 'ADMITTED' });
    await world.pass(lasts * (1 - part));
    if (lasts >= admitsLossWithin) check(!page.isConnected, 'the page says that it is connected during an outage');

    world.fault = null;
    if (random() < 0.2) tab.wake(); // mostly, the browser does not notice
    await world.pass(recoversWithin);
    check(!page.ended, `the updates ended with ${page.ended}`);
    check(page.ticket?.position === node.ticket.position, 'the page shows an old position');
    if (outage === 5 && !isTurnInOutage) {
      node.change({ state: 'ADMITTED' });
      await world.pass(recoversWithin);
    }
  }
  check(node.ticket.state === 'ACTIVE' && page.ticket.state === 'ACTIVE', 'the turn was not claimed');
  await world.pass(recoversWithin);
  check(page.isConnected, 'the page says that it is not connected');
  check(world.requests.length < world.time / 1_000, 'more than one request a second');
  page.close();
  await world.pass(0);
  check(world.connections.size === 0 && world.timers.length === 0, 'a closed page has left something running');
}

async function liveAll(code) {
  for (let seed = firstSeed; seed <= lastSeed; ++seed) await live(seed, code);
}

test('within 30 s after any outage, the page shows the true state and has claimed its turn', () => liveAll(layer));

test('after a node fails, people near the front return at once, and the others over their polling interval', async () => {
  async function delays(position) {
    const all = [];
    for (let seed = 1; seed <= 40; ++seed) {
      const world = new World(seed, { sendsPings: true, latency: 5 });
      world.node.change({ position, pollAfterMs: 20_000 });
      const page = openPage(world.newTab());
      await world.pass(1_000);
      const [brokeAt, asked] = [world.time, world.requests.length];
      world.breakAll();
      await world.pass(13_000);
      assert.equal(page.isConnected, world.requests.length > asked, 'old news must not count as current');
      await world.pass(10_000);
      assert.ok(page.isConnected);
      all.push(world.requests[asked].at - brokeAt);
    }
    return all.sort((a, b) => a - b);
  }
  assert.ok((await delays(1_000)).at(-1) <= 3_600);
  const back = await delays(1_001);
  assert.ok(back[10] < 8_000 && back[30] > 8_000);
});

const plantedBugs = {
  'no watchdog': ['follower.js', 'platform.after(silenceMax, () => lose(0))', '() => {}'],
  'no deadline for the first event': ['follower.js', 'platform.after(firstEventWithin, () => lose(0))', '() => {}'],
  'a long poll without a timeout': ['follower.js', '{ timeout: silenceMax }', '{ timeout: 1e9 }'],
  'a reconnect that waits too long': ['follower.js', 'reconnectWithinMax = 16_000', 'reconnectWithinMax = 25_000'],
  'a loss is not shown': ['follower.js', 'onSlow: () => setConnected(false)', 'onSlow() {}'],
  'no second request beside one on a dead connection': ['request.js', 'if (mayHedge && ', 'if (false && '],
  "a stranger's error is final": ['request.js', 'if (!isOwn) throw new Problem(0,', 'if (!isOwn) throw new Problem(status,'],
  "a stranger's Retry-After is obeyed": ['request.js', 'Math.min(retryAfterMs, 8_000)', 'retryAfterMs'],
};

for (const [name, bug] of Object.entries(plantedBugs))
  test(`the seeds find a planted bug: ${name}`, async () => assert.rejects(liveAll(await layerWithBug(...bug)), /seed \d+, at/));
