// Waits for a queue entry's turn, and claims it.
import { Refusal } from './errors.js';
import { follow } from './follower.js';
import { whileShown } from './platform.js';
import { pause } from './request.js';
import { ticketSubject } from './ticket.js';
import { publicError } from './transport.js';

/**
 * @typedef {import('./documents.js').QueueEntry} QueueEntry
 * @typedef {import('./transport.js').Transport} Transport
 * @typedef {{signal?: AbortSignal, onProgress?: (entry: QueueEntry) => void, needsUser?: boolean, endsAtSellOut?: boolean}} WaitOptions
 *   `endsAtSellOut`: do not wait for returns. `needsUser`: a hidden page cannot use the turn, so it claims only once it is visible
 */

const claimEvery = 4_000;

/** @type {(transport: Transport, queue: string, token: string, options: WaitOptions) => Promise<void>} */
function untilAdmitted(transport, queue, token, { signal, onProgress, needsUser = false, endsAtSellOut = false }) {
  const following = new AbortController();
  const isUnattended = () => needsUser && transport.platform.isHidden();
  /** @type {Promise<void>} */
  const admitted = new Promise((resolve, reject) => {
    const fail = (/** @type {unknown} */ error) => reject(publicError(error, { signal }));
    if (signal?.aborted) return fail(null);
    signal?.addEventListener('abort', fail, { signal: following.signal });

    /** @param {QueueEntry} entry */
    function onTicket(entry) {
      try {
        onProgress?.(entry);
      } catch (error) {
        return reject(error);
      }
      if (['ADMITTED', 'ACTIVE'].includes(entry.state) && !isUnattended()) resolve();
      else if (endsAtSellOut && entry.phase === 'SOLD_OUT') reject(new Refusal({ status: 409, code: 'SOLD_OUT', detail: 'the event is sold out', entry }));
      if (['COMPLETED', 'LEFT', 'EXPIRED'].includes(entry.state))
        reject(new Refusal({ status: 410, code: 'QUEUE_ENTRY_ENDED', detail: `the queue entry has ended as ${entry.state}`, entry }));
    }

    const { platform, urls, settings } = transport;
    const subject = ticketSubject(platform, queue, token, (path, options) => transport.request('GET', path, options), { onTicket, isUnattended });
    whileShown(following.signal, () =>
      follow(
        { ...platform, openStream: (path, ...rest) => platform.openStream(urls[transport.current] + path, ...rest) },
        { ...subject, onConnection: (isConnected) => isConnected || settings.onRetry?.('OFFLINE'), onEnd: fail },
      ),
    );
  });
  return admitted.finally(() => following.abort());
}

/**
 * @param {Transport} transport
 * @param {string} queue its path
 * @param {string} token
 * @param {WaitOptions} options
 * @returns {Promise<import('./documents.js').Admission>}
 */
export async function waitForTurn(transport, queue, token, options) {
  const { signal } = options;
  for (;;) {
    await untilAdmitted(transport, queue, token, options);
    try {
      const path = `${queue}/admission${transport.platform.isHidden() ? '?background=true' : ''}`;
      const claim = await transport.call('POST', path, { signal, token, expect: 'state', hedge: true, retryFor: Infinity });
      if (claim.admissionToken) return claim;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const isPostponed = error.code === 'EVENT_NOT_OPEN'; // the turn is kept
      if (!isPostponed) {
        // For example, the phone was locked before the claim. The entry says why it has ended.
        error.problem.entry = await transport.call('GET', queue, { signal, token, expect: 'state' }).catch(() => undefined);
        throw error;
      }
    }
    await pause(transport.platform, claimEvery, signal);
  }
}
