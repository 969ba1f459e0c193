// The public interface of the package sluice-client and of /pages/client.js. See docs/how-to/integrate/client.md.
import { Orders } from './orders.js';
import { keyed, pathOf, Transport } from './transport.js';
import { waitForTurn } from './turn.js';
import { Visit } from './visit.js';

export * from './documents.js';
export { OutcomeUnknown, Refusal } from './errors.js';
export { isPaymentPending } from './payment_state.js';
export { newKey } from './request.js';
export { verifyWebhook } from './webhook.js';

/** Every call is repeated with the same idempotency key until Sluice decides it. It rejects with a Refusal or an OutcomeUnknown. */
export class Sluice {
  /**
   * @param {string | string[]} url of a load balancer or a gate's /line/, or of several nodes
   * @param {import('./transport.js').Settings} settings
   */
  constructor(url, settings = {}) {
    /** @private */
    this.transport = new Transport([url].flat(), settings);
  }

  /**
   * A user who joins again gets the same entry. An anonymous visitor is identified by `key`, which must then be secret: use `newKey`.
   * @param {string} event
   * @param {{userId?: string, userToken?: string, accessCode?: string, party?: string[], intent?: import('./documents.js').Selection}} who
   * @param {import('./transport.js').KeyedOptions} options
   * @returns {Promise<import('./documents.js').QueueEntry & {token: string}>}
   */
  async join(event, who = {}, options = {}) {
    const { userToken, ...body } = who;
    const headers = { ...this.transport.authorization(), 'X-User-Token': userToken };
    return this.transport.call('POST', pathOf('events', event, 'queue'), { ...keyed(options), body, headers, expect: 'token' });
  }

  /**
   * Waits through any outage, and claims the turn. The token of `join` resumes the wait on any device.
   * @param {string} event @param {string} token @param {import('./turn.js').WaitOptions} options
   */
  waitForTurn(event, token, options = {}) {
    return waitForTurn(this.transport, pathOf('events', event, 'queue'), token, options);
  }

  /** @param {string} event @param {string} token @param {import('./transport.js').CallOptions} options */
  async leave(event, token, { signal } = {}) {
    await this.transport.call('DELETE', pathOf('events', event, 'queue'), { signal, token });
  }

  /**
   * A buyer's holds and payments.
   * @param {string} event @param {string} admissionToken
   */
  visit(event, admissionToken) {
    return new Visit(this.transport, event, admissionToken);
  }

  /**
   * The calls for external checkout, which need `apiKey`.
   * @param {string} event
   */
  orders(event) {
    return new Orders(this.transport, event);
  }
}
