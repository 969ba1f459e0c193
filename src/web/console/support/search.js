// The Support view. What is searched for stays out of the address, and so out of the browser's history.
import { actionButton, api, card, el, empty, field, form, moment, note, say, table } from '../frame/index.js';
import { customerCards, customerName } from './customer.js';
import { erase, erasureProgress } from './erase.js';
import { t } from './words.js';

/**
 * @typedef {{query: string, event?: string, thorough?: boolean}} Search
 * @typedef {{userId: string, matches: {event: string, eventName?: string, matchedBy: string, reservationId?: string, at: string}[]}} Found
 */

const settlingMs = 2_000;

function matchText(/** @type {string} */ kind) {
  /** @type {Record<string, string>} */
  const kinds = {
    userId: t`User id`,
    email: t`E-mail address`,
    name: t`Name`,
    reservationId: t`Reservation`,
    shortCode: t`Short code`,
    orderId: t`Order`,
    providerId: t`Provider’s id`,
    seat: t`Seat`,
  };
  return kinds[kind] ?? kind;
}

/** @returns {HTMLElement[]} */
function gapNotes(/** @type {any} */ { missingPartitions, indexingPartitions, missingEvents = [], truncated }) {
  const texts = [
    missingPartitions.length > 0 && t`Results may be missing: partitions ${missingPartitions.join(', ')} did not answer. Search again in a moment.`,
    indexingPartitions.length > 0 && t`Results may be missing: partitions ${indexingPartitions.join(', ')} are still indexing. Search again in a moment.`,
    missingEvents.length > 0 && t`These events did not answer: ${missingEvents.join(', ')}. Search again in a moment.`,
    truncated && t`There is more than is shown. Name an event to narrow it down.`,
  ];
  return texts.filter(Boolean).map((text) => note(text, 'warn'));
}

/**
 * @param {Found[]} customers
 * @param {(user: string) => Promise<void>} open
 */
function customerList(customers, open) {
  const distinct = (/** @type {string[]} */ texts) => [...new Set(texts)].join(', ');
  const who = (/** @type {Found} */ { userId, matches }) =>
    userId
      ? actionButton(customerName(userId), () => open(userId), { class: 'small' })
      : [t`Restored booking without an owner`, el('small', {}, el('code', { text: distinct(matches.map((m) => m.reservationId)) }))];
  const columns = [
    { title: t`Customer`, cell: who },
    { title: t`Events`, cell: (/** @type {Found} */ c) => distinct(c.matches.map((m) => m.eventName ?? m.event)) },
    { title: t`Found by`, cell: (/** @type {Found} */ c) => distinct(c.matches.map((m) => matchText(m.matchedBy))) },
    { title: t`Latest`, cell: (/** @type {Found} */ c) => moment(c.matches[0].at) },
  ];
  return card(t`Choose a customer`, table(t`Customers`, columns, customers));
}

export async function showSearch(/** @type {import('../frame/index.js').Context} */ { root, signal, query }) {
  const results = el('div', { class: 'stack' });
  let shown = new AbortController();
  signal.addEventListener('abort', () => shown.abort());

  /** A late answer must not replace what the operator has asked for since. */
  function showNext() {
    shown.abort();
    shown = new AbortController();
    return shown.signal;
  }

  /**
   * @param {string} userId
   * @param {Search} search
   * @param {HTMLElement[]} notes of the search
   */
  async function openCustomer(userId, { event, thorough }, notes) {
    const own = showNext();
    async function load() {
      const customer = await api('POST', '/customers/history', { body: { userId, event, thorough }, signal: own });
      results.replaceChildren(...notes, ...gapNotes(customer), ...customerCards(customer, { reload, erase: eraseCustomer }));
      results.querySelector('h2').focus({ preventScroll: true });
      return JSON.stringify(customer).includes('"PENDING"');
    }
    /** Most refunds succeed within a moment, so a pending one is worth one more look. */
    async function reload() {
      if (await load()) setTimeout(() => document.querySelector('dialog') || load().catch(() => {}), settlingMs);
    }
    async function eraseCustomer() {
      const erasure = await erase(userId);
      if (!erasure) return;
      searchForm.reset();
      results.replaceChildren(erasureProgress(erasure, showNext()));
    }
    await load();
  }

  async function find(/** @type {Search} */ search) {
    const own = showNext();
    results.replaceChildren();
    const found = await api('POST', '/customers/search', { body: search, signal: own });
    /** @type {Found[]} */
    const customers = found.customers;
    const notes = gapNotes(found);
    const open = (/** @type {string} */ user) => openCustomer(user, search, notes);
    if (customers.length === 1 && customers[0].userId) return open(customers[0].userId);
    say(t`Customers found: ${customers.length}`);
    if (customers.length) return results.replaceChildren(...notes, customerList(customers, open));
    const hasSearchedQueues = search.event || search.thorough;
    const nobody = empty(
      t`No customer found`,
      hasSearchedQueues ? t`The whole text must match. Check the spelling.` : t`The whole text must match, and a seat needs its event. People who only queued take longer to find.`,
      !hasSearchedQueues && actionButton(t`Search the queues too`, () => find({ ...search, thorough: true })),
    );
    results.replaceChildren(...notes, nobody);
  }

  const reservation = query.get('reservation');
  const fields = [
    field(t`Customer`, { name: 'query', type: 'search', required: true, maxlength: 512, spellcheck: 'false', value: reservation }),
    field(t`Event id (optional)`, { name: 'event', spellcheck: 'false', autocapitalize: 'none' }),
  ];
  const searchForm = form(fields, t`Search`, (values) => find({ query: values.query, event: values.event.trim() || undefined }));
  searchForm.classList.add('support-search');
  const hint = el('p', { class: 'muted small', text: t`User id, e-mail address, name, reservation id, short code, order id, provider’s id, or seat.` });
  root.append(card('', searchForm, hint), results);
  if (reservation) searchForm.querySelector('button').click();
  else searchForm.querySelector('input').focus();
}
