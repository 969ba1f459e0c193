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
 * @param {import('../items.js').Sale} event
 * @param {(isSaved: boolean) => void} onResult not called if the server has no account for the buyer
 * @returns {() => void} call it after each change. The save goes on if the view is left
 */
export function selectionSaver(event, onResult) {
  let timer = 0;
  async function save() {
    const { choice } = store.journey(event.id);
    const token = choice && (await tokenToSave(event));
    if (!token) return;
    const chosen = new Choice(event, choice);
    const body = { items: chosen.items.length ? requestItems(chosen.items) : undefined, best: chosen.bestRequest() };
    await api.call('PUT', `${api.at(event.id)}/selection`, { token, body, tries: 3 });
    if (JSON.stringify(store.journey(event.id).choice) === JSON.stringify(choice)) store.update(event.id, { choiceSavedAt: api.now() });
    onResult(true);
  }
  return () => {
    clearTimeout(timer);
    if (hasAccounts(event)) timer = setTimeout(() => save().catch(() => onResult(false)), restFor);
  };
}
