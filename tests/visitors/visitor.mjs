// Somebody who does other things while waiting, and comes back some time after the turn.
import { isWaiting, showsWaitLimit } from '../../src/api/web/connection/deadlines.js';
import { request } from '../../src/api/web/connection/request.js';
import { embeddedElement, queueUrl, waitingPage } from './pages.mjs';
import { Phone } from './phone.mjs';

export class Visitor {
  /** What the screen has said while the person looked. */
  told = {};
  story = [];

  constructor(node, settings, random) {
    Object.assign(this, { node, settings, random, phone: new Phone(node, random) });
    this.page = random() < 0.7 ? waitingPage : embeddedElement;
  }

  get isLooking() {
    return this.doing === 'looking';
  }

  /** It is inside, or knows that it is out. */
  get isDone() {
    return Boolean(this.enteredAt || this.told.end);
  }

  async join(userId) {
    this.joined = (await request(this.phone.platform, 'POST', queueUrl, { body: { userId }, expect: 'token' })).body;
    this.joinedAt = this.node.now;
    this.number = this.joined.ticketNumber;
    this.do('looking', 20_000);
  }

  note(what) {
    this.story.push(`${Math.round((this.node.now - this.joinedAt) / 1000)} s ${what}`);
  }

  do(what, ms) {
    this.note(what);
    if (!this.isLooking && what === 'looking') this.looksSince = this.node.now;
    this.doing = what;
    const wasOpen = Boolean(this.close);
    if (what === 'closed' || this.random() < 0.1) this.closePage(); // otherwise a reload
    if (this.random() < 0.1) this.phone.loseConnections();
    if (what !== 'closed' && (wasOpen || what === 'looking')) {
      this.phone.become(what);
      this.close ??= this.page(this.phone.platform, this.joined, this);
    }
    this.look();
    this.cancelNext = ms && this.node.after(ms, () => this.doNext());
  }

  closePage() {
    this.close?.();
    this.close = this.screen = undefined;
  }

  doNext() {
    const others = ['hidden', 'hidden', 'locked', 'locked', 'closed', 'offline'];
    if (this.isLooking || this.random() < 0.3) this.do(others[Math.floor(this.random() * others.length)], 20_000 * 300 ** this.random());
    else this.do('looking', 20_000 * 10 ** this.random());
  }

  /** Its turn has come, or its entry has ended before that. */
  comeBack() {
    if (this.isReturning) return;
    this.isReturning = true;
    this.cancelNext?.();
    if (this.isLooking) return;
    const { claimWindowSeconds, awayTtlSeconds, activeTtlSeconds } = this.settings;
    const spans = [claimWindowSeconds, claimWindowSeconds + activeTtlSeconds, awayTtlSeconds, 2 * awayTtlSeconds + claimWindowSeconds];
    this.node.after(this.random() * 1000 * spans[Math.floor(this.random() * spans.length)], () => this.do('looking'));
  }

  show(entry) {
    this.screen = entry;
    this.look();
  }

  look() {
    const { screen, told, node } = this;
    if (!screen || !this.isLooking || this.isDone) return;
    if (isWaiting(screen)) {
      told.secondsToEnter = screen.keptAwaySeconds ?? screen.claimWindowSeconds;
      const waitLimit = Date.parse(this.joined.expiresAt);
      if (showsWaitLimit(screen, { now: node.now, waitLimit })) told.waitLimit = waitLimit;
    } else if (screen.state === 'EXPIRED') {
      told.end = screen.endReason ?? 'no reason';
    } else if (screen.admissionToken && !this.endedAt) {
      this.enteredAt = node.now;
      this.visitEnds = Date.parse(screen.expiresAt);
    } else if (screen.admissionToken) {
      told.end = 'VISIT_OVER'; // by the token's expiry
    }
    if (this.isDone) (this.note(this.enteredAt ? 'inside' : `told ${told.end}`), node.after(0, () => this.closePage()));
  }
}
