// The console's search for sections, and when it shows no money.
import assert from 'node:assert/strict';
import test from 'node:test';
import { hasFreeCourses, sectionSearch } from '../../src/api/web/console/frame/courses.js';

test('a section is found by code, name or description, and an exact code comes first', () => {
  const find = sectionSearch([{ id: 'CS1-10', name: '자료구조' }, { id: 'CS1-1', description: 'Prof. Müller' }]);
  assert.deepEqual(['cs1-1', 'ㅈㄹ', 'muller', 'none'].map((query) => find(query).map(({ id }) => id)), [['CS1-1', 'CS1-10'], ['CS1-10'], ['CS1-1'], []]);
});

test('one price anywhere brings the money back', () => {
  const free = { wording: 'courses', categories: [{ price: 0 }] };
  const others = [{ wording: undefined }, { categories: [{ price: 0 }, { price: 1 }] }, { ticketTypes: [{ prices: { all: 1 } }] }];
  assert.deepEqual([{}, ...others].map((change) => hasFreeCourses({ ...free, ...change })), [true, false, false, false]);
});
