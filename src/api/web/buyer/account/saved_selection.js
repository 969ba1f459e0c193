// Saves a prepared selection on the server, for the person's other devices.
import { hasAccounts } from '../client/account.js';
import * as api from '../client/api.js';
import { keepToken, tokenAt } from '../client/identity.js';
import { Choice, requestItems } from '../purchase/choice.js';
import * as store from '../client/store.js';

const restFor = 1_500; // each save is a write to the log

/**
 * @param {import('../items.js').Sale} event
 * @returns {Promise<string | undefined>}
 */
async function tokenToSave(event) {
  if (!tokenAt(event.id) && event.login && store.person()?.login === event.login)
    keepToken((await api.call('POST', `${api.at(event.id)}/buyer-token`, { login: store.person().id, expect: 'token', tries: 2 })).body.token);
  return tokenAt(event.id);
}

/**
 * Stores a selection in this browser, with a time that tells later bookings from earlier ones.
 * @param {string} event
 * @param {import('../purchase/choice.js').Stored} choice
 */
export function storeSelection(event, choice) {
  // The page's clock may lag behind the node's.
  const at = Math.max(api.now(), ...store.bookings().map((/** @type {{at: string}} */ b) => Date.parse(b.at) || 0));
  store.update(event, { choice: { ...choice, at }, choiceSavedAt: undefined });
}

/**
 * @param {import('../items.js').Sale} event
 * @returns {Promise<boolean>} false: the server has no account for the buyer
 */
export async function saveSelection(event) {
  const { choice } = store.journey(event.id);
  const token = hasAccounts(event) && choice && (await tokenToSave(event));
  if (!token) return false;
  const chosen = new Choice(event, choice);
  const body = { items: chosen.items.length ? requestItems(chosen.items) : undefined, best: chosen.bestRequest() };
  const seen = body.items && chosen.seen;
  const put = (/** @type {object} */ sent) => api.call('PUT', `${api.at(event.id)}/selection`, { token, body: sent, tries: 3 });
  await put({ ...body, seen }).catch((problem) => (seen && problem.code === 'UNKNOWN_FIELD' ? put(body) : Promise.reject(problem))); // from an older node
  if (JSON.stringify(store.journey(event.id).choice) === JSON.stringify(choice)) store.update(event.id, { choiceSavedAt: api.now() });
  return true;
}

/**
 * @param {import('../items.js').Sale} event
 * @param {(isSaved: boolean) => void} onResult not called if the server has no account for the buyer
 * @returns {() => void} call it after each change. The save goes on if the view is left
 */
export function selectionSaver(event, onResult) {
  let timer = 0;
  // A save that arrived after the booking would bring the selection back.
  const isOrdered = () => store.journey(event.id).holding || ['checkout', 'receipt'].includes(store.stepOf(event.id));
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => isOrdered() || saveSelection(event).then((isSaved) => isSaved && onResult(true), () => onResult(false)), restFor);
  };
}
