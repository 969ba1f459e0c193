// What docs/reference/rules.md promises a visitor. Each function returns true if the promise is broken.
const reaction = 20_000; // from picking up the phone until the page has claimed
const noticed = 120_000; // beyond awayAfterSeconds, until the queue knows that somebody is away

const ms = (seconds) => seconds * 1000;
const reachedLimit = (v, s) => !v.admittedAt && v.endedAt >= v.joinedAt + ms(s.waitingTtlSeconds);
const returnsWithin = (v, seconds) => v.looksSince + reaction <= v.turnAt + ms(seconds);

export const promises = {
  'no timeout runs before the turn': (v, s) => v.endedAt && !v.turnAt && !reachedLimit(v, s),

  'the turn waits for the claim window': (v, s) => returnsWithin(v, s.claimWindowSeconds) && !v.enteredAt && !reachedLimit(v, s),

  'the turn of somebody who is away is kept, whether the page is open or not': (v, s) =>
    s.awayAfterSeconds > 0 &&
    v.looksSince > v.turnAt &&
    v.lookedUntil + ms(s.awayAfterSeconds) + noticed <= v.turnAt &&
    returnsWithin(v, s.awayTtlSeconds) &&
    !v.enteredAt &&
    !reachedLimit(v, s),

  'whoever returns within the claim window has a whole visit': (v, s) =>
    v.enteredAt && returnsWithin(v, s.claimWindowSeconds) && v.visitEnds < Math.max(v.looksSince, v.turnAt) + ms(s.activeTtlSeconds),

  'the reason is the true one': (v, s) =>
    v.told.end && v.told.end !== (v.claimedAt ? 'VISIT_OVER' : v.admittedAt ? 'TURN_MISSED' : reachedLimit(v, s) ? 'WAIT_LIMIT' : 'AWAY'),

  'the deadline was shown before it passed': ({ told, ...v }, s) => {
    if (v.enteredAt || !v.endedAt) return false;
    if (v.admittedAt) return !(v.endedAt >= v.admittedAt + ms(told.claimWindowSeconds));
    return reachedLimit(v, s) ? !(v.endedAt >= told.waitLimit) : !(v.endedAt >= v.turnAt + ms(told.keptAwaySeconds));
  },

  'the page learns how it ends': (v) => !v.isDone,
};
