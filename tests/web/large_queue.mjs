// A large queue behind a cache, for the simulated browser of world.mjs. The queue is a plain list, so it knows each true position.
import { createHash } from 'node:crypto';
import { response } from './world.mjs';

export class LargeQueue {
  perSecond = 2;
  phase = 'QUEUEING';
  message = '';
  version = 1;
  awaitsDraw = false;
  /** How long the cache keeps the progress; null: it refuses to pass it on. */
  cacheFor = 1_000;
  /** A node that lags answers with the entry of a second ago. */
  isLagging = false;
  admittedAt = null;
  reads = 0;
  delayMaxMs = 5_000; // as with a claim window of 30 s, the shortest for people who are far back

  /** Only every `spacing`th queue number is in the page's lane. */
  constructor(world, { size, position, lane = 0, spacing = 1 }) {
    Object.assign(this, { world, lane });
    this.waiting = Array.from({ length: size }, (_, i) => (i + 1) * spacing);
    this.last = size * spacing;
    this.own = position * spacing;
    this.publish();
    world.after(1_000, this.step);
  }

  step = () => {
    this.earlier = this.world.node.ticket;
    if (this.phase === 'QUEUEING' && !this.awaitsDraw) this.waiting.splice(0, this.perSecond);
    this.publish();
    if (this.admittedAt === null) this.world.after(1_000, this.step);
  };

  leave(share) {
    this.waiting = this.waiting.filter((number) => number === this.own || this.world.random() >= share);
    this.publish();
  }

  /** The queue numbers in the order in which the manual says that they are drawn. */
  lots(seed) {
    const lots = this.waiting.map((number) => [createHash('sha256').update(`${seed}:${number}`).digest('hex'), number]);
    return lots.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, number]) => number);
  }

  /** A large draw also publishes the last number of some ranges of lots. */
  draw(seed, order, isLarge = false) {
    if (isLarge) {
      const lots = order.map((number) => createHash('sha256').update(`${seed}:${number}`).digest().readUInt32BE(0));
      const bound = (lot) => ({ lot, ticketNumber: this.last + lots.filter((one) => one <= lot).length });
      this.bounds = { lastEntrant: this.last, lots: [28, 29, 30, 31, 32].map((bits) => bound(2 ** bits - 1)) };
    }
    this.own = this.last + order.indexOf(this.own) + 1;
    this.waiting = order.map((_, i) => this.last + i + 1);
    Object.assign(this, { seed, awaitsDraw: false, last: this.waiting.at(-1) });
    this.publish();
  }

  ahead(number) {
    let [low, high] = [0, this.waiting.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.waiting[middle] < number) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  standing(ticketNumber) {
    const usersAhead = this.ahead(ticketNumber);
    const likely = Math.round(usersAhead / this.perSecond);
    return { ticketNumber, usersAhead, estimatedWaitSeconds: { min: likely, max: likely, ...(this.awaitsDraw ? { unknown: 'DRAW' } : { likely }) } };
  }

  get endOfFront() {
    return Math.ceil((this.waiting[Math.max(1_000, 20 * this.perSecond)] ?? Infinity) / 256) * 256;
  }

  get shared() {
    return { phase: this.phase, message: this.message, waitingUsers: this.waiting.length, version: this.version };
  }

  publish() {
    if (this.admittedAt !== null) return;
    ++this.version;
    const standing = this.standing(this.own);
    const position = this.awaitsDraw ? this.waiting.length : standing.usersAhead + 1;
    const waits = this.waiting[0] <= this.own;
    if (!waits) this.admittedAt = this.world.time;
    this.world.node.change({ ...this.shared, ...standing, inDraw: this.awaitsDraw, ...(waits ? { position, usersAhead: position - 1 } : { state: 'ADMITTED', position: 0 }) });
  }

  progress(asOf) {
    const numbers = [];
    for (let number = this.endOfFront; number < this.last; number = (Math.floor(number / 8_192) + 1) * 8_192) numbers.push(number);
    const markers = numbers.length ? [...numbers, this.last].map((number) => ({ ...this.standing(number), entrants: this.awaitsDraw ? this.waiting.length : undefined })) : [];
    const otherLane = [1, this.last].map((ticketNumber) => ({ ...this.standing(1), ticketNumber }));
    return { ...this.shared, seed: this.seed, ...this.bounds, lanes: this.lane ? [otherLane, markers] : [markers], asOf };
  }

  /** For a tab's `fetch`. */
  fetch = async (url, init) => {
    const { world } = this;
    if (world.fault) return world.fetch(url, init);
    const asOf = new Date(1e12 + world.time).toISOString();
    if (url.endsWith('/progress')) {
      if (init.headers['X-Queue-Token']) throw new Error('a shared cache must get no token');
      if (!(world.time < this.cached?.at + this.cacheFor)) this.cached = { at: world.time, answer: response(200, this.progress(asOf)) };
      return this.cacheFor === null ? response(403, 'Blocked') : this.cached.answer;
    }
    if (this.own <= this.endOfFront) return world.fetch(url, init);
    ++this.reads;
    return response(200, { ...((this.isLagging && this.earlier) || world.node.ticket), farBack: { lane: this.lane, refreshAfterMs: 300_000, delayMaxMs: this.delayMaxMs, asOf } });
  };
}
