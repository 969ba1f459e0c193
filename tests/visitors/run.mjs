// Usage: node run.mjs VIRTUAL-NODE [FIRST..LAST]
import assert from 'node:assert/strict';
import { seeded } from '../web/world.mjs';
import { Node, startProgram } from './node.mjs';
import { promises } from './promises.mjs';
import { Visitor } from './visitor.mjs';

const currentLevel = 8;
const program = startProgram(process.argv[2]);

function chooseSale(random) {
  const oneOf = (...all) => all[Math.floor(random() * all.length)];
  const isLarge = random() < 0.05;
  const usersPerMinute = isLarge ? 120 : oneOf(1, 2, 6);
  const admission = {
    usersPerMinute,
    batchMs: 1000,
    maxActiveUsers: usersPerMinute * 12 + 10,
    awayAfterSeconds: oneOf(0, 30, 120),
    awayTtlSeconds: oneOf(20, 300, 1800),
    claimWindowSeconds: oneOf(30, 120, 600),
    activeTtlSeconds: oneOf(90, 600),
    waitingTtlSeconds: oneOf(1800, 86_400, 86_400, 86_400),
    maxVisitSeconds: oneOf(0, 1800),
  };
  const stock = { currency: 'EUR', categories: [{ id: 'all', price: 100 }], areas: [{ id: 'floor', category: 'all', capacity: 100_000 }] };
  const event = { id: 'show', name: 'Show', startsAt: '2031-05-01T20:00', timeZone: 'UTC', identity: 'trusted', admission, ...oneOf(stock, stock, { gate: 'renewed' }, { gate: 'fixed' }) };
  return { event, ahead: usersPerMinute * (isLarge ? 25 : oneOf(3, 8, 8, 15, 15, 40, 40, 150)), behind: isLarge ? 5_000 : 2 };
}

/** Returns the broken promises. */
async function play(seed, level, editPath) {
  const random = seeded(seed);
  const { event, ahead, behind } = chooseSale(random);
  const hasRaffle = seed % 8 === 4;
  const opensInMs = Math.round(60_000 * 20 ** random());
  const node = new Node(program, level, { ...event, fairShare: level >= 8, ...(hasRaffle && { raffle: true, preQueueSeconds: 1800, sale: { opensAt: 'OPENING' } }) }, opensInMs);
  if (editPath) node.editPath = editPath;
  const visitors = [];
  node.onRecord = (what, number, drawn) => {
    for (const v of visitors) {
      if (what === 'drawn' && number === v.number) (v.note(what), (v.number = Number(drawn)));
      const isTurn = what === 'admitted' && number >= v.number && !v.endedAt && !v.turnAt;
      if (isTurn) (v.note('turn'), (v.turnAt = node.now));
      if (number === v.number) (v.note(what), (v[`${what}At`] = node.now));
      if (isTurn || v.endedAt) v.comeBack();
    }
  };
  const isPaused = seed % 8 === 0; // the visitors are the first to be called when it resumes
  if (isPaused) (node.call({ do: 'pause' }), node.after(opensInMs, () => node.call({ do: 'resume' })));
  if (hasRaffle) node.after(opensInMs, () => (node.call({ do: 'draw' }), node.call({ do: 'crowd', people: 2 })));
  node.call({ do: 'crowd', people: isPaused ? 0 : ahead });
  while (visitors.length < 3) {
    const visitor = new Visitor(node, event.admission, seeded(random() * 2 ** 31));
    visitor.join(`visitor${visitors.push(visitor)}`);
    await node.runUntil(() => visitor.number, 10_000);
    node.call({ do: 'crowd', people: visitors.length < 3 ? 1 : behind });
  }
  await node.runUntil(() => visitors.every((v) => v.isDone), 6 * 3_600_000);
  visitors.forEach((v) => v.closePage());
  return visitors.flatMap((v) =>
    Object.keys(promises)
      .filter((name) => promises[name](v, event.admission))
      .map((name) => ({ name, text: `seed ${seed}: ${name}\n  ${v.page.name}, ${JSON.stringify(event.admission)}\n  ${v.story.slice(-12).join(', ')}` })),
  );
}

/** Level 7 has the timeouts of version 1.0, whose pages did not say that they claim in the background. */
async function findsKnownFaults() {
  const unseen = new Set(Object.keys(promises).filter((name) => name !== 'the page learns how it ends'));
  const editPath = (path) => path.replace('admission?background=true', 'admission');
  for (let seed = 1; seed <= 200 && unseen.size; ++seed) for (const { name } of await play(seed, 7, editPath)) unseen.delete(name);
  assert.deepEqual([...unseen], [], 'these checks miss the faults of feature level 7');
}

const [first, last] = (process.argv[3] ?? '1..40').split('..').map(Number);
let failures = 0;
for (let seed = first; seed <= (last ?? first); ++seed) for (const { text } of await play(seed, currentLevel)) (++failures, console.log(text));
if (!process.argv[3]) await findsKnownFaults();
console.log(`seeds ${first}..${last ?? first}: ${failures} broken promises`);
program.stop();
process.exitCode = failures ? 1 : 0;
