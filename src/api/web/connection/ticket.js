// A queue entry as a subject to follow.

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
  return {
    stream: `${url}/stream?token=${encodeURIComponent(token)}`,
    events: ['position', 'admitted', 'expired', 'notice'],
    pollEvery: 250,
    staysAwake: true,
    ask: ({ waitMs, ...how }) => get(waitMs ? `${url}?waitMs=${waitMs}` : url, { ...how, token, etag: waitMs ? etag : null, expect: 'state' }),
    onAnswer(answer) {
      if (answer.status !== 200) return;
      etag = answer.etag;
      onTicket(answer.body);
    },
    onEvent: (name, data) => (name === 'notice' ? onNotice?.(data.message) : onTicket(data)),
  };
}
