// Makes an action take effect once, however often its form is submitted.
import { api, newKey } from '../frame/index.js';

/**
 * A refusal is remembered with its key, so a corrected request needs a new one. But once an answer was lost, the key stays:
 * that request may have taken effect.
 * @returns {(target: string, body: object) => Promise<any>} a POST for all attempts of one action
 */
export function postOnce() {
  let key = newKey();
  let mayHaveRun = false;
  return async (target, body) => {
    try {
      return await api('POST', target, { body, headers: { 'Idempotency-Key': key } });
    } catch (problem) {
      mayHaveRun ||= !(problem.status >= 400 && problem.status < 500);
      if (!mayHaveRun) key = newKey();
      throw problem;
    }
  };
}
