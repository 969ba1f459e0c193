// The node's time, carried forward by a monotonic clock, so that setting the device's clock changes no countdown.

export class NodeClock {
  /**
   * @param {() => number} monotonic
   * @param {number} guess the time to assume until the node has answered
   */
  constructor(monotonic, guess) {
    this.monotonic = monotonic;
    this.offset = guess - monotonic();
  }

  now() {
    return Math.round(this.monotonic() + this.offset);
  }

  /**
   * Also catches up after the device has slept, when monotonic clocks stand still.
   * @param {Headers} headers of one of Sluice's own responses
   */
  learn(headers) {
    const age = Number(headers.get('Age')) || 0; // a cache keeps the Date of the original response
    const error = Date.parse(headers.get('Date') ?? '') + age * 1000 + 500 - this.now();
    if (Math.abs(error) > 1500) this.offset += error; // Date has whole seconds: smaller differences are noise
  }
}
