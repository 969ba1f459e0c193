// How a waiting page shows the node that it is there.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage } from './waiting_page.mjs';
import { World } from './world.mjs';

async function requestsOfAMinute(entry) {
  const world = new World(1);
  world.node.change(entry);
  openPage(world.newTab());
  await world.pass(60_000);
  const streams = world.requests.filter(({ url }) => url.includes('/stream'));
  return { streams: streams.map(({ url }) => url.includes('background=true')), polls: world.requests.length - streams.length };
}

test('with awayAfterSeconds, a page polls beside a stream that is no sign of life', async () => {
  assert.deepEqual(await requestsOfAMinute({ keptAwaySeconds: 1800, pollAfterMs: 7_000 }), { streams: [true], polls: 9 });
});

test('without it, the stream is enough', async () => {
  assert.deepEqual(await requestsOfAMinute({ pollAfterMs: 7_000 }), { streams: [false], polls: 1 });
});
