// All that the connection layer needs from its surroundings. The browser's implementation is here; tests inject their own.
import { shareStreams } from './stream_share.js';

/**
 * @typedef {object} Platform
 * @property {() => number} now milliseconds on a monotonic clock
 * @property {(ms: number, call: () => void) => () => void} after returns a function that cancels the call
 * @property {() => number} random in [0, 1)
 * @property {(url: string, init: RequestInit) => Promise<Response>} fetch
 * @property {(url: string, events: string[], onEvent: (name: string, data: string) => void, onError: () => void) => () => void} openStream
 *   opens server-sent events without reconnecting; returns a function that closes them
 * @property {(call: () => void) => () => void} onWake calls when the page comes into view or the network changes; returns a
 *   function that stops this
 * @property {() => boolean} isHidden
 * @property {() => () => void} stayAwake asks the browser not to freeze the page while it is hidden; returns a function that ends this
 * @property {(onChange: () => void) => import('./stream_share.js').StreamShare} shareStreams
 */

/** @type {Platform} */
export const browser = {
  now: () => performance.now(),
  random: Math.random,
  isHidden: () => globalThis.document?.visibilityState === 'hidden',
  fetch: (url, init) => fetch(url, init),

  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },

  openStream(url, events, onEvent, onError) {
    if (!('EventSource' in window)) return browser.after(0, onError);
    const source = new EventSource(url);
    source.onerror = onError;
    for (const name of events) source.addEventListener(name, (e) => onEvent(name, e.data));
    return () => source.close();
  },

  onWake(call) {
    const stop = new AbortController();
    const { signal } = stop;
    document.addEventListener('visibilitychange', () => document.visibilityState === 'visible' && call(), { signal });
    for (const change of ['online', 'offline']) addEventListener(change, () => call(), { signal });
    return () => stop.abort();
  },


  // Chromium does not freeze a page that holds a Web Lock. Only a secure context has them.
  stayAwake() {
    let release = () => {};
    const released = new Promise((resolve) => (release = () => resolve(null)));
    navigator.locks?.request('sluice.waiting', { mode: 'shared' }, () => released).catch(() => {});
    return release;
  },

  shareStreams(onChange) {
    const channel = 'BroadcastChannel' in window ? new BroadcastChannel('sluice.streams') : null;
    return shareStreams(channel, String(Math.random()), () => document.visibilityState === 'visible', onChange);
  },
};

/**
 * Runs something while the page is on show. Browsers keep a page that was left for their Back button, with its stream or
 * long poll open: that would count as a sign of life.
 * @param {AbortSignal} signal
 * @param {() => () => void} start returns a function that stops it
 */
export function whileShown(signal, start) {
  if (signal.aborted) return;
  let stop = start();
  signal.addEventListener('abort', () => stop());
  if (typeof document === 'undefined') return;
  addEventListener('pagehide', () => stop(), { signal });
  addEventListener('pageshow', (e) => e.persisted && (stop = start()), { signal });
}
