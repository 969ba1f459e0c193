// A queue entry as a subject to follow.
import { FarBack } from './far_back.js';

const queueFront = 1_000; // as `queue_front` of the node
const estimateFreshFor = 20_000; // an ETag does not cover the wait
const timerDelayMax = 10_000; // a page whose timers are later than this needs a stream
const blockedFor = 300_000; // so does one whose proxy passes on its entry, but not the progress

/**
 * The wait that a page shows; 0: less than a minute. `wait_estimate::shown_minutes` rounds alike.
 * @param {{likely: number}} estimate
 */
export function shownMinutes({ likely }) {
  const step = likely < 20 * 60 ? 1 : likely < 120 * 60 ? 5 : 15;
  return likely < 60 ? 0 : Math.floor((likely + 20 * step) / (60 * step)) * step;
}

/**
 * @param {import('./platform.js').Platform} platform
 * @param {string} url of the event's queue
 * @param {string} token
 * @param {(url: string, options: import('./request.js').Options) => Promise<import('./request.js').Answer>} get
 * @param {{onTicket: (ticket: any) => void, onNotice?: (message: string) => void, joined?: any, isUnattended?: () => boolean}} page
 *   `joined`: the answer to a join that was just made. `isUnattended`: nobody looks at the page, so its requests renew no visit
 * @returns {import('./follower.js').Subject<import('./request.js').Answer>}
 */
export function ticketSubject(platform, url, token, get, { onTicket, onNotice, joined, isUnattended = () => false }) {
  /** @type {string | null} */
  let etag = null; // of the last answer; the follower asks without a wait before its first long poll
  let unchangedFor = 0; // the long polls since that answer
  let mayWaitMs = 0;
  let shown = joined;
  let far = joined?.farBack ? new FarBack(joined, joined.farBack, platform.now()) : null;
  let isThrottled = false;
  let hasSeenProgress = false;
  let blockedUntil = -Infinity;

  /**
   * A node can be a little behind the one that answered before.
   * @param {any} ticket
   */
  function withoutSetback(ticket) {
    const wouldRise = ticket.ticketNumber === shown?.ticketNumber && shown?.position > 0 && ticket.position > shown.position;
    return wouldRise && ticket.version < shown.version ? { ...ticket, position: shown.position, usersAhead: shown.usersAhead, version: shown.version } : ticket;
  }

  /** @param {any} ticket */
  function show(ticket) {
    shown = ticket;
    mayWaitMs = ticket.state === 'WAITING' && ticket.position > queueFront ? (ticket.pollAfterMs ?? 0) : 0;
    onTicket(ticket);
  }

  /** @param {any} told by the node */
  function take(told) {
    const ticket = withoutSetback(told);
    far = ticket.farBack && !isThrottled && platform.now() >= blockedUntil ? new FarBack(ticket, ticket.farBack, platform.now()) : null;
    show(ticket);
  }

  /** @param {number} [waitMs] */
  function entryUrl(waitMs) {
    const query = [waitMs && `waitMs=${waitMs}`, isUnattended() && 'background=true'].filter(Boolean).join('&');
    return query ? `${url}?${query}` : url;
  }

  /** @param {FarBack} entry @param {import('./request.js').Options} how */
  function pollProgress(entry, how) {
    return get(url.replace(/queue$/, 'progress'), { ...how, expect: 'lanes' }).catch(async (error) => {
      if (how.signal?.aborted) throw error;
      entry.checkAge(platform.now());
      if (!error.permanent && !entry.beginsRead(platform.now(), platform.isHidden())) throw error;
      const answer = await get(entryUrl(), { ...how, token, expect: 'state' });
      if (!hasSeenProgress) blockedUntil = platform.now() + blockedFor;
      return answer;
    });
  }

  return {
    stream: `${url}/stream?token=${encodeURIComponent(token)}`,
    events: ['position', 'admitted', 'expired', 'notice'],
    pollEvery: 250,
    mayWaitMs: () => mayWaitMs,
    staysAwake: true,
    isBackground: isUnattended,
    restFor: () => far?.restFor(platform.now(), platform.isHidden()),
    onRested: (lateMs) => (isThrottled = lateMs > timerDelayMax),
    ask({ waitMs, ...how }) {
      isThrottled &&= platform.isHidden();
      if (far && !isThrottled && !far.beginsRead(platform.now(), platform.isHidden())) return pollProgress(far, how);
      const waits = waitMs > 0 && unchangedFor < estimateFreshFor;
      unchangedFor += waitMs;
      return get(entryUrl(waits ? waitMs : 0), { ...how, token, etag: waits ? etag : null, expect: 'state' });
    },
    onAnswer({ status, body, ...answer }) {
      if (status !== 200) return;
      if (far && body.lanes) {
        hasSeenProgress = true;
        far.advance(body, platform.now());
        return show(far.entry);
      }
      etag = answer.etag;
      unchangedFor = 0;
      take(body);
    },
    onEvent: (name, data) => (name === 'notice' ? onNotice?.(data.message) : take(data)),
  };
}
