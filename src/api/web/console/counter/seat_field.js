// Chooses seats on the map. The choice is kept in a field of seat ids, where it can also be typed.
import { el, field, toast } from '../frame/index.js';
import { t } from './words.js';

/**
 * @param {import('./hall.js').Hall} hall has a plan
 * @param {() => void} [onChange]
 */
export function seatField(hall, onChange = () => {}) {
  const typed = field(t`Seat ids`, {
    name: 'seats',
    hint: t`Choose seats on the map, or type their ids with commas between them. Seats that are kept off sale can be chosen too.`,
  });
  const input = typed.querySelector('input');
  const ids = () => [...new Set(input.value.match(/[^\s,;]+/g) ?? [])];

  function set(/** @type {string[]} */ chosen) {
    input.value = chosen.join(', ');
    changed();
  }

  function changed() {
    map.paint();
    onChange();
  }

  const map = hall.map(ids, (seat) => {
    if (ids().includes(seat.id)) set(ids().filter((id) => id !== seat.id));
    else if (hall.isUnsold(seat)) set([...ids(), seat.id]);
    else toast(t`Not free: ${hall.nameOf(seat.id)}. Choose other seats.`);
  });
  input.addEventListener('input', changed);

  return {
    node: el('div', { class: 'stack' }, map.node, typed),
    clear: () => set([]),
    /** Without those that the hall does not have. */
    seats: () => ids().flatMap((id) => hall.seat(id) ?? []),
    /** Throws unless the field names seats, and only seats. */
    check() {
      const unknown = ids().filter((id) => !hall.seat(id));
      if (unknown.length) throw new Error(t`This event has no such seat: ${unknown.join(', ')}. Check the id, or choose the seat on the map.`);
      if (!ids().length) throw new Error(t`Name at least one seat.`);
    },
  };
}
