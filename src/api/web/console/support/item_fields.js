// Form fields that choose tickets: of a booking, or from an event's stock.
import { el, field } from '../frame/index.js';
import { Hall } from './hall.js';
import { itemText } from './history_words.js';
import { hasTicketTypes, priceOf } from './prices.js';
import { seatIdsIn, seatPicker } from './seat_picker.js';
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
 * @param {{offersOffSale: boolean, offSaleAdvice: string}} options
 */
export async function stockFields(title, event, { offersOffSale, offSaleAdvice }) {
  const hall = new Hall(event.id, offSaleAdvice);
  if (event.sections?.length) await hall.load();
  /** @type {import('./prices.js').TicketType[]} */
  const types = event.ticketTypes?.length ? event.ticketTypes : [{}];
  const named = (/** @type {string} */ label, /** @type {typeof types[0]} */ type) => (type.id ? `${label}: ${type.name || type.id}` : label);
  const kind = field(t`Where`, { name: 'where', options: stockChoices(event) });
  const hint = t`Tick seats above, or type their ids with commas between them.`;
  const seats = types.map((type, i) => field(named(t`Seats`, type), { name: `seats-${i}`, hint: i === 0 ? hint : undefined }));
  const quantities = types.map((type, i) => field(named(t`Quantity`, type), { name: `quantity-${i}`, type: 'number', min: 0, value: i === 0 ? 1 : 0 }));
  const inputsOf = (/** @type {HTMLElement[]} */ fields) => types.map((type, i) => ({ type, input: fields[i].querySelector('input') }));
  const picker = hall.plan?.seats.length ? seatPicker(hall, event, inputsOf(seats), offersOffSale) : null;
  const select = kind.querySelector('select');
  const details = el('div', { class: 'stack' });
  const showDetails = () => details.replaceChildren(...(select.value === 'seats:' ? [picker?.node ?? '', ...seats] : quantities));
  select.addEventListener('change', showDetails);
  showDetails();

  async function refresh() {
    if (!picker) return;
    await hall.load();
    picker.draw();
  }

  /**
   * @param {string} place in words
   * @param {string} category
   * @param {typeof types[0]} wanted
   */
  function line(place, category, wanted, quantity = 1) {
    const type = hasTicketTypes(event, category) ? wanted : {};
    const price = priceOf(event, category, type);
    if (price === undefined && !type.id) throw new Error(t`The event has changed. Reload the page.`);
    if (price === undefined) throw new Error(t`${place}: the ticket type ${type.name || type.id} is not sold there. Choose another type.`);
    return { ticketType: type.id, quantity, amount: price * quantity, text: type.id ? `${place} (${type.name || type.id})` : place };
  }
  const summary = (/** @type {ReturnType<typeof line>[]} */ lines) => ({
    text: lines.map((one) => one.text).join('; '),
    total: lines.reduce((sum, one) => sum + one.amount, 0),
  });

  async function chosenSeats(/** @type {boolean} */ allowsOffSale) {
    const all = inputsOf(seats).flatMap(({ type, input }) => seatIdsIn(input).map((seat) => ({ type, seat })));
    const ids = all.map(({ seat }) => seat);
    if (!ids.length) throw new Error(t`Name at least one seat.`);
    if (new Set(ids).size < ids.length) throw new Error(t`A seat is named twice. Remove one of the two.`);
    await refresh();
    hall.requireKnown(ids);
    if (!allowsOffSale) hall.requireOnSale(ids);
    const lines = all.map(({ type, seat }) => line(hall.nameOf(seat), hall.plan.byId.get(seat).category, type));
    return { items: lines.map(({ ticketType }, i) => ({ seat: ids[i], ticketType })), ...summary(lines) };
  }

  /** @returns {Promise<{items: object[], best?: object, text: string, total: number}>} */
  async function chosen(allowsOffSale = false) {
    const [how, id] = select.value.split(':');
    if (how === 'seats') return chosenSeats(allowsOffSale);
    const category = how === 'best' ? id : event.areas.find((/** @type {any} */ area) => area.id === id).category;
    const lines = inputsOf(quantities)
      .filter(({ input }) => Number(input.value) > 0)
      .map(({ type, input }) => line(`${select.selectedOptions[0].text} × ${input.value}`, category, type, Number(input.value)));
    if (!lines.length) throw new Error(t`Enter a quantity.`);
    const quantity = lines.reduce((sum, one) => sum + one.quantity, 0);
    const isTyped = Boolean(lines[0].ticketType);
    if (how === 'area') {
      const items = isTyped ? lines.map((one) => ({ area: id, quantity: one.quantity, ticketType: one.ticketType })) : [{ area: id, quantity }];
      return { items, ...summary(lines) };
    }
    const ticketTypes = isTyped ? Object.fromEntries(lines.map((one) => [one.ticketType, one.quantity])) : undefined;
    return { items: [], best: { category, quantity, ticketTypes }, ...summary(lines) };
  }

  /** Throws a refusal again in the page's words, and shows what is free now. */
  async function refused(/** @type {any} */ problem, allowsOffSale = false) {
    if (problem.code === 'SEAT_NOT_AVAILABLE') await refresh();
    hall.rethrow(problem, allowsOffSale);
  }
  return { node: group(title, [kind, details]), chosen, refused };
}
