// Signing in: as a page at first, and as a dialog over the view when the session has ended.
import { button, el } from '../../buyer/ui/dom.js';
import { openDialog } from './dialog.js';
import { field, form } from './forms.js';
import { nodeUrl } from './http.js';
import { update } from './parts.js';
import { poll } from './poll.js';
import { onSessionChange, signIn, signOut } from './session.js';
import { t } from './words.js';

/** @returns {Promise<string[]>} empty if the node is ready, or does not say */
async function reasonsNotReady(/** @type {AbortSignal} */ signal) {
  try {
    return (await (await fetch(nodeUrl('/readyz'), { cache: 'no-store', signal })).json()).reasons ?? [];
  } catch {
    return [];
  }
}

/**
 * A node that was restarted without a majority knows no keys, so the form shows why the node is not ready.
 * @param {AbortSignal} signal
 * @param {Node[]} buttons
 */
function signInForm(signal, buttons = []) {
  const readiness = el('div', { role: 'status' });
  const load = async () => {
    const reasons = (await reasonsNotReady(signal)).map((text) => el('li', { text }));
    const advice = el('p', { text: t`This node is not ready. If you cannot sign in, try another node.` });
    update(readiness, reasons.length > 0 && el('div', { class: 'note warn' }, advice, el('ul', { lang: 'en' }, reasons)));
  };
  poll(load, 3_000, signal);
  const key = field(t`API key`, {
    name: 'key',
    type: 'password',
    autocomplete: 'current-password',
    required: true,
    pattern: '\\s*[!-~]+\\s*',
    hint: t`A key with the role viewer, operator or admin. The first one is in the file admin.key in the node’s data folder.`,
  });
  return form([readiness, key], t`Sign in`, (values) => signIn(values.key.trim()), { buttons });
}

export const signInPage = (/** @type {AbortSignal} */ signal) =>
  el('section', { class: 'card sign-in' }, el('h1', { text: t`Sign in to the console` }), signInForm(signal));

/** @type {ReturnType<typeof openDialog> | null} */
let dialog = null;

onSessionChange(() => dialog?.node.close());

/** Resolves when the session has changed, in this tab or another, or the dialog was dismissed. The view stays underneath. */
export function signInAgain() {
  if (dialog) return dialog.closed;
  const open = new AbortController();
  const reassurance = el('p', { text: t`Your session has ended. Sign in to continue where you were.` });
  dialog = openDialog(t`Sign in again`, reassurance, signInForm(open.signal, [button(t`Sign out`, signOut)]));
  dialog.node.addEventListener('cancel', (e) => e.preventDefault());
  dialog.closed = dialog.closed.then(() => {
    open.abort();
    dialog = null;
  });
  return dialog.closed;
}
