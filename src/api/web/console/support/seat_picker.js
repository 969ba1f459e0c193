// Picks free seats by section, row and number. The choice is kept in the fields of seat ids, where it can also be typed.
import { count, el, field, money } from '../frame/index.js';
import { priceOf } from './prices.js';
import { t } from './words.js';

/** @typedef {import('./hall.js').Seat} Seat */

export const seatIdsIn = (/** @type {HTMLInputElement} */ input) => /** @type {string[]} */ (input.value.match(/[^\s,;]+/g) ?? []);

/** Keeps the choice if it is still there. Otherwise takes the first that has free seats. */
function fill(/** @type {HTMLSelectElement} */ select, /** @type {{id: string, name: string, free: number}[]} */ choices) {
  const chosen = choices.find((c) => c.id === select.value) ?? choices.find((c) => c.free) ?? choices[0];
  select.replaceChildren(...choices.map((c) => el('option', { value: c.id, text: `${c.name} · ${t`${count(c.free)} available`}` })));
  select.value = chosen.id;
}

/**
 * @param {import('./hall.js').Hall} hall
 * @param {any} event its file
 * @param {{type: import('./prices.js').TicketType, input: HTMLInputElement}[]} lists the seat ids of each ticket type
 * @param {boolean} offersOffSale
 */
export function seatPicker(hall, event, lists, offersOffSale) {
  const fields = [
    field(t`Section`, { name: 'place', options: [] }),
    field(t`Row`, { name: 'row', options: [] }),
    field(t`Ticket type`, { name: 'type', options: lists.map(({ type }, i) => [String(i), type.name || type.id || '']) }),
  ];
  const [places, rows, types] = fields.map((node) => node.querySelector('select'));
  const seats = el('div', { class: 'support-seats', role: 'group', 'aria-label': t`Free seats` });
  const isOffered = (/** @type {Seat} */ seat) => hall.isFree(seat) || (offersOffSale && hall.offSale.has(seat.id));
  const freeIn = (/** @type {{seats: Seat[]}} */ part) => part.seats.filter((seat) => hall.isFree(seat)).length;
  const isChosen = (/** @type {string} */ id) => lists.some(({ input }) => seatIdsIn(input).includes(id));

  function choose(/** @type {string} */ id, /** @type {boolean} */ isWanted) {
    lists.forEach(({ input }, i) => {
      const others = seatIdsIn(input).filter((other) => other !== id);
      input.value = (isWanted && i === types.selectedIndex ? [...others, id] : others).join(', ');
    });
  }

  function seatBox(/** @type {Seat} */ seat) {
    /** @type {HTMLInputElement} */
    const box = el('input', { type: 'checkbox', value: seat.id, on: { change: () => choose(seat.id, box.checked) } });
    box.checked = isChosen(seat.id);
    const price = priceOf(event, seat.category, lists[types.selectedIndex].type);
    const kind = { wheelchair: t`wheelchair`, companion: t`companion`, '': '' }[seat.kind];
    const details = [price !== undefined && money(price, event.currency), kind, !hall.isFree(seat) && (hall.offSale.has(seat.id) ? t`off sale` : t`not free`)].filter(Boolean);
    return el('label', {}, box, el('span', {}, el('strong', { text: `${seat.number} ` }), el('small', { text: details.join(', ') })));
  }

  function draw() {
    const all = hall.plan.places;
    fill(places, all.map((place) => ({ id: place.id, name: place.name, free: freeIn(place) })));
    const place = all[places.selectedIndex];
    fill(rows, place.rows.map((row) => ({ id: row.id, name: row.id, free: freeIn(row) })));
    const offered = place.rows[rows.selectedIndex].seats.filter((seat) => isOffered(seat) || isChosen(seat.id));
    seats.replaceChildren(...(offered.length ? offered.map(seatBox) : [el('p', { class: 'muted', text: t`No seat of this row is free.` })]));
  }

  places.addEventListener('change', () => rows.replaceChildren());
  for (const select of [places, rows, types]) select.addEventListener('change', draw);
  for (const { input } of lists) input.addEventListener('input', draw);
  draw();
  return { node: el('div', { class: 'stack' }, el('div', { class: 'support-picker' }, fields.slice(0, lists.length > 1 ? 3 : 2)), seats), draw };
}
