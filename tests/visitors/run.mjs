// Usage: node run.mjs VIRTUAL-NODE [FIRST..LAST]
import assert from 'node:assert/strict';
import { seeded } from '../web/world.mjs';
import { Node, startProgram } from './node.mjs';
import { promises } from './promises.mjs';
import { Visitor } from './visitor.mjs';

const currentLevel = 9;
const documentedDefaults = { awayTtlSeconds: 1800, claimWindowSeconds: 120, activeTtlSeconds: 600, waitingTtlSeconds: 86_400 };
const program = startProgram(process.argv[2]);

function chooseSale(random) {
  const oneOf = (...all) => all[Math.floor(random() * all.length)];
  const isLarge = random() < 0.05;
  const usersPerMinute = isLarge ? 120 : oneOf(1, 2, 6);
  const admission = {
    usersPerMinute,
    batchMs: 1000,
    maxActiveUsers: usersPerMinute * 12 + 10,
    awayTtlSeconds: oneOf(20, 300, 1800),
    claimWindowSeconds: oneOf(30, 120, 600),
    activeTtlSeconds: oneOf(90, 600),
    waitingTtlSeconds: oneOf(1800, 86_400, 86_400, 86_400),
    maxVisitSeconds: oneOf(0, 1800),
  };
  const stock = { currency: 'EUR', categories: [{ id: 'all', price: 100 }], areas: [{ id: 'floor', category: 'all', capacity: 100_000 }] };
  const event = { id: 'show', name: 'Show', startsAt: '2031-05-01T20:00', timeZone: 'UTC', identity: 'trusted', admission, ...oneOf(stock, stock, { gate: 'renewed' }, { gate: 'fixed' }) };
  if (random() < 0.3) { // the shortest file, in which the crowd never claims
    const { admission: _, gate, ...shortest } = event;
    return { event: { ...shortest, ...stock }, settings: documentedDefaults, ahead: oneOf(1_200, 2_500), behind: oneOf(2, 3_000) };
  }
  return { event, settings: admission, ahead: usersPerMinute * (isLarge ? 25 : oneOf(3, 8, 8, 15, 15, 40, 40, 150)), behind: isLarge ? 5_000 : 2 };
}

/** Returns the broken promises. */
async function play(seed, level) {
  const random = seeded(seed);
  const { event, settings, ahead, behind } = chooseSale(random);
  const hasRaffle = seed % 8 === 4;
  const opensInMs = Math.round(60_000 * 20 ** random());
  const node = new Node(program, level, { ...event, ...(hasRaffle && { raffle: true, preQueueSeconds: 1800, sale: { opensAt: 'OPENING' } }) }, opensInMs);
  const visitors = [];
  node.onRecord = (what, number, drawn) => {
    for (const v of visitors) {
      if (what === 'drawn' && number === v.number) (v.note(what), (v.number = Number(drawn)));
      const isTurn = what === 'admitted' && number >= v.number && !v.endedAt && !v.turnAt;
      if (isTurn) (v.note('turn'), (v.turnAt = node.now));
      if (what === 'overtaken' && number === v.number) v.passedAfterReturn = true;
      if (number === v.number) (v.note(what), (v[`${what}At`] = node.now));
      if (isTurn || v.endedAt) v.comeBack();
    }
  };
  const isPaused = seed % 8 === 0; // the visitors are the first to be called when it resumes
  if (isPaused) (node.call({ do: 'pause' }), node.after(opensInMs, () => node.call({ do: 'resume' })));
  if (hasRaffle) node.after(opensInMs, () => (node.call({ do: 'draw' }), node.call({ do: 'crowd', people: 2 })));
  node.call({ do: 'crowd', people: isPaused ? 0 : ahead });
  while (visitors.length < 3) {
    const visitor = new Visitor(node, settings, seeded(random() * 2 ** 31));
    visitor.join(`visitor${visitors.push(visitor)}`);
    await node.runUntil(() => visitor.number, 10_000);
    node.call({ do: 'crowd', people: visitors.length < 3 ? 1 : behind });
  }
  await node.runUntil(() => visitors.every((v) => v.isDone), 6 * 3_600_000);
  visitors.forEach((v) => v.closePage());
  return visitors.flatMap((v) =>
    Object.keys(promises)
      .filter((name) => promises[name](v, settings))
      .map((name) => ({ name, text: `seed ${seed}: ${name}\n  ${v.page.name}, ${JSON.stringify(settings)}\n  ${v.story.slice(-12).join(', ')}` })),
  );
}

/** At level 8, a turn that is missed is lost. */
async function findsKnownFault() {
  for (let seed = 1; seed <= 40; ++seed) if ((await play(seed, 8)).some(({ name }) => name.startsWith('the turn is kept'))) return;
  assert.fail('the checks miss the fault of feature level 8');
}

const [first, last] = (process.argv[3] ?? '1..40').split('..').map(Number);
let failures = 0;
for (let seed = first; seed <= (last ?? first); ++seed) for (const { text } of await play(seed, currentLevel)) (++failures, console.log(text));
if (!process.argv[3]) await findsKnownFault();
console.log(`seeds ${first}..${last ?? first}: ${failures} broken promises`);
program.stop();
process.exitCode = failures ? 1 : 0;
