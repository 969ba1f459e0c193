// Form fields that choose tickets: of a booking, or from an event's stock.
import { el, field, money } from '../frame/index.js';
import { itemText } from './item_words.js';
import { seatField } from './seat_field.js';
import { t } from './words.js';

/**
 * @typedef {import('./item_words.js').Item} Item
 * @typedef {import('./hall.js').Hall} Hall
 * @typedef {{items: object[], best?: object}} Wanted as a request names it
 */

export const group = (/** @type {string} */ title, /** @type {Node[]} */ fields) =>
  el('fieldset', { class: 'counter-group' }, el('legend', { text: title }), fields);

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
  items.map(({ seat, area, quantity, ticketType }) => (seat ? { seat, ticketType } : { area, quantity, ticketType }));

/**
 * @param {Hall} hall
 * @param {string} category
 * @returns {string[][]} the ids of the ticket types that are sold there, with their names and prices
 */
const typesIn = ({ sale }, category) =>
  (sale.ticketTypes ?? [])
    .filter(({ prices }) => prices[category] !== undefined)
    .map(({ id, name, prices }) => [id, `${name || id} · ${money(prices[category], sale.currency)}`]);

/** Seats on the map, each with its ticket type. */
function particularSeats(/** @type {Hall} */ hall) {
  /** @type {Map<string, string>} by seat id */
  const typeOf = new Map();
  const typeFields = el('div', { class: 'counter-types' });
  const seats = seatField(hall, showTypes);

  function showTypes() {
    const fields = seats.seats().flatMap(({ id, category }) => {
      const options = typesIn(hall, category);
      const change = (/** @type {{target: HTMLSelectElement}} */ { target }) => typeOf.set(id, target.value);
      return options.length ? field(hall.nameOf(id), { name: `type-${id}`, options, value: typeOf.get(id), on: { change } }) : [];
    });
    typeFields.replaceChildren(...fields);
  }

  return {
    nodes: [seats.node, typeFields],
    /** @returns {Wanted} */
    wanted() {
      seats.check();
      return { items: seats.seats().map(({ id, category }) => ({ seat: id, ticketType: typeOf.get(id) ?? typesIn(hall, category)[0]?.[0] })) };
    },
  };
}

/**
 * One field for each ticket type, since a family's order mixes them.
 * @param {Hall} hall
 * @param {string} category
 * @param {string} [area] without it, the best seats of the category
 */
function quantities(hall, category, area) {
  const sold = typesIn(hall, category);
  const types = sold.length ? sold : [[]];
  const nodes = types.map(([, name], i) => field(name ?? t`Quantity`, { name: `quantity-${i}`, type: 'number', min: 0, value: i === 0 ? 1 : 0 }));
  return {
    nodes,
    /** @returns {Wanted} */
    wanted() {
      const lines = types.map(([ticketType], i) => ({ ticketType, quantity: Number(nodes[i].querySelector('input').value) })).filter((line) => line.quantity > 0);
      if (!lines.length) throw new Error(t`Enter a quantity.`);
      if (area) return { items: lines.map((line) => ({ area, ...line })) };
      const ticketTypes = sold.length ? Object.fromEntries(lines.map((line) => [line.ticketType, line.quantity])) : undefined;
      return { items: [], best: { category, quantity: lines.reduce((sum, line) => sum + line.quantity, 0), ticketTypes } };
    },
  };
}

/**
 * @param {string} title
 * @param {Hall} hall
 */
export function stockFields(title, hall) {
  const { categories, areas } = hall.sale;
  const seats = hall.plan && particularSeats(hall);
  /** @type {[string, string, () => ReturnType<typeof quantities>][]} */
  const ways = [];
  if (seats) ways.push(['seats:', t`Particular seats`, () => seats]);
  for (const { id, name } of categories) if (hall.plan?.categories.includes(id)) ways.push([`best:${id}`, t`Best available seats: ${name || id}`, () => quantities(hall, id)]);
  for (const { id, name, category, cancelled } of areas) if (!cancelled) ways.push([`area:${id}`, name || id, () => quantities(hall, category, id)]);
  if (!ways.length) throw new Error(t`This event has nothing to sell.`);
  const where = field(t`Where`, { name: 'where', options: ways.map(([value, text]) => [value, text]) });
  const select = where.querySelector('select');
  const details = el('div', { class: 'stack' });
  /** @type {ReturnType<typeof quantities>} */
  let shown;
  function showDetails() {
    shown = ways[select.selectedIndex][2]();
    details.replaceChildren(...shown.nodes);
  }
  select.addEventListener('change', showDetails);
  showDetails();
  return { node: group(title, [where, details]), wanted: () => shown.wanted() };
}
