// Makes an action take effect once, however often its form is submitted.
import { api, newKey } from '../frame/index.js';

/**
 * @param {{status: number}} problem a permanent one
 * @returns {boolean} whether the node has refused every copy of the request
 */
const isOutcome = ({ status }) => status === 409 || status === 410;

/**
 * A refusal is remembered with its key, so a corrected request needs a new one. But once an answer was lost, the key stays:
 * that request may have taken effect, until a repeat of it is refused.
 * @returns {(target: string, body: object) => Promise<any>} a POST for all attempts of one action
 */
export function postOnce() {
  let key = newKey();
  /** @type {Set<string>} the requests with this key that may have taken effect */
  const unanswered = new Set();
  return async (target, body) => {
    try {
      return await api('POST', target, { body, headers: { 'Idempotency-Key': key } });
    } catch (problem) {
      const request = JSON.stringify([target, body]);
      if (!problem.permanent) unanswered.add(request);
      else if (isOutcome(problem)) unanswered.delete(request);
      if (unanswered.size === 0) key = newKey();
      throw problem;
    }
  };
}
