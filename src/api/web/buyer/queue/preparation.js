// What a person can do before their turn: prepare a selection, and look after their waiting lists.
import { syncEvent } from '../client/account.js';
import * as api from '../client/api.js';
import { el, every, say, setText } from '../ui/dom.js';
import { t } from '../ui/format.js';
import { coursesAddress, hasCourses } from '../items.js';
import { problemBox } from '../ui/parts.js';
import { loadPurchase, preloadPurchase } from '../purchase_loader.js';
import * as store from '../client/store.js';

/**
 * Nothing is loaded until the person opens it: most people in a long line need no updates of the stock.
 * @param {import('../items.js').Sale} event
 * @param {AbortSignal} signal
 * @returns {HTMLElement}
 */
export function preparation(event, signal) {
  const body = el('div', { class: 'view', 'data-loading': t('Loading…') });
  const node = el('details', { class: 'preparation' }, el('summary', { text: t('Prepare your selection while you wait') }), body);
  let open = new AbortController();
  const showAgain = () => node.dispatchEvent(new Event('toggle'));
  let isAsked = false; // opened by the person, not restored after a reload
  node.firstChild.addEventListener('click', () => (isAsked = true));
  signal.addEventListener('abort', () => open.abort());
  node.addEventListener('toggle', async () => {
    open.abort();
    body.replaceChildren();
    if (signal.aborted) return;
    store.update(event.id, { preparing: node.open || undefined });
    if (!node.open) return;
    open = new AbortController();
    const shown = open.signal;
    try {
      const [purchase] = await Promise.all([loadPurchase(shown), syncEvent(event)]);
      if (shown.aborted) return;
      const started = purchase.prepare(body, event, shown, showAgain);
      if (isAsked) node.scrollIntoView(); // now: once the stock has arrived, the person may be choosing already
      await started;
    } catch (problem) {
      if (shown.aborted) return;
      const box = problemBox();
      body.replaceChildren(box.node);
      box.show(problem);
    }
  });
  // The person may have chosen on another device meanwhile.
  const catchUp = async () => {
    const saved = () => JSON.stringify(store.journey(event.id).choice?.items?.map((/** @type {import('../items.js').Item} */ item) => [item.seat ?? item.area, item.quantity ?? 1, store.journey(event.id).choice.seen?.[item.area]]));
    const before = saved();
    if (node.open && !document.hidden) await syncEvent(event);
    if (saved() !== before && store.journey(event.id).choiceSavedAt === 1) showAgain();
  };
  for (const name of ['focus', 'visibilitychange']) addEventListener(name, catchUp, { signal });
  node.open = Boolean(store.journey(event.id).preparing);
  return node;
}

/** Not for a student who has queued for a swap or a waiting list. */
export const submitsAtTurn = (/** @type {string} */ id) => store.wordingAt(id) === 'courses' && !store.journey(id).resume && !store.rebooking(id);

export const hasSelectionToSubmit = (/** @type {string} */ id) => submitsAtTurn(id) && store.journey(id).choice?.items?.length > 0;

/**
 * @param {import('../items.js').Sale} event
 * @param {HTMLElement | null} prepare the view's `preparation`
 * @param {AbortSignal} signal
 * @returns {HTMLElement} what will happen to a student's saved selection
 */
export function savedCourses(event, prepare, signal) {
  const node = el('div', { class: 'warnings saved-courses', hidden: true });
  if (prepare && hasCourses(event)) preloadPurchase().then((purchase) => signal.aborted || purchase.showSavedCourses(node, event, prepare, signal), () => {});
  return node;
}

/** @param {import('../items.js').Sale} event */
export const coursesLink = (event) => hasCourses(event) && el('p', { class: 'list-link' }, el('a', { href: coursesAddress(event), text: t('My timetable') }));

/**
 * A link to the person's waiting lists, which tells of an offer. Hidden while they have joined none.
 * @param {import('../items.js').Sale} event
 * @param {AbortSignal} signal
 * @returns {HTMLElement}
 */
export function waitingListLink(event, signal) {
  const link = el('a', { href: `#/waiting/${encodeURIComponent(event.id)}`, text: t('Your waiting lists') });
  const node = el('p', { class: 'list-link', hidden: !store.listToken(event.id) }, link);
  const look = async () => {
    const token = store.listToken(event.id);
    node.hidden = !token;
    if (!token) return;
    /** @type {{state: string}[]} */
    const entries = await api.waitingList(event.id, token, { signal, tries: 1 });
    const hasOffer = entries.some((entry) => entry.state === 'OFFERED');
    const text = hasOffer ? t('You have an offer from a waiting list') : t('Your waiting lists');
    if (hasOffer && text !== link.textContent) say(text, true);
    setText(link, text);
    node.classList.toggle('message', hasOffer);
  };
  syncEvent(event).then(look).catch(() => {});
  every(15_000, () => document.hidden || look().catch(() => {}), signal);
  return node;
}
