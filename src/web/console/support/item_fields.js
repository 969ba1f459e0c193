// Form fields that choose tickets: of a booking, or from an event's stock.
import { el, field } from '../frame/index.js';
import { itemText } from './history_words.js';
import { t } from './words.js';

/** @typedef {import('./history_words.js').Item} Item */

const group = (/** @type {string} */ title, /** @type {Node[]} */ fields) =>
  el('fieldset', { class: 'support-group' }, el('legend', { text: title }), fields);

/**
 * @param {string} title
 * @param {Item[]} items
 */
export function bookedItemFields(title, items) {
  const isSingle = (/** @type {Item} */ item) => item.quantity === 1;
  const fields = items.map((item, i) =>
    field(itemText(item), { name: `item-${i}`, ...(isSingle(item) ? { type: 'checkbox' } : { type: 'number', min: 0, max: item.quantity, value: 0 }) }),
  );
  const controls = fields.map((node) => node.querySelector('input'));
  return {
    node: group(title, fields),
    /** @returns {Item[]} */
    chosen: () =>
      items
        .map((item, i) => ({ ...item, quantity: Number(isSingle(item) ? controls[i].checked : controls[i].value) }))
        .filter((item) => item.quantity > 0),
    chooseAll: () => controls.forEach((control, i) => Object.assign(control, isSingle(items[i]) ? { checked: true } : { value: items[i].quantity })),
  };
}

/** Items as requests name them. */
export const requestItems = (/** @type {Item[]} */ items) =>
  items.map(({ seat, area, quantity, ticketType }) => (seat ? { seat } : { area, quantity, ticketType }));

/**
 * @param {any} event its file
 * @returns {string[][]} the ways to choose, as 'seats:', 'best:CATEGORY' or 'area:AREA', with their titles
 */
function stockChoices(event) {
  const plan = JSON.stringify(event.sections ?? []);
  /** @type {{id: string, name?: string}[]} */
  const seated = event.categories.filter((/** @type {any} */ c) => plan.includes(`"category":${JSON.stringify(c.id)}`));
  /** @type {{id: string, name?: string, cancelled?: boolean}[]} */
  const areas = event.areas ?? [];
  return [
    ...(event.sections?.length ? [['seats:', t`Particular seats`]] : []),
    ...seated.map((category) => [`best:${category.id}`, t`Best available seats: ${category.name || category.id}`]),
    ...areas.filter((area) => !area.cancelled).map((area) => [`area:${area.id}`, area.name || area.id]),
  ];
}

/**
 * One field for each ticket type, since a family's order mixes them.
 * @param {string} title
 * @param {any} event its file
 */
export function stockFields(title, event) {
  /** @type {{id?: string, name?: string}[]} */
  const types = event.ticketTypes?.length ? event.ticketTypes : [{}];
  const named = (/** @type {string} */ label, /** @type {typeof types[0]} */ type) => (type.id ? `${label}: ${type.name || type.id}` : label);
  const kind = field(t`Where`, { name: 'where', options: stockChoices(event) });
  const hint = t`Seat ids with commas between them, such as A-1-1, A-1-2`;
  const seats = types.map((type, i) => field(named(t`Seats`, type), { name: `seats-${i}`, hint: i === 0 ? hint : undefined }));
  const quantities = types.map((type, i) => field(named(t`Quantity`, type), { name: `quantity-${i}`, type: 'number', min: 0, value: i === 0 ? 1 : 0 }));
  const select = kind.querySelector('select');
  const details = el('div', { class: 'stack' });
  const showDetails = () => details.replaceChildren(...(select.value === 'seats:' ? seats : quantities));
  select.addEventListener('change', showDetails);
  showDetails();

  /** @returns {{items: object[], best?: object, text: string}} */
  function chosen() {
    const [how, id] = select.value.split(':');
    const typed = (/** @type {HTMLElement[]} */ fields) => types.map((type, i) => ({ type, value: fields[i].querySelector('input').value }));
    if (how === 'seats') {
      const all = typed(seats).flatMap(({ type, value }) => (value.match(/[^\s,;]+/g) ?? []).map((seat) => ({ type, seat })));
      if (!all.length) throw new Error(t`Name at least one seat.`);
      return { items: all.map(({ type, seat }) => ({ seat, ticketType: type.id })), text: all.map(({ type, seat }) => named(seat, type)).join(', ') };
    }
    const counts = typed(quantities).flatMap(({ type, value }) => (Number(value) > 0 ? [{ type, quantity: Number(value) }] : []));
    if (!counts.length) throw new Error(t`Enter a quantity.`);
    const text = counts.map(({ type, quantity }) => `${named(select.selectedOptions[0].text, type)} × ${quantity}`).join(', ');
    if (how === 'area') return { items: counts.map(({ type, quantity }) => ({ area: id, quantity, ticketType: type.id })), text };
    const ticketTypes = types[0].id ? Object.fromEntries(counts.map(({ type, quantity }) => [type.id, quantity])) : undefined;
    return { items: [], best: { category: id, quantity: counts.reduce((sum, c) => sum + c.quantity, 0), ticketTypes }, text };
  }
  return { node: group(title, [kind, details]), chosen };
}
