// Where the identity provider's redirect ends: `#/signed-in/<address to go on to>`.
import { checkLogin } from '../client/account.js';
import { Problem } from '../client/api.js';
import * as store from '../client/store.js';

/**
 * @param {HTMLElement} _root
 * @param {{id: string, signal: AbortSignal}} context
 */
export async function mount(_root, { id: to, signal }) {
  await checkLogin({ signal });
  if (!store.person()) throw new Problem(401, { code: 'NO_COOKIE' });
  location.replace(`#${to}`);
}
