// The chooser for a new order. The selection is stored with the visit, so one that is prepared in line is there at the turn.
import { keptItems } from '../booking/rebooking.js';
import { el } from '../ui/dom.js';
import { t } from '../ui/format.js';
import { problemBox } from '../ui/parts.js';
import * as store from '../client/store.js';
import { accessCode } from './access_code.js';
import { chooser } from './chooser.js';

/**
 * @param {import('../items.js').Sale} event
 * @param {Pick<import('./chooser.js').Options, 'signal' | 'box' | 'action' | 'isSending'>} options
 */
export function visitChooser(event, options) {
  const { id } = event;
  const made = chooser(event, {
    ...options,
    stored: store.journey(id).choice,
    save: (choice) => store.update(id, { choice }),
    booked: () => [...keptItems(id), ...(store.journey(id).offered ?? [])],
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
 */
export async function prepare(root, event, signal) {
  const box = problemBox();
  const { node, start } = visitChooser(event, { signal, box });
  root.append(el('p', { class: 'muted small', text: t`Your selection is saved for your turn. Nothing is reserved until then.` }), box.node, node);
  await start();
}
