// A simulated browser, network and node for the connection layer. Time is virtual, and a seed decides everything.
import { shareStreams } from '../../src/api/web/connection/stream_share.js';

export const queueUrl = 'https://tickets.test/api/v1/events/show/queue';

export function seeded(seed) {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let x = Math.imul(state ^ (state >>> 15), state | 1);
    x ^= x + Math.imul(x ^ (x >>> 7), x | 61);
    return ((x ^ (x >>> 14)) >>> 0) / 2 ** 32;
  };
}

export function response(status, body, headers = {}) {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return { status, ok: status >= 200 && status < 300, headers: { get: (name) => headers[name] ?? null }, text: async () => text };
}

export const problem = (status, code, headers) => response(status, { type: `urn:sluice:problem:${code}`, code }, headers);

/** What others answer in the node's place. */
export const foreignAnswers = [
  response(200, '<html>Sign in to the hotspot</html>'),
  response(200, { captive: true }),
  response(200, 'null'),
  response(204, ''),
  response(401, { code: 'UNAUTHENTICATED' }),
  response(403, 'Blocked'),
  response(403, { id: 'request-7', state: 'denied' }),
  response(404, '<html>Not found</html>'),
  response(429, '', { 'Retry-After': '3600' }),
  response(500, ''),
  response(511, '<html>Sign in</html>'),
];

/** One queue entry, on a node that can be of version 0.2 and then sends no pings. */
class Node {
  ticket = { state: 'WAITING', position: 1000 };
  isUnknown = false;
  watchers = new Set();

  constructor(sendsPings) {
    this.sendsPings = sendsPings;
  }

  change(patch) {
    this.ticket = { ...this.ticket, ...patch };
    [...this.watchers].forEach((watcher) => watcher());
  }

  get etag() {
    return `"${this.ticket.state}-${this.ticket.position}"`;
  }
}

export class World {
  time = 0;
  timers = [];
  /** null, 'refused', 'black hole', 'not ready', or one of `foreignAnswers`. */
  fault = null;
  /** null, or how a proxy spoils streams for good: 'headers only', 'first event only', 'refused'. */
  streamFault = null;
  /** The browser's idle connections that are dead. Each swallows one request. */
  deadConnections = 0;
  /** Requests and streams under way: {isSilent, isStream, breakOff}. */
  connections = new Set();
  requests = [];
  channels = new Set();

  constructor(seed, { sendsPings = true, latency = 50 } = {}) {
    this.random = seeded(seed);
    this.node = new Node(sendsPings);
    this.latency = latency;
  }

  after = (ms, call) => {
    const timer = { due: this.time + ms, call };
    const later = this.timers.findIndex(({ due }) => due > timer.due);
    this.timers.splice(later < 0 ? this.timers.length : later, 0, timer);
    return () => (this.timers = this.timers.filter((other) => other !== timer));
  };

  /** Runs all that is due within `ms`, with the promises that it settles. */
  async pass(ms) {
    const until = this.time + ms;
    for (;;) {
      await new Promise(setImmediate);
      if (!(this.timers[0]?.due <= until)) break;
      const { due, call } = this.timers.shift();
      this.time = due;
      call();
    }
    this.time = until;
  }

  /** As after a change from Wi-Fi to mobile data: nothing is closed, and nothing arrives any more. */
  silenceAll() {
    for (const connection of this.connections) connection.isSilent = true;
    this.deadConnections = Math.floor(this.random() * (7 - Math.min(this.connections.size, 6)));
  }

  breakAll(leavesDeadConnections = false) {
    if (leavesDeadConnections) this.deadConnections = 5;
    for (const connection of [...this.connections]) if (!connection.isSilent) connection.breakOff();
  }

  /** `serve(deliver, watch)` runs at the node. Returns a function that closes the connection. */
  connect({ isStream, onBreak, onForeign }, serve) {
    const cleanUps = [];
    const close = () => (this.connections.delete(connection), cleanUps.forEach((cleanUp) => cleanUp()));
    const connection = { isStream, isSilent: this.fault === 'black hole', breakOff: () => (close(), onBreak()) };
    const deliver = (arrive) => cleanUps.push(this.after(this.latency, () => connection.isSilent || arrive()));
    const watch = (watcher) => (this.node.watchers.add(watcher), cleanUps.push(() => this.node.watchers.delete(watcher)));
    const later = (ms, call) => cleanUps.push(this.after(ms, call));
    this.connections.add(connection);
    if (this.deadConnections > 0) {
      --this.deadConnections;
      connection.isSilent = true;
    }
    const { fault } = this;
    if (connection.isSilent) return close;
    if (fault === 'refused') deliver(connection.breakOff);
    else if (fault) deliver(() => onForeign(fault === 'not ready' ? problem(503, 'NODE_NOT_READY', { 'Retry-After': '1' }) : fault));
    else deliver(() => serve({ deliver, watch, later }));
    return close;
  }

  fetch = (url, { method, headers, signal }) =>
    new Promise((resolve, reject) => {
      const { node } = this;
      this.requests.push({ at: this.time, method, url, headers });
      const finish = (answer) => (close(), resolve(answer));
      const ends = { isStream: false, onBreak: () => reject(new TypeError('Failed to fetch')), onForeign: finish };
      const close = this.connect(ends, ({ deliver, watch, later }) => {
        const answer = () => {
          const made = node.isUnknown ? problem(404, 'TICKET_UNKNOWN') : response(200, node.ticket, { ETag: node.etag });
          deliver(() => finish(made));
        };
        if (method === 'POST') node.change({ state: 'ACTIVE' });
        const waitMs = Number(/waitMs=(\d+)/.exec(url)?.[1] ?? 0);
        if (!waitMs || (headers['If-None-Match'] ?? node.etag) !== node.etag) return answer();
        watch(answer);
        later(waitMs, answer);
      });
      signal.addEventListener('abort', () => (close(), reject(new Error('aborted'))));
    });

  openStream = (url, events, onEvent, onError) => {
    const { node } = this;
    this.requests.push({ at: this.time, method: 'GET', url });
    return this.connect({ isStream: true, onBreak: onError, onForeign: onError }, ({ deliver, watch, later }) => {
      const send = (name, text) => deliver(() => events.includes(name) && onEvent(name, text));
      const say = () => send(node.ticket.state === 'WAITING' ? 'position' : 'admitted', JSON.stringify(node.ticket));
      const ping = () => later(10_000, () => (send('ping', '{}'), ping()));
      if (this.streamFault === 'refused' || node.isUnknown) return deliver(onError);
      if (this.streamFault === 'headers only') return;
      say();
      if (this.streamFault === 'first event only') return;
      watch(say);
      if (node.sendsPings && url.includes('ping=true')) ping();
    });
  };

  openChannel() {
    const channel = {
      postMessage: (data) => this.channels.forEach((other) => other === channel || this.after(1, () => this.channels.has(other) && other.onmessage({ data }))),
      close: () => this.channels.delete(channel),
    };
    this.channels.add(channel);
    return channel;
  }

  /** The platform of one tab, with `wake()`, `isVisible` and `locks` for the test. */
  newTab({ hasChannel = true } = {}) {
    const sleepers = new Set();
    const tab = {
      isVisible: true,
      isHidden: () => !tab.isVisible,
      locks: 0,
      stayAwake: () => (++tab.locks, () => --tab.locks),
      wake: () => [...sleepers].forEach((call) => call()),
      now: () => this.time,
      after: this.after,
      random: this.random,
      fetch: this.fetch,
      openStream: this.openStream,
      onWake: (call) => (sleepers.add(call), () => sleepers.delete(call)),
      shareStreams: (onChange) => shareStreams(hasChannel ? this.openChannel() : null, String(this.random()), () => tab.isVisible, onChange),
    };
    return tab;
  }
}
