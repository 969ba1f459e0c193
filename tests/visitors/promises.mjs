// What docs/reference/rules.md promises a visitor. Each function returns true if the promise is broken.
const reaction = 20_000; // from picking up the phone until the page has claimed

const ms = (seconds) => seconds * 1000;
const reachedLimit = (v, s) => !v.admittedAt && v.endedAt >= v.joinedAt + ms(s.waitingTtlSeconds);
const returnsInTime = (v, s) => v.looksSince + reaction <= v.turnAt + ms(Math.max(s.awayTtlSeconds, s.claimWindowSeconds));

export const promises = {
  'no timeout runs before the turn': (v, s) => v.endedAt && !v.turnAt && !reachedLimit(v, s),

  'the turn is kept, whether the page is open or not': (v, s) => returnsInTime(v, s) && !v.enteredAt && !reachedLimit(v, s),

  'whoever returns is next': (v) => v.passedAfterReturn,

  'whoever returns in time has a whole visit': (v, s) =>
    v.enteredAt && returnsInTime(v, s) && v.visitEnds < Math.max(v.looksSince, v.turnAt) + ms(s.activeTtlSeconds),

  'the reason is the true one': (v, s) => v.told.end && v.told.end !== (v.claimedAt ? 'VISIT_OVER' : v.admittedAt ? 'TURN_MISSED' : 'WAIT_LIMIT'),

  'the deadline was shown before it passed': ({ told, ...v }) => {
    if (v.enteredAt || !v.endedAt) return false;
    return !(v.endedAt >= (v.admittedAt ? v.admittedAt + ms(told.secondsToEnter) : told.waitLimit));
  },

  'the page learns how it ends': (v) => !v.isDone,
};
