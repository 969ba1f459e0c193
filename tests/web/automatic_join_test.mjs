// When an event's page joins without a press.
import assert from 'node:assert/strict';
import test from 'node:test';
import { joinsAutomatically } from '../../src/api/web/buyer/queue/automatic_join.js';

const joins = (more) => Boolean(joinsAutomatically({ isFirstLook: true, hasJustOpened: true, activeUsers: 0, maxActiveUsers: 10, ...more }));

test('a visitor of the site behind the queue joins once it opens', () => {
  assert.equal(joins({}), false);
  assert.equal(joins({ comesToWait: true, isFirstLook: false }), true);
  assert.equal(joins({ comesToWait: true, hasJustOpened: false }), false);
});

test("a date's link begins a visit only at once, and while there is plenty of room", () => {
  assert.equal(joins({ comesToBook: true }), true);
  assert.equal(joins({ comesToBook: true, activeUsers: 5 }), false);
  assert.equal(joins({ comesToBook: true, isFirstLook: false }), false);
});

test('a student asks for their phase once', () => {
  assert.equal(joins({ needsOwnPhase: true, hasJustOpened: false }), true);
  assert.equal(joins({ needsOwnPhase: true, isFirstLook: false }), false);
});
