// Keeps a page's picture of something on the node true. Within 30 s after the network works again the picture is current, and
// until then the page is told that it is not connected. Only Sluice's own final answer ends the updates.
//
//            ┌─> streaming ─── error, silence ──┐
//   asking ──┼─> polling ───── error, timeout ──┼─> asking        any state: on wake ─> asking
//            └─> resting (needs no stream) ─────┘
//
// Each state owns its timers and requests, and loses them when it is left, so a late answer changes nothing.
import { backoff, Problem } from './request.js';

const firstEventWithin = 5_000; // every stream begins with the present state; some proxies pass only its headers
const silenceMax = 13_000; // a node pings after 10 s
const reconnectWithin = 3_000;
const reconnectWithinMax = 16_000; // for a subject that may wait; see README.md
const pollWait = 10_000;
const pollFor = 60_000; // then a stream is tried again
const restFor = 4_000;

/**
 * @template T
 * @typedef {object} Subject
 * @property {string} stream the URL of its server-sent events
 * @property {string[]} events the names of those to hear
 * @property {(how: import('./request.js').Options & {waitMs: number}) => Promise<T>} ask reads the state once, with these options
 *   and no side effect. With `waitMs`, the node may hold the answer until the state changes
 * @property {number} pollEvery the least time between polls
 * @property {() => number} [mayWaitMs] how long the page can do without news at present
 * @property {() => number | undefined} [restFor] after news: the time until the next `ask`, if no stream is needed until then
 * @property {(lateMs: number) => void} [onRested] that time has passed, and the browser ran the timer so much later
 * @property {() => boolean} [isBackground] nobody looks at the page, so its stream renews no visit
 * @property {boolean} [staysAwake] the page must hear of changes while it is hidden
 * @property {(answer: T) => void} onAnswer
 * @property {(name: string, data: any, isFirst: boolean) => void} onEvent `isFirst`: of its connection
 * @property {(isConnected: boolean) => void} [onConnection] called on each change, before the state that it concerns
 * @property {(problem: Problem) => void} [onEnd]
 */

/**
 * @template T
 * @param {import('./platform.js').Platform} platform
 * @param {Subject<T>} subject
 * @returns {() => void} stops following
 */
export function follow(platform, subject) {
  let state = new AbortController();
  let isStopped = false;
  /** @type {boolean | undefined} */
  let isConnected;
  let failures = 0;
  let streamsFailedAt = -Infinity;
  const share = platform.shareStreams(() => asking());
  const allowSleep = subject.staysAwake ? platform.stayAwake() : null;
  const stopWaking = platform.onWake(() => {
    share.claim();
    asking();
  });

  function stop() {
    if (isStopped) return;
    isStopped = true;
    state.abort();
    stopWaking();
    allowSleep?.();
    share.close();
  }

  /** Leaves the present state. Returns the signal of the next. */
  function enter() {
    state.abort();
    state = new AbortController();
    return state.signal;
  }

  /**
   * @param {number} ms
   * @param {() => void} next
   */
  function waiting(ms, next) {
    enter().onabort = platform.after(ms, next);
  }

  /** @param {boolean} is */
  function setConnected(is) {
    if (is !== isConnected) subject.onConnection?.((isConnected = is));
  }

  /** @param {number} waitMs 0: answered at once, which tells whether there is a connection */
  async function asking(waitMs = 0) {
    const signal = enter();
    const began = platform.now();
    const how = waitMs ? { timeout: silenceMax } : { hedge: true, onSlow: () => setConnected(false) };
    let answer;
    try {
      answer = await subject.ask({ ...how, waitMs, signal, tries: 1 });
    } catch (error) {
      if (signal.aborted) return;
      const problem = error instanceof Problem ? error : new Problem(0);
      if (problem.permanent) return stop(), subject.onEnd?.(problem);
      waiting(backoff(platform, problem, ++failures, began), asking);
      if (!waitMs) setConnected(false);
      return;
    }
    if (signal.aborted) return;
    failures = 0;
    try {
      setConnected(true);
      subject.onAnswer(answer);
    } finally {
      if (!signal.aborted) listen(); // the page's code may stop the follower, or throw
    }
  }

  function listen() {
    const rest = subject.restFor?.();
    if (rest !== undefined) resting(rest);
    else if (!share.mayHold()) waiting(restFor, asking);
    else if (platform.now() - streamsFailedAt < pollFor) waiting(subject.pollEvery, () => asking(pollWait));
    else waiting(0, streaming); // the page's reaction to the answer, such as a claim, gets the connection that has just worked
  }

  /** @param {number} ms */
  function resting(ms) {
    const dueAt = platform.now() + ms;
    waiting(ms, () => (subject.onRested?.(platform.now() - dueAt), asking()));
  }

  function streaming() {
    const signal = enter();
    let isFirst = true;
    let heardAt = platform.now();
    let stopWatchdog = platform.after(firstEventWithin, () => lose(0));

    /** @param {number} ms */
    function lose(ms) {
      if (signal.aborted) return;
      if (isFirst) streamsFailedAt = platform.now();
      const freshFor = Math.max(heardAt + silenceMax - platform.now(), reconnectWithin + 500);
      if (ms <= freshFor) waiting(ms, asking);
      else waiting(freshFor, () => (waiting(ms - freshFor, asking), setConnected(false)));
    }

    /**
     * @param {string} name
     * @param {string} text
     */
    function hear(name, text) {
      if (signal.aborted) return;
      heardAt = platform.now();
      stopWatchdog();
      stopWatchdog = platform.after(silenceMax, () => lose(0));
      if (name !== 'ping') {
        const wasFirst = isFirst;
        isFirst = false;
        subject.onEvent(name, JSON.parse(text), wasFirst);
      }
      if (!signal.aborted && subject.restFor?.() !== undefined) listen();
      else if (!share.mayHold()) lose(0);
    }

    // A node's streams break at once, so their clients return over some seconds, the urgent ones first. A reload breaks the
    // stream, too, and the page that goes must not ask again.
    const spread = () => Math.min(Math.max(reconnectWithin, subject.mayWaitMs?.() ?? 0), reconnectWithinMax);
    const onError = () => lose(500 + (isFirst ? 0 : platform.random() * spread()));
    const url = `${subject.stream}${subject.stream.includes('?') ? '&' : '?'}ping=true${subject.isBackground?.() ? '&background=true' : ''}`;
    const close = platform.openStream(url, [...subject.events, 'ping'], hear, onError);
    signal.onabort = () => (stopWatchdog(), close());
  }

  asking();
  return stop;
}
