// Saves a prepared selection on the server, for the person's other devices.
import { hasAccounts, holdingsAt, indexLag } from '../client/account.js';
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
  store.update(event, { choice: { ...choice, at, base: store.journey(event).choice?.base }, choiceSavedAt: undefined });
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
  await api.call('PUT', `${api.at(event.id)}/selection`, { token, body: { ...body, seen }, tries: 3 });
  const latest = store.journey(event.id).choice;
  const isLatest = JSON.stringify(latest) === JSON.stringify(choice);
  if (latest) store.update(event.id, { choice: { ...latest, base: { items: chosen.items, at: api.now() } }, ...(isLatest && { choiceSavedAt: api.now() }) });
  return true;
}

/**
 * Takes over the courses that were added or removed elsewhere since this browser last had the server's selection, its `base`.
 * @param {import('../items.js').Sale} event
 * @returns {Promise<boolean>} whether that has changed the stored selection
 */
async function mergeOtherDevices(event) {
  if (!hasAccounts(event)) return false;
  const own = await holdingsAt(event, { tries: 3 });
  const { choice } = store.journey(event.id);
  if (!own || !choice) return false;
  /** @type {(items: import('../items.js').Item[] | undefined, item: import('../items.js').Item) => boolean} */
  const has = (items, { area }) => Boolean(items?.some((one) => one.area === area));
  const [base, theirs] = [choice.base?.items, own.selection?.items ?? []];
  const kept = choice.items.filter((/** @type {import('../items.js').Item} */ item) => has(theirs, item) || !has(base, item));
  const added = theirs.filter((item) => !has(base, item) && !has(kept, item));
  if (!added.length && kept.length === choice.items.length) return false;
  const items = [...kept, ...added];
  const isLeft = (/** @type {string} */ area) => has(items, { area }) || !(has(base, { area }) || has(theirs, { area }));
  const seen = Object.fromEntries(Object.entries({ ...own.selection?.seen, ...choice.seen }).filter(([area]) => isLeft(area)));
  store.update(event.id, { choice: { ...choice, items, seen, base: { items: theirs } } });
  return true;
}

/**
 * @param {import('../items.js').Sale} event
 * @param {(isSaved: boolean) => void} onResult not called if the server has no account for the buyer
 * @param {() => void} [onMerged] with it, the save keeps the changes of other devices, and calls it if there are any
 * @returns {() => void} call it after each change. The save goes on if the view is left
 */
export function selectionSaver(event, onResult, onMerged) {
  let timer = 0;
  // A save that arrived after the booking would bring the selection back.
  const isOrdered = () => store.journey(event.id).holding || ['checkout', 'receipt'].includes(store.stepOf(event.id));
  async function save() {
    if (onMerged && (await mergeOtherDevices(event))) onMerged();
    if (!isOrdered() && (await saveSelection(event))) onResult(true);
  }
  return () => {
    clearTimeout(timer);
    // A merge must see this browser's last save, or it would take that for a change elsewhere.
    const untilListed = onMerged ? (store.journey(event.id).choice?.base?.at ?? 0) + indexLag - api.now() : 0;
    timer = setTimeout(() => isOrdered() || save().catch(() => onResult(false)), Math.max(restFor, untilListed));
  };
}
