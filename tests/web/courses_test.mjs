// The terms that a student has seen, and the submission of their saved selection.
import assert from 'node:assert/strict';
import test from 'node:test';
import { changesIn } from '../../src/api/web/buyer/courses/seen_terms.js';
import { holdWhatFits, isUsedUp, readyItems } from '../../src/api/web/buyer/courses/submission.js';
import { Choice } from '../../src/api/web/buyer/purchase/choice.js';

const slot = (weekday) => ({ weekday, from: 540, until: 600 });
const term = (changes = {}) => ({
  wording: 'courses',
  categories: [{ id: 'free', price: 0 }, { id: 'lab', price: 100 }],
  areas: [...'abcd'].flatMap((id, day) => (changes[id] === null ? [] : { id, category: 'free', credits: 3, slots: [slot(day)], ...changes[id] })),
});
const items = (ids) => [...ids].map((area) => ({ area, quantity: 1 }));
const idsOf = (list) => list.map(({ area }) => area).join('');
const kinds = (event, selection) => Object.fromEntries(changesIn(event, selection).map((change) => [change.area, change.kinds.join()]));

function saved(ids, event = term()) {
  const choice = new Choice(event);
  for (const item of items(ids)) choice.add(item);
  return choice.stored();
}

test('each change is named, and stays until it is confirmed or dismissed', () => {
  const event = term({ a: { slots: [], credits: 2 }, b: { category: 'lab' }, c: { cancelled: true }, d: null });
  const choice = new Choice(event, saved('abcd'));
  assert.deepEqual(kinds(event, choice.stored()), { a: 'times,credits', b: 'price', c: 'cancelled', d: 'removed' });
  assert.deepEqual(readyItems(event, choice, []), []);
  choice.confirm('a');
  choice.drop((item) => item.area === 'b');
  choice.dismiss('d');
  assert.deepEqual(kinds(event, choice), { c: 'cancelled' });
  assert.equal(idsOf(readyItems(event, choice, [])), 'a');
});

test('a name, a capacity and the order of times are no terms', () => {
  const selection = saved('a', term({ a: { slots: [slot(0), slot(5)] } }));
  assert.deepEqual(kinds(term({ a: { slots: [slot(5), slot(0)], name: 'New', capacity: 1 } }), selection), {});
});

test('a section that is booked, or was saved without its terms, is not submitted', () => {
  assert.equal(idsOf(readyItems(term(), { ...saved('ab'), items: items('abc') }, items('a'))), 'b');
});

test("only the student's own later booking uses a selection up, even if it is cancelled", () => {
  const order = { createdAt: new Date(2_000).toISOString(), state: 'CANCELLED' };
  assert.ok(isUsedUp({ at: 1_000 }, [order]));
  assert.ok(!isUsedUp({ at: 2_000 }, [order]));
  assert.ok(!isUsedUp({ at: 1_000 }, [{ ...order, state: 'FAILED' }, { ...order, method: 'box_office' }]));
});

/** The node names the section only in SEAT_NOT_AVAILABLE. */
async function submit(event, codes, full = []) {
  async function hold(chosen) {
    const item = chosen.find(({ area }) => codes[area]);
    if (!item) return idsOf(chosen);
    const code = codes[item.area];
    throw Object.assign(new Error(code), { code, body: { code, item: code === 'SEAT_NOT_AVAILABLE' ? item : undefined } });
  }
  const outcome = await holdWhatFits(event, { groups: [], booked: [] }, items('abcd'), { hold, fullAreas: async () => full });
  return [outcome.hold, ...outcome.missed.map(({ area, refusal }) => `${area} ${refusal.code}`)];
}

test('earlier sections win, and a full one leaves its credits to the next', async () => {
  assert.deepEqual(await submit({ ...term(), creditsPerUser: 6 }, { a: 'SEAT_NOT_AVAILABLE' }), ['bc', 'a SEAT_NOT_AVAILABLE', 'd CREDITS_EXCEEDED']);
});

test('a refusal that names no section is traced to it', async () => {
  const code = 'RESERVED_FOR_WAITING_LIST';
  assert.deepEqual(await submit(term(), { a: code, b: code }, ['a']), ['cd', 'a SEAT_NOT_AVAILABLE', `b ${code}`]);
});

test('the submission ends if nothing fits, or no section is to blame', async () => {
  assert.equal((await submit(term(), Object.fromEntries([...'abcd'].map((id) => [id, 'SEAT_NOT_AVAILABLE']))))[0], undefined);
  await assert.rejects(submit(term(), { a: 'NOT_ADMITTED' }), { code: 'NOT_ADMITTED' });
  await assert.rejects(submit(term(), { a: 'SALE_STOPPED', b: 'SALE_STOPPED' }), { code: 'SALE_STOPPED' });
});
