// Sends the client's calls to one node after another, until Sluice has decided them.
import { OutcomeUnknown, Refusal } from './errors.js';
import { browser } from './platform.js';
import { newKey, Problem, request } from './request.js';
import { noWidget, solve } from './work.js';

/**
 * @typedef {import('./request.js').Options} Options
 * @typedef {{signal?: AbortSignal}} CallOptions
 * @typedef {CallOptions & {key?: string}} KeyedOptions `key`: the idempotency key, random by default. Give one that you have stored
 */

/**
 * @typedef {object} Settings
 * @property {string} [apiKey] with the role `caller`. Keep it out of browsers
 * @property {number} [retryForMs] how long a request is repeated without a decision; 60 000 by default
 * @property {(code: string) => void} [onRetry] hears why a request is repeated: OFFLINE, or the code of Sluice's response
 * @property {(challenge: {kind: string, siteKey: string}, signal?: AbortSignal) => Promise<string>} [showCaptcha] returns the widget's
 *   token. Without it, the client asks for a proof of work instead
 * @property {import('./platform.js').Platform} [platform] replaces the clock and the network, for tests
 */

/** @type {import('./platform.js').Platform} for Node.js and workers, which use long polls */
const headless = {
  ...browser,
  openStream: (_url, _events, _onEvent, onError) => browser.after(0, onError),
  onWake: () => () => {},
  stayAwake: () => () => {},
  shareStreams: () => ({ mayHold: () => true, claim() {}, close() {} }),
};

/** @param {string[]} segments below /api/v1 */
export const pathOf = (...segments) => `api/v1/${segments.map(encodeURIComponent).join('/')}`;

/** @param {KeyedOptions} options */
export function keyed({ signal, key = newKey() }) {
  if (typeof key !== 'string' || !/^[!-~]{1,128}$/.test(key)) throw new TypeError('A key is a string of 1 to 128 ASCII characters without spaces');
  return { signal, key };
}

/**
 * @param {unknown} error of a request
 * @param {KeyedOptions} options
 * @returns {unknown} what the client's caller gets
 */
export function publicError(error, { signal, key }) {
  if (signal?.aborted) return new OutcomeUnknown({ code: 'ABORTED', message: 'the call was aborted' }, key);
  if (!(error instanceof Problem)) return error;
  return error.final ? new Refusal(error.body) : new OutcomeUnknown(error, key);
}

export class Transport {
  /**
   * @param {string[]} urls
   * @param {Settings} settings
   */
  constructor(urls, { apiKey, ...settings }) {
    if (!urls.length || !urls.every((url) => /^https?:\/\//.test(url))) throw new TypeError("Sluice's URL must begin with https:// or http://");
    this.urls = urls.map((url) => new URL(url).href.replace(/\/?$/, '/'));
    this.current = 0;
    this.settings = settings;
    this.platform = settings.platform ?? (typeof document === 'undefined' ? headless : browser);
    /** A function, so that logging the client does not print the key. */
    this.authorization = () => ({ Authorization: apiKey && `Bearer ${apiKey}` });
  }

  /**
   * Rejects with a Problem.
   * @param {string} method
   * @param {string} path
   * @param {Options} options
   */
  request(method, path, options) {
    const { platform, urls, settings } = this;
    let node = this.current;
    return request({ ...platform, fetch: (url, init) => platform.fetch(urls[node] + url, init) }, method, path, {
      ...options,
      solve: async (challenge) => (challenge.kind === 'work' ? solve(challenge, options.signal) : (settings.showCaptcha?.(challenge, options.signal) ?? noWidget)),
      onTrouble: (problem) => {
        if (!problem || problem.challenge) return;
        if (!problem.status || problem.status >= 500) this.current = node = (node + 1) % urls.length;
        if (!options.tries) settings.onRetry?.(problem.code);
      },
    });
  }

  /**
   * Rejects with a Refusal or an OutcomeUnknown.
   * @param {string} method
   * @param {string} path
   * @param {Options} options
   * @returns {Promise<any>} the response's body
   */
  async call(method, path, options) {
    try {
      return (await this.request(method, path, { retryFor: this.settings.retryForMs ?? 60_000, ...options })).body;
    } catch (error) {
      throw publicError(error, options);
    }
  }
}
