// The chooser for a new order. The selection is stored with the visit, so one that is prepared in line is there at the turn.
import { keptItems, reusableItems } from '../booking/rebooking.js';
import { selectionSaver, storeSelection } from '../account/saved_selection.js';
import { dropUsedSelection } from '../courses/turn.js';
import { hasCourses } from '../items.js';
import { el, setText } from '../ui/dom.js';
import { t } from '../ui/format.js';
import { problemBox } from '../ui/parts.js';
import * as api from '../client/api.js';
import { tokenAt } from '../client/identity.js';
import * as store from '../client/store.js';
import { accessCode } from './access_code.js';
import { Choice } from './choice.js';
import { chooser } from './chooser.js';

/**
 * @param {import('../items.js').Sale} event
 * @param {Pick<import('./chooser.js').Options, 'signal' | 'box' | 'action' | 'isSending'>} options
 * @param {() => void} [onChange]
 */
export function visitChooser(event, options, onChange) {
  const { id } = event;
  const made = chooser(event, {
    ...options,
    stored: store.journey(id).choice,
    save: (choice) => {
      const [before, now] = [new Choice(event, store.journey(id).choice), new Choice(event, choice)].map((one) => JSON.stringify([one.body(), one.seen ?? {}]));
      if (before === now) return store.update(id, { choice: { ...store.journey(id).choice, ...choice } });
      storeSelection(id, choice);
      onChange?.();
    },
    booked: () => [...keptItems(id), ...(store.journey(id).offered ?? [])],
    given: () => reusableItems(event),
    groups: () => store.journey(id).buyerGroups,
    mayWait: Boolean(store.journey(id).admission) && !store.rebooking(id), // an offer replaces nothing
  });
  const code = accessCode(event, options.signal, made.show);
  if (code) made.node.firstChild.append(code);
  return made;
}

/**
 * @param {HTMLElement} root
 * @param {import('../items.js').Sale} event
 * @param {AbortSignal} signal
 * @param {() => void} showAgain starts the view anew, from the stored selection
 */
export async function prepare(root, event, signal, showAgain) {
  if (hasCourses(event)) dropUsedSelection(event.id);
  const box = problemBox();
  const saved = el('span', { class: 'saved', role: 'status' });
  const tell = (/** @type {boolean} */ isSaved) => setText(saved, isSaved ? t('It is also on your other devices.') : t('It could not be saved for your other devices.'));
  const save = selectionSaver(event, tell, hasCourses(event) ? showAgain : undefined);
  const { node, start, show } = visitChooser(event, { signal, box }, () => (setText(saved, ''), save()));
  root.append(el('p', { class: 'muted small' }, t('Your selection is saved for your turn. Nothing is reserved until then.'), ' ', saved), box.node, node);
  const { choice, choiceSavedAt, buyerGroups: known, token = known && tokenAt(event.id) } = store.journey(event.id);
  if (choice && !choiceSavedAt && new Choice(event, choice).body()) save();
  // The join knows nothing of the groups that staff have granted.
  const adoptGroups = (/** @type {{buyerGroups?: string[]}} */ { buyerGroups }) => (store.update(event.id, { buyerGroups }), show());
  if (token && event.buyerGroups && ['keyed', 'signed'].includes(event.identity)) api.holds(event.id, token, { signal, tries: 2 }).then(adoptGroups, () => {});
  await start();
}
