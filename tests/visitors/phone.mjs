// A phone's browser, as a platform of the connection layer.
import { response } from '../web/world.mjs';

const throttledAfter = 300_000; // a hidden page's timers then run once a minute
const suspendedAfter = 25_000; // a locked phone then closes its connections
const noticedAfter = [25_000, 930_000]; // until the node learns of a dead connection: directly, and through a proxy

export class Phone {
  /** 'looking', 'hidden', 'locked' (hidden and frozen) or 'offline'. */
  state = 'looking';
  held = [];
  wakers = new Set();
  connections = new Set();

  constructor(node, random) {
    this.node = node;
    this.random = random;
    this.since = node.now;
    this.noticedAfter = noticedAfter[Math.floor(random() * 2)];
    const subscribe = (set) => (call) => (set.add(call), () => set.delete(call));
    this.platform = {
      now: () => node.now,
      random,
      after: (ms, call) => this.after(ms, call),
      fetch: (url, init) => this.fetch(url, init),
      openStream: (...parameters) => this.openStream(...parameters),
      onWake: subscribe(this.wakers),
      isHidden: () => this.state === 'hidden' || this.state === 'locked',
      stayAwake: () => () => {},
      shareStreams: () => ({ mayHold: () => true, claim() {}, close() {} }),
    };
  }

  async become(state) {
    const before = this.state;
    this.since = this.node.now;
    this.state = state === 'locked' ? 'hidden' : state;
    if (before === 'offline' || state === 'offline') this.loseConnections();
    if (before === 'locked') this.held.splice(0).forEach((call) => call());
    if (this.state !== 'hidden') [...this.wakers].forEach((call) => call());
    if (state !== 'locked') return;
    this.state = state;
    this.node.after(suspendedAfter, () => this.state === state && [...this.connections].forEach((connection) => connection.break()));
  }

  /** As after a change of network: neither side hears of it. */
  loseConnections() {
    for (const connection of this.connections) {
      connection.isDead = true;
      this.node.after(this.noticedAfter, connection.close);
    }
    this.connections.clear();
  }

  run(call) {
    if (this.state === 'locked') this.held.push(call);
    else call();
  }

  after(ms, call) {
    let isCancelled = false;
    let cancel = this.node.after(ms, () => {
      const isThrottled = this.state === 'hidden' && this.node.now - this.since > throttledAfter;
      const fire = () => this.run(() => isCancelled || call());
      if (isThrottled) cancel = this.node.after(Math.min(-this.node.now % 60_000 + 60_000, 60_000), fire);
      else fire();
    });
    return () => ((isCancelled = true), cancel());
  }

  /** `hear(null)`: the connection has broken. Returns a function that closes it. */
  connect(method, url, headers, body, hear) {
    if (this.state === 'offline') return this.after(50, () => hear(null));
    let isClosed = false;
    const deliver = (text) => connection.isDead || this.run(() => isClosed || hear(text));
    const { 'Content-Type': _, ...fields } = headers; // the node's side adds it
    const close = this.node.open(method, url.replace(/^https:\/\/[^/]+/, ''), fields, body, deliver);
    const connection = { close, break: () => (this.connections.delete(connection), close(), deliver(null)) };
    this.connections.add(connection);
    return () => {
      isClosed = true;
      if (this.connections.delete(connection)) close();
    };
  }

  fetch(url, { method, headers, body, signal }) {
    return new Promise((resolve, reject) => {
      const close = this.connect(method, url, headers, body, (text) => {
        close();
        if (text === null) return reject(new TypeError('Failed to fetch'));
        const end = text.indexOf('\r\n\r\n');
        const fields = Object.fromEntries(text.slice(0, end).split('\r\n').map((line) => line.split(': ')));
        resolve(response(Number(text.slice(9, 12)), text.slice(end + 4), fields));
      });
      signal.addEventListener('abort', () => (close(), reject(new Error('aborted'))));
    });
  }

  /** The node writes whole events, so the chunks' framing can be ignored. */
  openStream(url, events, onEvent, onError) {
    return this.connect('GET', url, {}, null, (text) => {
      if (text === null || /^HTTP\/1.1 [45]/.test(text)) return onError();
      for (const [, name, data] of text.matchAll(/^event: (\w+)\n(?:id: .*\n)?data: (.*)$/gm)) if (events.includes(name)) onEvent(name, data);
      if (text.endsWith('0\r\n\r\n')) onError();
    });
  }
}
