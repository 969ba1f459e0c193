// One request to the node that served the page.
import { Problem } from '../../connection/request.js';
import { queryText } from './address.js';

/**
 * @typedef {object} Options
 * @property {import('./address.js').Query} [query]
 * @property {unknown} [body] a string is sent as it is, anything else as JSON
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 * @property {number} [timeout] in milliseconds
 * @property {string} [base] /admin/v1 by default; the session counts nowhere else
 */

/** Relative to the page, so that a proxy may serve the node under a prefix. */
export const nodeUrl = (/** @type {string} */ path) => location.pathname.replace(/\/admin\/?$/, '') + path;

/** A proxy's own error page counts as no connection. */
async function problemOf(/** @type {Response} */ response) {
  const body = await response.json().catch(() => null);
  return String(body?.type).startsWith('urn:sluice:problem:') ? new Problem(response.status, body) : new Problem(0);
}

/**
 * @template T
 * @param {string} method
 * @param {string} path below the base
 * @param {Options} options
 * @param {(response: Response) => Promise<T>} read
 * @returns {Promise<T>} rejects with a Problem, or with an AbortError
 */
export async function send(method, path, options, read) {
  const { query, body, headers, signal, base = '/admin/v1', timeout = method === 'GET' ? 20_000 : 120_000 } = options;
  const request = new AbortController();
  const abort = () => request.abort();
  const timer = setTimeout(abort, timeout);
  signal?.addEventListener('abort', abort);
  if (signal?.aborted) abort();
  try {
    const response = await fetch(nodeUrl(base + path + queryText(query)), {
      method,
      headers: { ...(body !== undefined && { 'Content-Type': 'application/json' }), ...headers },
      body: typeof body === 'string' ? body : JSON.stringify(body),
      cache: 'no-store',
      signal: request.signal,
    });
    if (!response.ok) throw await problemOf(response);
    return await read(response);
  } catch (error) {
    if (signal?.aborted) throw new DOMException('The request was cancelled', 'AbortError');
    throw error instanceof Problem ? error : new Problem(0);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
  }
}

/** @returns {Promise<any>} */
export const readJson = async (/** @type {Response} */ response) => JSON.parse((await response.text()) || '{}');
