// A queue entry as a subject to follow.

const queueFront = 1_000; // as `queue_front` of the node
const estimateFreshFor = 20_000; // an ETag does not cover the wait

/**
 * The wait that a page shows; 0: less than a minute. `wait_estimate::shown_minutes` rounds alike.
 * @param {{min: number, max: number, likely?: number}} estimate version 0.2 sends no `likely`
 */
export function shownMinutes({ min, max, likely = (min + max) / 2 }) {
  const step = likely < 20 * 60 ? 1 : likely < 120 * 60 ? 5 : 15;
  return likely < 60 ? 0 : Math.floor((likely + 20 * step) / (60 * step)) * step;
}

/**
 * @param {string} url of the event's queue
 * @param {string} token
 * @param {(url: string, options: import('./request.js').Options) => Promise<import('./request.js').Answer>} get
 * @param {{onTicket: (ticket: any) => void, onNotice?: (message: string) => void}} page
 * @returns {import('./follower.js').Subject<import('./request.js').Answer>}
 */
export function ticketSubject(url, token, get, { onTicket, onNotice }) {
  /** @type {string | null} */
  let etag = null; // of the last answer; the follower asks without a wait before its first long poll
  let unchangedFor = 0; // the long polls since that answer
  let mayWaitMs = 0;

  /** @param {any} ticket */
  function show(ticket) {
    mayWaitMs = ticket.state === 'WAITING' && ticket.position > queueFront ? (ticket.pollAfterMs ?? 0) : 0;
    onTicket(ticket);
  }

  return {
    stream: `${url}/stream?token=${encodeURIComponent(token)}`,
    events: ['position', 'admitted', 'expired', 'notice'],
    pollEvery: 250,
    mayWaitMs: () => mayWaitMs,
    staysAwake: true,
    ask({ waitMs, ...how }) {
      const waits = waitMs > 0 && unchangedFor < estimateFreshFor;
      unchangedFor += waitMs;
      return get(waits ? `${url}?waitMs=${waitMs}` : url, { ...how, token, etag: waits ? etag : null, expect: 'state' });
    },
    onAnswer(answer) {
      if (answer.status !== 200) return;
      etag = answer.etag;
      unchangedFor = 0;
      show(answer.body);
    },
    onEvent: (name, data) => (name === 'notice' ? onNotice?.(data.message) : show(data)),
  };
}
