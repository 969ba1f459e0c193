// A buyer's waiting lists at one event: positions, offers, and the form to join another list.
import * as api from '../client/api.js';
import { busy, button, el, every, isBusy, say, setText } from '../ui/dom.js';
import { count, itemText, t } from '../ui/format.js';
import { bookedAs, switchToOwner } from '../client/identity.js';
import { nameOf } from '../items.js';
import { askFirst, eventHead, problemBox, timer } from '../ui/parts.js';
import { explain } from '../ui/problems.js';
import { waitingAddress } from '../purchase/catalogue.js';
import { adoptOrders } from '../client/server_state.js';
import * as store from '../client/store.js';
import { listsOnOffer, waitingForm } from './waiting_form.js';

/**
 * @typedef {{entryId: number, area?: string, category?: string, quantity: number, ticketType?: string, state: string, position?: number, skippedFor?: string,
 *   give?: {reservationId: string, items: import('../items.js').Item[]}, offer?: {holdId: string, expiresAt: string}}} Entry
 */

const pollEvery = 5_000;

/** @type {Record<string, string>} */
const outcomes = {
  ACCEPTED: t`You accepted the offer.`,
  EXCHANGED: t`Your booking was exchanged.`,
  DECLINED: t`You declined the offer.`,
  EXPIRED: t`The offer has expired.`,
  LEFT: t`You left this waiting list.`,
  REMOVED: t`The organiser removed you from this waiting list.`,
  CLOSED: t`This waiting list is closed.`,
};

/**
 * @param {HTMLElement} root
 * @param {{id: string, rest: string[], signal: AbortSignal, title: (text: string) => void}} context
 */
export async function mount(root, { id, rest, signal, title }) {
  if (rest[0] === 'token' && rest[1]) {
    switchToOwner(id, rest[1]);
    store.setListToken(id, rest[1]);
    return location.replace(waitingAddress({ id })); // the token stays out of the history
  }
  const eventAddress = `#/event/${encodeURIComponent(id)}`;
  const token = store.journey(id).token ?? store.listToken(id) ?? bookedAs(id)?.token;
  if (!token) return location.replace(eventAddress);
  const [event, availability] = await Promise.all([api.event(id, { signal }), api.availability(id, { signal })]);
  const box = problemBox();
  const list = el('ul', { class: 'entries' });
  /** @type {Map<number, {look: string, node: HTMLElement, position: HTMLElement, stop: AbortController}>} */
  const cards = new Map();
  signal.addEventListener('abort', () => cards.forEach((card) => card.stop.abort()));
  let reads = 0;

  /** @param {Entry} entry */
  async function leave(entry) {
    try {
      await api.call('DELETE', `${api.at(id)}/waiting-list/${entry.entryId}`, { signal, token });
      await refresh();
    } catch (problem) {
      if (!signal.aborted) box.show(problem);
    }
  }

  /**
   * An offer is a hold, so the usual checkout takes it from here.
   * @param {Entry} entry
   * @param {HTMLElement} control
   */
  async function accept({ offer }, control) {
    if (isBusy(control)) return;
    const own = store.journey(id);
    const isBusyElsewhere = own.hold ? own.hold.holdId !== offer.holdId : store.isUnpaid(id) && own.outcome !== 'FAILED';
    if (isBusyElsewhere)
      return box.show({ text: t`You have another order in progress.`, next: t`Complete or release it first.` }, el('a', { class: 'button', href: eventAddress, text: t`Continue to payment` }));
    busy(control, true);
    try {
      const hold = await api.ownHold(id, offer.holdId, token, { signal });
      const paying = hold.amount === 0 && !event.contact && event.payment?.method !== 'external' ? { key: store.newKey(), hold: hold.holdId } : undefined;
      if (!own.hold) store.update(id, { token, hold: { ...hold, offer: true }, paying, reservation: undefined, outcome: undefined });
      location.hash = eventAddress;
    } catch (problem) {
      if (signal.aborted) return;
      busy(control, false);
      box.show(problem);
    }
  }

  /**
   * @param {Entry} entry
   * @param {HTMLElement} position
   * @param {AbortSignal} shown
   * @returns {(HTMLElement | undefined)[]}
   */
  function bodyOf(entry, position, shown) {
    if (entry.state === 'OFFERED') {
      const left = timer(t`The offer ends in`, shown, () => refresh().catch(() => {}));
      const yes = button(t`Accept`, () => accept(entry, yes), { class: 'main' });
      const no = askFirst(t`Decline`, { question: t`Decline? The offer goes to the next person.`, keep: t`Keep it`, sure: t`Yes, decline`, act: () => leave(entry), danger: false });
      left.until(entry.offer.expiresAt);
      return [el('p', { class: 'lead', text: t`It is available, and reserved for you.` }), left.node, el('div', { class: 'actions' }, yes, no)];
    }
    if (entry.state !== 'WAITING') {
      const booking = entry.state === 'EXCHANGED' && el('a', { href: `#/booking/${encodeURIComponent(entry.give.reservationId)}`, text: t`See your booking` });
      return [el('p', { class: 'muted' }, outcomes[entry.state] ?? entry.state, ' ', booking)];
    }
    const given = entry.give?.items.map((item) => itemText(item, event).what).join('; ');
    const out = askFirst(t`Leave the waiting list`, { question: t`Leave? You lose your position.`, keep: t`Stay`, sure: t`Yes, leave`, act: () => leave(entry), danger: false });
    const skipped = entry.skippedFor && el('p', { class: 'small conflict', text: t`You were passed over, and keep your position. ${explain({ code: entry.skippedFor }).text}` });
    return [position, skipped, given && el('p', { class: 'muted small', text: t`In exchange for: ${given}` }), el('div', { class: 'actions' }, out)];
  }

  /** @param {Entry} entry */
  function cardOf(entry) {
    const before = cards.get(entry.entryId);
    const look = JSON.stringify([entry.state, entry.offer, entry.skippedFor]);
    if (before?.look === look) return before;
    before?.stop.abort();
    const name = entry.area ? nameOf(event.areas, entry.area) : nameOf(event.categories, entry.category);
    const heading = [entry.quantity > 1 ? `${name} × ${count(entry.quantity)}` : name, nameOf(event.ticketTypes, entry.ticketType)].filter(Boolean).join(' · ');
    const [position, stop] = [el('p', { class: 'list-position' }), new AbortController()];
    const node = el('li', { class: 'card', 'data-state': entry.state }, el('h2', { text: heading }), bodyOf(entry, position, stop.signal));
    if (entry.state === 'OFFERED') say(`${name}: ${t`It is available, and reserved for you.`}`, true);
    if (entry.state === 'EXCHANGED') adoptOrders(event, { signal, state: 'LEFT' }); // only to store the changed booking
    cards.set(entry.entryId, { look, node, position, stop });
    return cards.get(entry.entryId);
  }

  /** @param {object} [options] */
  async function refresh(options) {
    const read = ++reads;
    /** @type {Entry[]} */
    const entries = await api.waitingList(id, token, { signal, ...options });
    if (read !== reads || signal.aborted) return;
    if (!document.hidden) api.checkIfClosed(id, signal, ...entries.map((entry) => entry.state));
    const rank = (/** @type {Entry} */ entry) => ['WAITING', 'OFFERED'].indexOf(entry.state);
    const nodes = entries
      .sort((a, b) => rank(b) - rank(a) || b.entryId - a.entryId)
      .map((entry) => {
        const card = cardOf(entry);
        if (entry.position) setText(card.position, t`Your position: ${count(entry.position)}`);
        return card.node;
      });
    if (nodes.some((node, i) => node !== list.children[i])) list.replaceChildren(...nodes);
    list.hidden = !nodes.length;
    advice.hidden = !entries.some((entry) => entry.state === 'WAITING');
    if (entries.length) store.setListToken(id, token); // they may have been joined on another device
    title(entries.some((entry) => entry.state === 'OFFERED') ? t`You have an offer from a waiting list` : t`Waiting list`);
  }

  const advice = el('p', { class: 'muted small', text: t`Anything that is returned is offered to the waiting list in order, for a limited time. Your offer appears on this page.` });
  const lists = listsOnOffer(event, availability, rest);
  const onJoined = () => (rest.length ? location.replace(waitingAddress(event)) : refresh().then(() => ((more.open = false), scrollTo(0, 0)), box.show));
  const more = el('details', { class: 'join-list' }, el('summary', { text: t`Join a waiting list` }), lists.length > 0 && waitingForm(event, { lists, asked: rest, token, signal, onJoined }));
  await refresh();
  more.hidden = !lists.length;
  more.open = rest.length > 0 || !cards.size;
  const none = el('p', { text: t`There is no waiting list to join at the moment.`, hidden: lists.length > 0 || cards.size > 0 });
  const back = el('p', {}, el('a', { class: 'button', href: eventAddress, text: t`Back to the event` }));
  root.append(eventHead(event, t`Waiting list`), box.node, ...(rest.length ? [more, list] : [list, more]), none, advice, back);
  // Also while the tab is hidden, where its title tells of an offer.
  every(pollEvery, () => refresh({ tries: 1 }).catch(() => {}), signal);
}
