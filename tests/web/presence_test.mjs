// How a waiting page shows the node that it is there.
import assert from 'node:assert/strict';
import test from 'node:test';
import { openPage } from './waiting_page.mjs';
import { problem, response, World } from './world.mjs';

async function requestsOfAMinute(entry, answerPoll) {
  const world = new World(1);
  const tab = world.newTab();
  world.node.change(entry);
  openPage(tab);
  if (answerPoll) tab.fetch = (url) => (world.requests.push({ url }), answerPoll(world));
  await world.pass(60_000);
  const streams = world.requests.filter(({ url }) => url.includes('/stream'));
  return { streams: streams.map(({ url }) => url.includes('background=true')), polls: world.requests.length - streams.length };
}

test('with awayAfterSeconds, a page polls beside a stream that is no sign of life', async () => {
  assert.deepEqual(await requestsOfAMinute({ keptAwaySeconds: 1800, pollAfterMs: 7_000 }), { streams: [true], polls: 9 });
});

test('if those polls are refused, the stream counts again', async () => {
  const refuse = async () => problem(429, 'RATE_LIMITED', { 'Retry-After': '30' });
  assert.deepEqual(await requestsOfAMinute({ keptAwaySeconds: 1800, pollAfterMs: 1_000 }, refuse), { streams: [true, false], polls: 2 });
});

test('slow polls do not overlap', async () => {
  const answerLate = (world) => new Promise((resolve) => world.after(4_000, () => resolve(response(200, world.node.ticket))));
  assert.deepEqual(await requestsOfAMinute({ keptAwaySeconds: 1800, pollAfterMs: 1_000 }, answerLate), { streams: [true], polls: 13 });
});

test('without awayAfterSeconds, the stream is enough', async () => {
  assert.deepEqual(await requestsOfAMinute({ pollAfterMs: 7_000 }), { streams: [false], polls: 1 });
});
