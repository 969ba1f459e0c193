// Calls of the admin API. When the session has ended, a call waits for the operator to sign in again, and is then repeated.
import { el } from '../../buyer/ui/dom.js';
import { readJson, send } from './http.js';
import { credentials, session } from './session.js';
import { signInAgain } from './sign_in.js';

/** A template tag that percent-encodes its values. */
export const path = (/** @type {TemplateStringsArray} */ parts, /** @type {(string | number)[]} */ ...values) =>
  parts.reduce((text, part, i) => text + encodeURIComponent(values[i - 1]) + part);

/** @type {typeof send} */
async function sendSignedIn(method, target, options, read) {
  const name = session()?.name;
  for (;;) {
    const used = session();
    // What one person began is not continued in another's name.
    if (!used || used.name !== name) throw new DOMException('The user has signed out', 'AbortError');
    try {
      return await send(method, target, { ...options, headers: { ...options.headers, ...credentials() } }, read);
    } catch (problem) {
      if (problem.status !== 401) throw problem;
      if (session() === used) await signInAgain();
    }
  }
}

/**
 * @param {string} method
 * @param {string} target below /admin/v1
 * @param {import('./http.js').Options} [options]
 */
export const api = (method, target, options = {}) => sendSignedIn(method, target, options, readJson);

/**
 * Saves a response as a file, with all further pages that its field Sluice-Next names.
 * @param {string} target
 * @param {string} fileName
 * @param {import('./http.js').Options & {method?: string}} [options]
 */
export async function download(target, fileName, options = {}) {
  const read = async (/** @type {Response} */ response) => ({ content: await response.blob(), next: response.headers.get('Sluice-Next') });
  const pages = [];
  let after = '';
  do {
    const page = await sendSignedIn(options.method ?? 'GET', target, { timeout: 300_000, ...options, query: { ...options.query, after } }, read);
    pages.push(page.content);
    after = page.next;
  } while (after);
  const url = URL.createObjectURL(new Blob(pages, { type: 'application/octet-stream' }));
  el('a', { href: url, download: document.querySelector('.banner.test') ? `test-${fileName}` : fileName }).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
