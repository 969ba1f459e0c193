// A buyer's entries in the waiting lists of one event, with their positions and offers, kept up to date.
import * as api from '../client/api.js';
import { claimsOf } from '../client/claims.js';
import { refreshCatalogue } from '../courses/live_catalogue.js';
import { currentTerms } from '../courses/seen_terms.js';
import { areaFacts } from '../purchase/area_row.js';
import { button, el, every, say, setText } from '../ui/dom.js';
import { itemText } from './order_text.js';
import { count, t } from '../ui/format.js';
import { byId, hasCourses, nameOf } from '../items.js';
import { askFirst } from '../ui/parts.js';
import { explain } from '../ui/problems.js';
import { adoptBookings, adoptOrders } from '../client/server_state.js';
import * as store from '../client/store.js';
import { ruleWords } from '../purchase/refusals.js';
import { labelled } from '../purchase/fields.js';
import { areasMeeting, unmetOf } from '../purchase/requirements.js';
import { giveField } from './give_field.js';
import { offerBody } from './offer.js';
import { partnerField } from './waiting_form.js';

/**
 * @typedef {{entryId: number, area?: string, category?: string, quantity: number, ticketType?: string, state: string, position?: number, skippedFor?: string, slowedUntil?: string,
 *   termsChanged?: boolean, signedOut?: boolean, with?: import('../items.js').Item[], blockedBy?: import('../purchase/rules.js').Refusal,
 *   give?: {reservationId: string, items: import('../items.js').Item[]}, offer?: {holdId: string, expiresAt: string}}} Entry
 */

const pollEvery = 5_000;

/** @type {() => Record<string, string>} */
const outcomes = () => ({
  ACCEPTED: t('You accepted the offer.'),
  EXCHANGED: t('Your booking was exchanged.'),
  DECLINED: t('You declined the offer.'),
  EXPIRED: t('The offer has expired.'),
  LEFT: t('You left this waiting list.'),
  REMOVED: t('The organiser removed you from this waiting list.'),
  CLOSED: t('This waiting list is closed.'),
});

/** @param {{code: string}} problem of leaving a list or declining an offer */
export const explainLeaving = (problem) =>
  problem.code === 'PREVIEW_OUTDATED' ? { text: t('Your entry on the waiting list has changed meanwhile, so nothing was done.'), next: t('Check it, and decide again.') } : problem;

/** @type {(list: HTMLElement, nodes: HTMLElement[]) => void} */
function fill(list, nodes) {
  if (nodes.length !== list.children.length || nodes.some((node, i) => node !== list.children[i])) list.replaceChildren(...nodes);
  list.hidden = !nodes.length;
}

/**
 * @param {import('../items.js').Sale} event
 * @param {{token: string, signal: AbortSignal, box: {show: Function}, onRead: (entries: Entry[]) => void, offers?: HTMLElement}} options
 *   `offers`: a list of their own for the offers
 * @returns {{node: HTMLElement, refresh: () => Promise<void>}}
 */
export function waitingEntries(event, { token, signal, box, onRead, offers }) {
  const { id } = event;
  const list = el('ul', { class: 'entries' });
  /** @type {Map<number, {look: string, node: HTMLElement, position: HTMLElement, stop: AbortController, hasChanged?: boolean}>} */
  const cards = new Map();
  signal.addEventListener('abort', () => cards.forEach((card) => card.stop.abort()));
  let reads = 0;

  const readAreas = async () => (hasCourses(event) ? refreshCatalogue(event, { signal }) : (event.areas = (await api.event(id, { signal })).areas));
  const factsOf = (/** @type {Entry} */ { area }) => (byId(event.areas, area) ? areaFacts(byId(event.areas, area)).join(' · ') : '');

  /** @type {(entry: Entry, seen: string) => Promise<void>} */
  async function resume(entry, seen) {
    try {
      await readAreas();
      if (factsOf(entry) === seen) await api.call('POST', `${api.at(id)}/waiting-list/${entry.entryId}/resume`, { signal, token });
      else box.show(explainLeaving({ code: 'PREVIEW_OUTDATED' }));
      await refresh();
    } catch (problem) {
      if (!signal.aborted) box.show(problem);
    }
  }

  /** @type {(entry: Entry, body: Pick<Entry, 'give' | 'with'>) => Promise<unknown>} */
  const edit = (entry, body) => api.call('PUT', `${api.at(id)}/waiting-list/${entry.entryId}`, { signal, token, body, expect: 'entryId' });

  /** Says what would make the list pass the buyer over, and lets them name something to give up, or another lab. */
  function obstacle(/** @type {Entry} */ entry) {
    const { code, conflictsWith, item } = entry.blockedBy;
    const kept = (entry.with ?? []).filter((other) => code !== 'EVENT_CLOSED' || other.area !== item?.area);
    const unmet = entry.area && ['EVENT_CLOSED', 'REQUIREMENT_MISSING'].includes(code) ? unmetOf(event, entry, [...store.itemsAt(id), ...kept]) : [];
    const partners = unmet.map((group) => partnerField(areasMeeting(event, group).filter((area) => area.id !== item?.area), undefined));
    const field = code !== 'NOT_ELIGIBLE' && !partners.length && giveField(event, conflictsWith);
    function save() {
      const others = [...kept, ...partners.map((one) => ({ area: one.value }))];
      return edit(entry, { give: field ? field.value([entry, ...others]) : entry.give, with: others.length ? others : undefined })
        .then(() => refresh())
        .catch((problem) => signal.aborted || box.show(problem));
    }
    const why = (ruleWords(event, entry.blockedBy) ?? explain(entry.blockedBy)).text;
    return el(
      'div',
      { class: 'obstacle' },
      el('p', { class: 'small conflict', text: `${t('As things are, you would be passed over at your turn.')} ${why}` }),
      partners.map((one, i) => labelled(t('Together with: {items}', { items: nameOf(event.groups, unmet[i]) }), one)),
      field && field.node,
      (field || partners.some((one) => one.length)) && el('div', { class: 'actions' }, button(t('Save, and keep my position'), save, { class: 'main' })),
    );
  }

  /** @param {Entry} entry */
  async function leave(entry) {
    try {
      await api.call('DELETE', `${api.at(id)}/waiting-list/${entry.entryId}?expect=${entry.state}`, { signal, token });
      await refresh();
    } catch (problem) {
      if (!signal.aborted) box.show(explainLeaving(problem));
      await refresh().catch(() => {});
    }
  }

  /**
   * @param {Entry} entry
   * @param {HTMLElement} position
   * @param {AbortSignal} shown
   * @returns {(HTMLElement | undefined)[]}
   */
  function bodyOf(entry, position, shown) {
    if (entry.state === 'OFFERED')
      return offerBody(entry.offer, { event: id, token, signal: shown, box, seen: currentTerms(event, [entry]), decline: () => leave(entry), onExpiry: () => refresh().catch(() => {}) });
    if (entry.state !== 'WAITING') {
      const booking = entry.state === 'EXCHANGED' && el('a', { href: `#/booking/${encodeURIComponent(entry.give.reservationId)}`, text: t('See your booking') });
      return [el('p', { class: 'muted' }, outcomes()[entry.state] ?? entry.state, ' ', booking)];
    }
    const given = entry.give?.items.map((item) => itemText(item, event).what).join('; ');
    const out = askFirst(t('Leave the waiting list'), { question: t('Leave? You lose your position.'), keep: t('Stay'), sure: t('Yes, leave'), act: () => leave(entry), danger: false });
    const delay = entry.slowedUntil
      ? t('Many people have joined from your network, so others may get their offers first.')
      : entry.skippedFor && t('You were passed over, and keep your position. {reason}', { reason: entry.blockedBy ? '' : explain({ code: entry.skippedFor }).text });
    const skipped = delay && el('p', { class: 'small conflict', text: delay });
    const isPaused = given && entry.termsChanged;
    const changed = entry.termsChanged && el('p', { class: 'small conflict' }, t('Its times or credits have changed.'), ' ', isPaused && t('Nothing is swapped until you accept that.'));
    const seen = factsOf(entry);
    const accept = isPaused && button(t('Accept the change'), () => resume(entry, seen), { class: 'main' });
    const together = entry.with && el('p', { class: 'muted small', text: t('Together with: {items}', { items: entry.with.map((item) => itemText(item, event).what).join('; ') }) });
    return [position, together, changed, skipped, entry.blockedBy && obstacle(entry), given && el('p', { class: 'muted small', text: t('In exchange for: {items}', { items: given }) }), el('div', { class: 'actions' }, accept, out)];
  }

  /** @param {Entry} entry */
  function cardOf(entry) {
    const before = cards.get(entry.entryId);
    const look = JSON.stringify([entry.state, entry.offer, entry.skippedFor, entry.give, entry.blockedBy, entry.blockedBy && store.itemsAt(id), entry.state === 'WAITING' && entry.termsChanged && factsOf(entry)]); // accepting an offer checks its terms
    if (before?.look === look) return before;
    before?.stop.abort();
    const name = entry.area ? nameOf(event.areas, entry.area) : nameOf(event.categories, entry.category);
    const heading = [entry.quantity > 1 ? `${name} × ${count(entry.quantity)}` : name, nameOf(event.ticketTypes, entry.ticketType)].filter(Boolean).join(' · ');
    const [position, stop] = [el('p', { class: 'list-position' }), new AbortController()];
    const showsFacts = entry.termsChanged || (hasCourses(event) && entry.state === 'OFFERED');
    const facts = showsFacts && el('p', { class: 'muted small', text: factsOf(entry) });
    const node = el('li', { class: 'card', 'data-state': entry.state }, el('h2', { text: heading }), facts, bodyOf(entry, position, stop.signal));
    if (entry.state === 'OFFERED') say(`${name}: ${t('It is available, and reserved for you.')}`, true);
    if (entry.state === 'EXCHANGED') adoptOrders(event, { signal, state: 'LEFT' }); // only to store the changed booking
    cards.set(entry.entryId, { look, node, position, stop, hasChanged: entry.termsChanged });
    return cards.get(entry.entryId);
  }

  /** @param {object} [options] */
  async function refresh(options) {
    const read = ++reads;
    /** @type {Entry[]} */
    const entries = await api.waitingList(id, token, { signal, ...options });
    if (entries.some((entry) => entry.termsChanged && entry.state === 'WAITING' && !cards.get(entry.entryId)?.hasChanged)) await readAreas();
    if (read === 1 && entries.some((entry) => entry.blockedBy)) await adoptBookings(event, token, signal);
    const paused = entries.find((entry) => entry.signedOut && entry.state === 'WAITING');
    if (paused) await edit(paused, { give: paused.give, with: paused.with }).catch(() => {}); // the buyer has signed in again, so their swaps go on
    if (read !== reads || signal.aborted) return;
    if (!document.hidden) api.checkIfClosed(id, signal, ...entries.map((entry) => entry.state));
    const rank = (/** @type {Entry} */ entry) => ['WAITING', 'OFFERED'].indexOf(entry.state);
    const nodes = entries
      .sort((a, b) => rank(b) - rank(a) || b.entryId - a.entryId)
      .map((entry) => {
        const card = cardOf(entry);
        if (entry.position) setText(card.position, t('Your position: {position}', { position: count(entry.position) }));
        return card.node;
      });
    const apart = nodes.filter((node) => offers && node.dataset.state === 'OFFERED');
    if (offers) fill(offers, apart);
    fill(list, nodes.slice(apart.length));
    if (entries.length && !claimsOf(token).adr) store.setListToken(id, token); // they may have been joined on another device
    onRead(entries);
  }

  // Also while the tab is hidden, where its title tells of an offer.
  every(pollEvery, () => refresh({ tries: 1 }).catch(() => {}), signal);
  return { node: list, refresh };
}
