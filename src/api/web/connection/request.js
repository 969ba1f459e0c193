// Requests with timeouts and retries. Every request may be sent twice: it is a read, repeats alike by contract, or has a key.
/** @typedef {import('./platform.js').Platform} Platform */

const hedgeEvery = 2_500;
const challengesMax = 5;
/** These never pass, but an earlier request for the same order may have taken effect. */
const inconclusive = ['IDEMPOTENCY_KEY_REUSED', 'FORBIDDEN', 'TLS_REQUIRED'];

/**
 * @typedef {{status: number, body: any, etag: string | null, headers: Headers}} Answer
 *
 * @typedef {object} Options
 * @property {AbortSignal} [signal]
 * @property {string} [token]
 * @property {string} [key] the Idempotency-Key
 * @property {string | null} [etag]
 * @property {Record<string, string | null | undefined>} [headers]
 * @property {object} [body]
 * @property {RequestCredentials} [credentials]
 * @property {string} [expect] a member that Sluice's answer has, whatever its status. Without it, any JSON object will do
 * @property {number} [timeout]
 * @property {boolean} [anyStatus] a body with the member `expect` is the answer, even with an error status
 * @property {boolean} [hedge] sends the request again while no response begins, and takes the first. After a change of
 *   network, each of the browser's idle connections may be dead
 * @property {() => void} [onSlow] called with each such repeat
 * @property {number} [tries] by default, six answers from Sluice, and no limit while there is no connection
 * @property {number} [retryFor] instead of `tries`, for a caller without a retry button: repeats after all but permanent problems for so long
 * @property {(problem: Problem | null) => void} [onTrouble] null: Sluice has answered, and nothing is being retried
 * @property {(challenge: any) => Promise<string>} [solve]
 */

export class Problem extends Error {
  /**
   * @param {number} status 0: no answer of Sluice's own has arrived
   * @param {any} [body]
   */
  constructor(status, body = {}) {
    super(body.detail || body.title || 'The server cannot be reached');
    this.status = status;
    this.body = body;
    this.code = body.code ?? 'OFFLINE';
    this.cause = body.cause;
    this.detail = body.detail ?? '';
    this.seats = body.seats ?? [];
    this.challenge = body.challenge;
    this.retryAfterMs = body.retryAfterMs;
  }

  /** Nothing was decided: the same request may succeed later. */
  get passing() {
    return [0, 408, 429, 502, 503, 504].includes(this.status);
  }

  /** Sluice has refused the request for good. Only then may its idempotency key change. A proxy's answer has no `final`. */
  get final() {
    const isOpen = this.passing || this.status >= 500 || this.status === 401;
    return this.body.final ?? !(isOpen || [...inconclusive, 'IDEMPOTENCY_KEY_IN_USE', 'CHALLENGE_REQUIRED', 'CLIENT_BLOCKED'].includes(this.code));
  }

  /** A retry is useless: the refusal is final, or the credentials or the key are not accepted. */
  get permanent() {
    return this.final || this.status === 401 || inconclusive.includes(this.code);
  }
}

/** 128 random bits. A page without TLS has no randomUUID. */
export const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('');

/**
 * A hotspot, proxy or CDN can answer with any status. Its answers count as no connection.
 * @param {Response} response
 * @param {string} text
 * @param {Options} options
 * @returns {Answer}
 */
function interpret({ status, ok, headers }, text, { etag, expect, anyStatus }) {
  let body = null;
  try {
    body = JSON.parse(text);
  } catch {
    // Empty, cut off or not Sluice's.
  }
  const retryAfterMs = Number(headers.get('Retry-After')) * 1000 || undefined;
  if (String(body?.type).startsWith('urn:sluice:problem:')) throw new Problem(status, { ...body, retryAfterMs: retryAfterMs ?? body.retryAfterMs });
  const isEmpty = status === 304 ? Boolean(etag) : status === 204 && !expect;
  const isOwn = isEmpty || ((ok || anyStatus) && (expect ? body?.[expect] !== undefined : body instanceof Object));
  if (!isOwn) throw new Problem(0, { retryAfterMs: retryAfterMs && Math.min(retryAfterMs, 8_000) });
  return { status, body: body ?? {}, etag: headers.get('ETag'), headers };
}

/**
 * One request, which ends within its timeout.
 * @param {Platform} platform
 * @param {string} method
 * @param {string} url
 * @param {Options} options
 * @returns {Promise<Answer>} rejects with a Problem, or with an AbortError
 */
export function send(platform, method, url, options) {
  const { signal, token, body } = options;
  const fields = {
    Accept: 'application/json',
    'X-Queue-Token': token, // Authorization may belong to a site's basic authentication
    'Idempotency-Key': options.key,
    'If-None-Match': options.etag,
    'Content-Type': body && 'application/json',
    ...options.headers,
  };
  const headers = /** @type {Record<string, string>} */ (Object.fromEntries(Object.entries(fields).filter(([, value]) => value)));
  const mayHedge = options.hedge && !headers['X-Challenge']; // an answer to a challenge counts once
  return new Promise((resolve, reject) => {
    /** @type {AbortController[]} */
    const attempts = [];
    let stopHedging = () => {};
    const stopWaiting = platform.after(options.timeout ?? 12_000, () => fail(new Problem(0)));
    const onAbort = () => fail(new DOMException('The request was cancelled', 'AbortError'));

    function finish() {
      stopWaiting();
      stopHedging();
      signal?.removeEventListener('abort', onAbort);
      attempts.forEach((attempt) => attempt.abort());
    }

    /** @param {unknown} error */
    function fail(error) {
      finish();
      reject(error);
    }

    async function attempt() {
      const own = new AbortController();
      attempts.push(own);
      // Each copy of a write costs the leader work, just when it is slow.
      if (mayHedge && (method === 'GET' || attempts.length < 2)) stopHedging = platform.after(hedgeEvery, () => (attempt(), options.onSlow?.()));
      try {
        const response = await platform.fetch(url, {
          method,
          headers,
          signal: own.signal,
          cache: token || attempts.length > 1 ? 'no-store' : 'no-cache', // the browser's cache would make a copy wait for the first
          credentials: options.credentials ?? 'same-origin',
          body: body && JSON.stringify(body),
        });
        stopHedging();
        const answer = interpret(response, await response.text(), options);
        attempts.splice(attempts.indexOf(own), 1);
        finish();
        resolve(answer);
      } catch (error) {
        fail(error instanceof Problem ? error : new Problem(0));
      }
    }

    if (signal?.aborted) return onAbort();
    signal?.addEventListener('abort', onAbort);
    attempt();
  });
}

/**
 * How long to wait before the next try. The jitter spreads the clients that a node has lost all at once.
 * @param {Platform} platform
 * @param {Problem} problem
 * @param {number} failures in a row
 * @param {number} began when the failed try did; a timeout has been wait enough
 */
export function backoff(platform, problem, failures, began) {
  const spread = Math.min(500 * 2 ** failures, 6_000) * (0.75 + platform.random() / 2);
  return Math.max(Math.min(problem.retryAfterMs ?? 0, 60_000) + platform.random() * 250, spread - (platform.now() - began));
}

/**
 * @param {Platform} platform
 * @param {number} ms
 * @param {AbortSignal | undefined} signal ends the wait
 * @param {boolean} [wakes] whether it also ends when the page comes into view or the network changes
 * @returns {Promise<void>}
 */
export function pause(platform, ms, signal, wakes = false) {
  return new Promise((resolve) => {
    const stops = [platform.after(ms, end), ...(wakes ? [platform.onWake(end)] : [])];
    function end() {
      stops.forEach((stop) => stop());
      signal?.removeEventListener('abort', end);
      resolve();
    }
    signal?.addEventListener('abort', end);
    if (signal?.aborted) end();
  });
}

/**
 * Sends a request until Sluice has decided it, and no sooner than Retry-After says.
 * @param {Platform} platform
 * @param {string} method
 * @param {string} url
 * @param {Options} options
 * @returns {Promise<Answer>}
 */
export async function request(platform, method, url, options) {
  const { signal, onTrouble, solve, retryFor } = options;
  const deadline = platform.now() + (retryFor ?? Infinity);
  const tries = retryFor ? Infinity : (options.tries ?? 6);
  let headers = options.headers;
  for (let failures = 1, counted = 0, challenges = 0; ; ) {
    const began = platform.now();
    try {
      const answer = await send(platform, method, url, { ...options, headers });
      onTrouble?.(null);
      return answer;
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (problem.challenge && solve && ++challenges <= challengesMax) {
        onTrouble?.(problem);
        headers = { ...headers, 'X-Challenge': await solve(problem.challenge) };
        continue;
      }
      const isRunning = problem.code === 'IDEMPOTENCY_KEY_IN_USE';
      const mayRetry = retryFor ? !problem.permanent : (problem.passing || isRunning) && !(problem.retryAfterMs > 30_000); // the buyer is told of a long wait
      if (!isRunning) onTrouble?.(mayRetry ? problem : null);
      if (problem.status || options.tries) ++counted;
      const wait = backoff(platform, problem, failures++, began);
      if (!mayRetry || counted >= tries || platform.now() + wait > deadline) throw problem;
      await pause(platform, wait, signal, !problem.status);
      challenges = 0;
    }
  }
}
