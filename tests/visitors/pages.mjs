// The two ways to wait, without their DOM. Each returns a function that closes the page, and tells `screen` what it shows.
import { Sluice } from '../../src/api/web/connection/client.js';
import { isClaimDue, isWaiting } from '../../src/api/web/connection/deadlines.js';
import { follow } from '../../src/api/web/connection/follower.js';
import { request } from '../../src/api/web/connection/request.js';
import { ticketSubject } from '../../src/api/web/connection/ticket.js';

export const queueUrl = 'https://tickets.test/api/v1/events/show/queue';

/** As buyer/queue/view_line.js. */
export function waitingPage(platform, { token, expiresAt }, screen) {
  const closing = new AbortController();
  const { signal } = closing;
  const isAttended = () => !platform.isHidden();
  const get = (url, options) => request(platform, 'GET', url, options);
  let seen = {};
  let isClaiming = false;
  let stopTicking;

  function show(entry) {
    screen.show((seen = entry));
    if (!isWaiting(entry)) claimIfDue();
  }

  async function claimIfDue() {
    if (isClaiming || !isClaimDue(seen, { isAttended: isAttended(), now: platform.now(), waitLimit: Date.parse(expiresAt) })) return;
    isClaiming = true;
    const options = { token, signal, expect: 'state', hedge: true };
    const answer = await request(platform, 'POST', `${queueUrl}/admission`, options).catch(() => get(queueUrl, { ...options, tries: 1 }).catch(() => null));
    if (answer && !signal.aborted && !(isWaiting(answer.body) && answer.body.version < seen.version)) screen.show((seen = answer.body));
    isClaiming = false;
  }

  const tick = () => (stopTicking = platform.after(5_000, () => (tick(), claimIfDue())));
  tick();
  const stops = [follow(platform, ticketSubject(platform, queueUrl, token, get, { onTicket: show, isUnattended: () => !isAttended() })), platform.onWake(claimIfDue)];
  return () => (closing.abort(), stopTicking(), stops.forEach((stop) => stop()));
}

/** As buyer/embed.js with `needs-user`. */
export function embeddedElement(platform, { token }, screen) {
  const closing = new AbortController();
  const sluice = new Sluice('https://tickets.test', { platform, retryForMs: Infinity });
  const options = { signal: closing.signal, needsUser: true, onProgress: (entry) => screen.show(entry) };
  sluice.waitForTurn('show', token, options).then(options.onProgress, (error) => {
    if (!closing.signal.aborted) screen.show(error.problem?.entry ?? { state: 'EXPIRED' });
  });
  return () => closing.abort();
}
