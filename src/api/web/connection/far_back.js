// A queue entry that is far back in a large queue, kept current from the queue's public progress. The markers are upper bounds, so an old copy is safe.
import { digest } from './work.js';

/**
 * @typedef {import('./documents.js').QueueEntry} QueueEntry
 * @typedef {QueueEntry['estimatedWaitSeconds']} Estimate
 * @typedef {{lane: number, refreshAfterMs: number, delayMaxMs: number, asOf: string}} Terms
 * @typedef {{ticketNumber: number, usersAhead: number, estimatedWaitSeconds: Estimate, standby?: boolean, entrants?: number}} Marker
 * @typedef {Pick<QueueEntry, 'phase' | 'waitingUsers' | 'message' | 'opensAt' | 'version'> & {lanes: Marker[][], seed?: string, lastEntrant?: number, lots?: {lot: number, ticketNumber: number}[], asOf: string}} Progress
 */

// The node's `reaction_time` covers `pollHiddenEvery`, `staleAfter` and the requests.
const pollEvery = 6_000;
const pollHiddenEvery = 15_000;
const staleAfter = 5_000;
const refreshRetryAfter = 60_000;
const readsPerMs = 10; // by a whole lane, when everybody needs to read their entry

/** @type {(before: Marker, after: Marker, usersAhead: number) => Estimate} */
function estimateBetween({ usersAhead: least, estimatedWaitSeconds: low }, { usersAhead: most, estimatedWaitSeconds: high }, usersAhead) {
  if (low.likely === undefined || high.likely === undefined || most === least) return high;
  const between = (/** @type {number} */ a, /** @type {number} */ b) => Math.round(a + ((b - a) * (usersAhead - least)) / (most - least));
  return { min: between(low.min, high.min), max: between(low.max, high.max), likely: between(low.likely, high.likely) };
}

/** Lasts from one read of the entry to the next. It has no clock: `now` is that of the platform. */
export class FarBack {
  /** @param {QueueEntry} entry @param {Terms} terms @param {number} now */
  constructor(entry, terms, now) {
    /** @type {QueueEntry} */
    this.entry = entry;
    this.terms = terms;
    this.hasLot = entry.inDraw;
    /** @type {Marker[]} of the latest progress that is not older than the entry */
    this.markers = [];
    this.clockOffset = Date.parse(terms.asOf) - now;
    this.knownAt = now; // when `entry` was last known to be current
    this.triedAt = now; // to read the entry
    this.refreshAt = now + terms.refreshAfterMs;
    this.isRefreshOptional = false; // it only makes the position exact
    this.hasSkippedRefresh = false;
    this.endsAt = Infinity; // from then on, only the entry is read
  }

  /**
   * Spreads the reads of a crowd, in the order of the queue.
   * @param {number} position
   */
  delay(position) {
    return Math.min(position / readsPerMs, (this.terms.delayMaxMs * position) / Math.max(this.entry.waitingUsers, position));
  }

  /**
   * The time until the next request.
   * @param {number} now @param {boolean} isHidden
   */
  restFor(now, isHidden) {
    return Math.max(Math.min(isHidden ? pollHiddenEvery : pollEvery, this.refreshAt - now, this.endsAt - now), 0);
  }

  /**
   * Whether the next request reads the entry.
   * @param {number} now @param {boolean} isHidden
   */
  beginsRead(now, isHidden) {
    if (now >= this.refreshAt && isHidden && this.isRefreshOptional) {
      this.refreshAt = now + this.terms.refreshAfterMs;
      this.hasSkippedRefresh = true;
    }
    if (now < this.refreshAt && (isHidden || !this.hasSkippedRefresh)) return now >= this.endsAt;
    this.hasSkippedRefresh = false;
    this.triedAt = now;
    this.refreshAt = now + refreshRetryAfter;
    return true;
  }

  /**
   * After a poll, even a failed one: without current progress, the entry itself is read.
   * @param {number} now
   */
  checkAge(now) {
    if (now - Math.max(this.knownAt, this.triedAt) <= staleAfter + this.delay(this.entry.position)) return;
    this.refreshAt = now;
    this.isRefreshOptional = false;
  }

  /** @param {Progress} progress @param {number} now */
  advance(progress, now) {
    const { phase, waitingUsers, message, opensAt, version, lanes, asOf } = progress;
    if (version >= this.entry.version) {
      this.clockOffset = Math.max(this.clockOffset, Date.parse(asOf) - now); // a monotonic clock stands still during sleep
      this.knownAt = Math.max(this.knownAt, Date.parse(asOf) - this.clockOffset);
      this.isRefreshOptional = true;
      const markers = lanes[this.terms.lane] ?? [];
      const [least, most] = this.numbers(progress);
      const next = markers.findIndex((marker) => marker.ticketNumber >= most);
      if (next > 0 && least > markers[0].ticketNumber) this.moveUp(markers, next, least, most);
      else this.endsAt = Math.min(this.endsAt, now + this.delay(this.likelyPosition(progress, markers)));
      this.entry = { ...this.entry, phase, waitingUsers, message: message || undefined, opensAt, version };
    }
    this.checkAge(now);
  }

  /**
   * The lowest and highest number that the entry can have. After a large draw, its lot tells them without a request.
   * @param {Progress} progress
   */
  numbers({ seed, lots, lastEntrant = 0 }) {
    const own = this.entry.ticketNumber;
    if (!lots || !this.hasLot || own > lastEntrant) return [own, own];
    const lot = digest(`${seed}:${own}`)[0] >>> 0;
    const index = lots.findIndex((bound) => bound.lot >= lot);
    return [(lots[index - 1]?.ticketNumber ?? 0) + 1, lots[index].ticketNumber];
  }

  /**
   * Of an entry that is no longer behind the first marker. A draw gives new numbers, in the order of the lots.
   * @param {Progress} progress @param {Marker[]} markers
   */
  likelyPosition({ seed, phase, waitingUsers, lastEntrant = Infinity }, markers) {
    const { inDraw, position, ticketNumber, estimatedWaitSeconds } = this.entry;
    const laneSize = markers[markers.length - 1]?.usersAhead ?? waitingUsers;
    if (seed && inDraw && ticketNumber <= lastEntrant) return 1 + ((digest(`${seed}:${ticketNumber}`)[0] >>> 0) / 2 ** 32) * laneSize;
    const isBehindDraw = seed && !inDraw && estimatedWaitSeconds.unknown === 'DRAW';
    if (isBehindDraw || phase === 'CLOSED' || waitingUsers === 0) return position; // a whole crowd has the same news
    return Math.min(position, markers[0]?.usersAhead ?? waitingUsers);
  }

  /**
   * Takes the least of several upper bounds.
   * @param {Marker[]} markers @param {number} next the first that cannot be ahead
   * @param {number} least @param {number} most the entry's number is between these
   */
  moveUp(markers, next, least, most) {
    const { usersAhead: shown, inDraw } = this.entry;
    const [before, after] = markers.slice(next - 1);
    const earlier = new Map(this.markers.map((marker) => [marker.ticketNumber, marker.usersAhead]));
    const ahead = markers.filter((marker) => marker.ticketNumber < least);
    const gone = Math.max(0, ...ahead.map((marker) => (earlier.get(marker.ticketNumber) ?? 0) - marker.usersAhead));
    const bound = Math.min(shown - gone, before.usersAhead + most - before.ticketNumber, after.usersAhead);
    const position = after.entrants ?? bound + 1;
    this.markers = after.estimatedWaitSeconds.unknown === 'DRAW' ? [] : markers; // those do not say who has left ahead
    this.entry = {
      ...this.entry,
      state: after.standby ? 'STANDBY' : 'WAITING',
      position,
      usersAhead: position - 1,
      estimatedWaitSeconds: estimateBetween(before, after, bound),
      ...(least < most && { isUpperBound: true }),
      ...((inDraw || after.entrants) && { inDraw: Boolean(after.entrants) }),
    };
  }
}
