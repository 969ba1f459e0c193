// Follows something on the node for a view, and tells the whole page when the connection is lost.
import { follow as followOn } from '../../connection/follower.js';
import { browser, whileShown } from '../../connection/platform.js';
import { ticketSubject } from '../../connection/ticket.js';
import { absolute, call, ticketPath } from './api.js';
import { noteUpdates } from './health.js';

/**
 * @template T
 * @param {import('../../connection/follower.js').Subject<T>} subject
 * @param {AbortSignal} signal
 */
export function follow(subject, signal) {
  whileShown(signal, () =>
    followOn(browser, {
      ...subject,
      stream: absolute(subject.stream),
      onConnection(isConnected) {
        noteUpdates(isConnected);
        subject.onConnection?.(isConnected);
      },
      onEnd(problem) {
        noteUpdates(true);
        subject.onEnd?.(problem);
      },
    }),
  );
  signal.addEventListener('abort', () => noteUpdates(true));
}

/** @param {string} id of the event @param {string} token @param {Parameters<typeof ticketSubject>[4]} page */
export const queueEntry = (id, token, page) => ticketSubject(browser, ticketPath(id), token, (url, options) => call('GET', url, options), page);
