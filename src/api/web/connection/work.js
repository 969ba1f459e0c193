// Work that costs a browser a moment and a robot with thousands of identities a lot: numbers whose SHA-256 begins with zeros. It is
// done in slices, so that the page goes on.

/** The answer to a widget's challenge that asks the node for a proof of work instead. */
export const noWidget = 'unavailable';

const constants = new Int32Array(64);
const start = new Int32Array(8);
for (let found = 0, n = 2; found < 64; ++n) {
  let isPrime = true;
  for (let d = 2; d * d <= n; ++d) isPrime &&= n % d !== 0;
  if (!isPrime) continue;
  const fraction = (/** @type {number} */ x) => ((x - Math.floor(x)) * 2 ** 32) | 0;
  if (found < 8) start[found] = fraction(Math.sqrt(n));
  constants[found++] = fraction(Math.cbrt(n));
}

const words = new Int32Array(64);

/** @param {Int32Array} state 8 words, into which the block in `words` is mixed */
function mix(state) {
  for (let i = 16; i < 64; ++i) {
    const x = words[i - 15];
    const y = words[i - 2];
    const s0 = ((x >>> 7) | (x << 25)) ^ ((x >>> 18) | (x << 14)) ^ (x >>> 3);
    const s1 = ((y >>> 17) | (y << 15)) ^ ((y >>> 19) | (y << 13)) ^ (y >>> 10);
    words[i] = (words[i - 16] + s0 + words[i - 7] + s1) | 0;
  }
  let a = state[0];
  let b = state[1];
  let c = state[2];
  let d = state[3];
  let e = state[4];
  let f = state[5];
  let g = state[6];
  let h = state[7];
  for (let i = 0; i < 64; ++i) {
    const s1 = ((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7));
    const t1 = (h + s1 + ((e & f) ^ (~e & g)) + constants[i] + words[i]) | 0;
    const s0 = ((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10));
    const t2 = (s0 + ((a & b) ^ (a & c) ^ (b & c))) | 0;
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + t2) | 0;
  }
  state[0] += a;
  state[1] += b;
  state[2] += c;
  state[3] += d;
  state[4] += e;
  state[5] += f;
  state[6] += g;
  state[7] += h;
}

/** @param {string} text @returns {Int32Array} its SHA-256 */
export function digest(text) {
  const bytes = new TextEncoder().encode(text);
  const padded = new DataView(new ArrayBuffer(((bytes.length + 72) >> 6) << 6));
  bytes.forEach((byte, i) => padded.setUint8(i, byte));
  padded.setUint8(bytes.length, 0x80);
  padded.setUint32(padded.byteLength - 4, bytes.length * 8);
  const state = start.slice();
  for (let at = 0; at < padded.byteLength; at += 64) {
    for (let i = 0; i < 16; ++i) words[i] = padded.getInt32(at + i * 4);
    mix(state);
  }
  return state;
}

/**
 * Lets the page run. Not by a timer: a hidden tab runs chained timers once a second, and later once a minute.
 * @returns {Promise<unknown>}
 */
function nextTask() {
  const { port1, port2 } = new MessageChannel();
  return new Promise((done) => {
    port1.onmessage = () => done(port1.close()); // an open port keeps Node.js running
    port2.postMessage(null);
  });
}

/**
 * @param {{task: string, parts: number, bits: number}} challenge
 * @param {AbortSignal} [signal]
 * @returns {Promise<string>} the task, and a number for each part
 */
export async function solve({ task, parts, bits }, signal) {
  const seed = digest(task);
  const state = new Int32Array(8);
  const found = [];
  let rest = performance.now();
  for (let part = 0; part < parts; ++part) {
    for (let n = 0; ; ++n) {
      for (let i = 0; i < 8; ++i) {
        words[i] = seed[i];
        state[i] = start[i];
      }
      words[8] = part;
      words[9] = n;
      words[10] = 0x80000000 | 0;
      words[11] = words[12] = words[13] = words[14] = 0;
      words[15] = 40 * 8;
      mix(state);
      if (state[0] >>> (32 - bits) === 0) {
        found.push(n.toString(16));
        break;
      }
      if (n % 512 === 0 && performance.now() - rest > 25) {
        await nextTask();
        if (signal?.aborted) throw new DOMException('The work was cancelled', 'AbortError');
        rest = performance.now();
      }
    }
  }
  return `${task}.${found.join('-')}`;
}
