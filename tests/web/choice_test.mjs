// The selection, the page's own check of the rules, and the search of the list of areas.
import assert from 'node:assert/strict';
import test from 'node:test';
import { currentTerms } from '../../src/api/web/buyer/courses/seen_terms.js';
import { holdWhatFits } from '../../src/api/web/buyer/courses/submission.js';
import { dependantsOf, unmetOf } from '../../src/api/web/buyer/purchase/requirements.js';
import { entriesOf, sizeName, typesFor } from '../../src/api/web/buyer/purchase/catalogue.js';
import { Choice } from '../../src/api/web/buyer/purchase/choice.js';
import { brokenRule, clashesAmong, creditCap, creditsOf, overlap } from '../../src/api/web/buyer/purchase/rules.js';
import { matcher, searchable } from '../../src/api/web/buyer/purchase/search.js';
import { sharesAt, usablePlaces } from '../../src/api/web/buyer/purchase/shares.js';
import { seeded } from './world.mjs';

const monday = (from, until) => [{ weekday: 0, from, until }];
const event = {
  limitPerUser: 4,
  creditsPerUser: 6,
  categories: [{ id: 'course', price: 0 }, { id: 'stalls', price: 5000 }, { id: 'shop', price: 900, limitPerUser: 2 }],
  ticketTypes: [{ id: 'member', prices: { stalls: 3000 }, eligible: ['members'] }, { id: 'adult', prices: { stalls: 5000 } }],
  groups: [{ id: 'clothes', name: 'Clothes' }, { id: 'hoodie', name: 'Hoodie', limitPerUser: 1 }, { id: 'maths', limitPerUser: 1 }],
  areas: [
    { id: 'maths-a', category: 'course', credits: 3, groups: ['maths'], slots: monday(540, 600) },
    { id: 'maths-b', category: 'course', credits: 3, groups: ['maths'], slots: monday(600, 660) },
    { id: 'art', category: 'course', credits: 3, slots: monday(570, 600) },
    { id: 'law', category: 'course', credits: 4, eligible: ['seniors'] },
    { id: 'gone', category: 'course', credits: 6, slots: monday(0, 1440), cancelled: true },
    { id: 's', name: 'Hoodie (S)', category: 'shop', groups: ['clothes', 'hoodie'] },
    { id: 'm', name: 'Hoodie, M', category: 'shop', groups: ['clothes', 'hoodie'] },
    { id: 'cap', name: 'Cap', category: 'shop', groups: ['clothes'] },
  ],
};
const one = (area) => ({ area, quantity: 1 });
const seat = (id, ticketType) => ({ seat: id, category: 'stalls', ticketType });
const wire = (value) => JSON.parse(JSON.stringify(value));

function verdict(booked, chosen, wanted, groups) {
  const broken = brokenRule(event, { groups, booked: booked.map(one), chosen: chosen.map(one) }, one(wanted));
  return broken && [broken.rule.kind, broken.conflictsWith?.area].filter(Boolean).join(' ');
}

test('a broken rule names its kind and the conflicting item, booked or chosen', () => {
  assert.equal(verdict(['maths-a'], [], 'maths-b'), 'group maths-a');
  assert.equal(verdict([], ['maths-a'], 'art'), 'slot maths-a');
  assert.equal(verdict(['maths-b'], [], 'art'), null, 'one ends when the other begins');
  assert.equal(verdict(['art'], [], 'law'), 'credits');
  assert.equal(verdict(['cap'], ['cap'], 's'), 'category cap');
  assert.equal(verdict(['cap', 's'], ['art', 'maths-b'], 'art'), 'credits');
  assert.equal(verdict(['gone'], [], 'art'), null, 'a cancelled area counts for nothing');
});

test('eligibility is left to the node until the buyer groups are known', () => {
  assert.deepEqual([undefined, [], ['seniors']].map((groups) => verdict([], [], 'law', groups)), [null, 'area', null]);
  assert.deepEqual([[], ['members']].map((groups) => typesFor(event, ['stalls'], groups)[0].id), ['adult', 'member']);
});

test("the event's limit counts earlier bookings, but leaves a party's further order to the node", () => {
  const kind = (booked, chosen) => brokenRule(event, { booked: Array(booked).fill(seat('x')), chosen: Array(chosen).fill(seat('y')) }, seat('z'))?.rule.kind;
  assert.deepEqual([kind(2, 1), kind(2, 2), kind(4, 3), kind(4, 4)], [undefined, 'event', undefined, 'event']);
});

test('slots with dates overlap only on a day that both have', () => {
  const [slot] = monday(540, 600);
  const clashes = (a, b) => overlap({ ...slot, ...a }, { ...slot, ...b }) && overlap({ ...slot, ...b }, { ...slot, ...a });
  assert.ok(clashes({ lastDate: '2030-03-04' }, { firstDate: '2030-03-04' }));
  assert.ok(clashes({ lastDate: '2030-03-04' }, { date: '2030-02-25' }));
  assert.ok(!clashes({ lastDate: '2030-03-10' }, { firstDate: '2030-03-05' }), 'the common days have no Monday');
  assert.ok(!clashes({ firstDate: '2030-03-05' }, { date: '2030-03-04' }));
  const night = { weekday: 6, from: 1380, until: 1440 + 570 };
  assert.ok(clashes({ ...night, lastDate: '2030-03-03' }, { firstDate: '2030-03-04' }));
  assert.ok(!clashes({ ...night, lastDate: '2030-03-02' }, { firstDate: '2030-03-04' }));
});

test('fractions of credits add up exactly, against the highest cap of the groups', () => {
  const term = { creditsPerUser: 18, areas: [{ id: 'a', credits: 0.1 }], buyerGroups: [{ id: 'low', creditsPerUser: 15 }, { id: 'high', creditsPerUser: 19.5 }, { id: 'other' }] };
  assert.equal(creditsOf(term, [{ area: 'a', quantity: 3 }]), 0.3);
  assert.deepEqual([['other'], ['other', 'low'], ['low', 'high'], undefined].map((groups) => creditCap(term, groups)), [18, 15, 19.5, 0]);
});

test('slots overlap if they share a minute', () => {
  const random = seeded(1);
  const below = (n) => Math.floor(random() * n);
  function slot() {
    const [day, from] = [random() < 0.5 ? 6 + below(2) : below(15), 60 * below(24)];
    const date = random() < 0.5 ? `2024-01-${String(day + 1).padStart(2, '0')}` : undefined;
    return { day, weekday: day % 7, from, until: from + 60 * (1 + below(24)), date };
  }
  const hours = (one, period) => Array.from({ length: (one.until - one.from) / 60 }, (_, i) => (one.day * 24 + one.from / 60 + i) % period);
  for (let i = 0; i < 5_000; ++i) {
    const [a, b] = [slot(), slot()];
    const period = a.date && b.date ? Infinity : 7 * 24;
    assert.equal(overlap(a, b), hours(a, period).some((hour) => hours(b, period).includes(hour)), JSON.stringify([a, b]));
  }
});

test('sizes are one entry, but the sections of a course are not', () => {
  const entries = entriesOf(event);
  assert.deepEqual(entries.map(({ group, areas }) => group?.id ?? areas[0].id), ['maths-a', 'maths-b', 'art', 'law', 'hoodie', 'cap']);
  assert.deepEqual(entries[4].areas.map((area) => sizeName(area, entries[4].group)), ['S', 'M']);
  assert.equal(sizeName({ name: 'Hoodies for two' }, entries[4].group), 'Hoodies for two');
});

test('a hold has its shortest form', () => {
  const body = (items, best) => wire(new Choice(event, { items, best }).body());
  assert.equal(body([]), null);
  assert.deepEqual(body([seat('1'), seat('2')]), { seats: ['1', '2'] });
  assert.deepEqual(body([one('cap')]), { area: 'cap', quantity: 1 });
  assert.deepEqual(body([seat('1', 'adult'), one('cap')]), { items: [{ seat: '1', ticketType: 'adult' }, one('cap')] });
  assert.deepEqual(body([], { counts: { adult: 1, member: 0 }, wheelchair: 2 }), { best: { quantity: 1, wheelchair: 1, ticketTypes: { adult: 1 } } });
});

test('a stored selection follows the event and the buyer', () => {
  const choice = new Choice(event, { items: [seat('1', 'member'), one('gone'), one('unknown'), one('cap')] });
  choice.fitTypes([]);
  assert.deepEqual(wire(choice.body()), { items: [{ seat: '1', ticketType: 'adult' }, one('cap')] });
  assert.equal(choice.amount(), 5900);
  assert.deepEqual(new Choice(event, { seats: [{ id: '7' }], area: null, quantity: 0 }).body(), { seats: ['7'] });
});

test('the search finds names as people type them', () => {
  const names = ['자료구조 CS102', '자연과학의 이해', '한국 현대사', 'Café Culture', 'C++ Programming', '로봇 수학'];
  const found = (query) => names.flatMap((name, i) => (matcher(query)(searchable(name)) ? i : []));
  for (const query of ['자료', '잘', '자료 구조', 'ㅈㄹㄱㅈ', 'cs 102', 'ＣＳ１０２', '자료'.normalize('NFD')]) assert.deepEqual(found(query), [0], query);
  assert.deepEqual(['한국현대', '자연고', 'cafe', 'c++', 'ㄼㅅ', '물리'].map(found), [[2], [1], [3], [4], [5], []]);
  assert.equal(found(' ').length, names.length);
});

test('booked areas that clash are found in pairs, without cancelled ones', () => {
  const pairs = clashesAmong(event, [...['maths-a', 'maths-b', 'art', 'art', 'gone'].map(one), seat('A-1-1')]);
  assert.deepEqual(pairs.map((pair) => pair.map((area) => area.id)), [['maths-a', 'art']]);
});

test('a buyer can take the unreserved places and those of their groups', () => {
  const shares = [{ for: ['majors', 'minors'], untaken: 3, until: '2030-08-20T00:00:00Z' }, { for: ['seniors'], untaken: 2 }];
  const usable = (available) => [[], ['minors'], ['majors', 'seniors'], undefined].map((groups) => usablePlaces(available, shares, groups));
  assert.deepEqual(usable(10), [5, 8, 10, 10]);
  assert.deepEqual(usable(4), [0, 3, 4, 4], 'too few for all shares: the members who come first get them');
  assert.deepEqual(sharesAt(shares, Date.parse(shares[0].until) - 1), shares);
  assert.deepEqual(sharesAt(shares, Date.parse(shares[0].until)), [shares[1]]);
});

test('the sections of a course are no product with sizes', () => {
  assert.ok(entriesOf({ ...event, wording: 'courses' }).every((entry) => !entry.group));
});

const linked = {
  limitPerUser: 3,
  categories: [{ id: 'course', price: 0 }],
  groups: [{ id: 'lecture', requires: ['labs'] }, { id: 'labs', requires: ['lecture'] }, { id: 'cars', extra: true, requires: ['admission'] }, { id: 'room', capacity: 9 }],
  areas: [
    { id: 'bio', category: 'course', groups: ['lecture'], slots: monday(540, 600) },
    { id: 'lab', category: 'course', groups: ['labs'] },
    { id: 'art', category: 'course', credits: 3, slots: monday(540, 600) },
    { id: 'parking', category: 'course', groups: ['cars'] },
    { id: 'floor', category: 'course', groups: ['room'] },
    { id: 'gallery', category: 'course', groups: ['room'] },
  ],
};

test('what requires a lost item goes with it, unless another item meets the requirement', () => {
  const [bio, lab, art, parking] = ['bio', 'lab', 'art', 'parking'].map(one);
  assert.deepEqual(unmetOf(linked, lab, [art, { ...bio, isOffered: true }]), ['lecture']);
  assert.deepEqual(dependantsOf(linked, [bio, parking], [lab]), [bio, parking]);
  assert.deepEqual(dependantsOf(linked, [bio, art, parking], [lab]), [bio]);
  assert.deepEqual(dependantsOf(linked, [bio], [art]), []);
});

test('an extra counts against no limit of the event, and a shared capacity makes no product', () => {
  const buyer = { groups: [], booked: [], chosen: [{ area: 'floor', quantity: 3 }] };
  assert.equal(brokenRule(linked, buyer, one('parking')), null);
  assert.equal(brokenRule(linked, buyer, one('gallery')).code, 'LIMIT_PER_USER');
  assert.equal(entriesOf(linked).length, linked.areas.length);
});

test('a lecture whose lab is full is left out, and makes room for what it clashed with', async () => {
  const hold = async (items) => (items.some((item) => item.area === 'lab') ? Promise.reject({ code: 'SEAT_NOT_AVAILABLE', body: { code: 'SEAT_NOT_AVAILABLE', item: { area: 'lab' } } }) : items);
  const result = await holdWhatFits(linked, { groups: [], booked: [] }, ['bio', 'lab', 'art'].map(one), { hold, fullAreas: async () => [] });
  assert.deepEqual(result.hold, [one('art')]);
  assert.deepEqual(result.missed.map((miss) => miss.refusal.code), ['REQUIREMENT_MISSING', 'SEAT_NOT_AVAILABLE']);
});

test('the digests of seen terms are those that the node computes', () => {
  assert.ok(currentTerms({ ...linked, wording: 'courses' }, [one('art')]).art.startsWith('o8tep6.ezvv42.'));
});
