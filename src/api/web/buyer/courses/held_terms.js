// Stops a checkout whose courses have changed since the student chose them.
import * as store from '../client/store.js';
import { itemsOf } from '../items.js';
import { t } from '../ui/format.js';
import { changeWords } from './change_notice.js';
import { changesIn, currentTerms } from './seen_terms.js';

/**
 * @param {import('../items.js').Sale} event
 * @param {import('../client/server_state.js').Hold} hold
 * @returns {() => {text: string, next: string} | null} what has changed in `event`. Each change is told once
 */
export function heldTerms(event, hold) {
  const items = itemsOf(hold);
  let seen = { ...currentTerms(event, items), ...(hold.offer ? hold.seen : store.journey(event.id).choice?.seen) };
  return () => {
    const words = changesIn(event, { items, seen })
      .filter(({ area }) => items.some((item) => item.area === area))
      .map((change) => changeWords(event, change));
    seen = currentTerms(event, items);
    return words.length ? { text: words.map(({ text, next }) => `${text} ${next}`).join(' '), next: t`Check it, and decide again.` } : null;
  };
}
