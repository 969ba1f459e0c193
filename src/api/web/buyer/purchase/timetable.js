// The week, or the days, of what a buyer has booked and chosen.
import { el } from '../ui/dom.js';
import { dateParts, t } from '../ui/format.js';
import { counted } from './rules.js';

/** @typedef {import('../items.js').Slot} Slot */

/** @type {Record<string, string>} */
const kinds = { booked: t`Booked`, offered: t`Offer`, chosen: t`Selected` };
const aMonday = Date.UTC(2024, 0, 1);

/** @param {{weekday: number, date?: string}} slot */
function dayName({ weekday, date }) {
  const day = { startsAt: date ?? aMonday + weekday * 86_400_000, timeZone: 'UTC' };
  return dateParts(day, date ? { month: 'short', day: 'numeric', weekday: 'short' } : { weekday: 'short' });
}

/** @param {number} minutes */
const timeOf = (minutes) => [Math.floor(minutes / 60) % 24, minutes % 60].map((n) => String(n).padStart(2, '0')).join(':');

/** @param {Slot} slot */
export const slotText = (slot) => `${dayName(slot)} ${timeOf(slot.from)}–${timeOf(slot.until)}`;

/**
 * Its height is fixed, so that the list below it does not move under the buyer's finger.
 * @param {import('../items.js').Sale} event
 * @returns {{node: HTMLElement, show: (buyer: import('./rules.js').Buyer) => void} | null} null if nothing has a time
 */
export function timetable(event) {
  const all = event.areas.flatMap((area) => area.slots ?? []);
  if (!all.length) return null;
  const first = Math.floor(Math.min(...all.map((slot) => slot.from)) / 60) * 60;
  const span = Math.max(...all.map((slot) => slot.until)) - first;
  const share = (/** @type {number} */ minutes) => `${(100 * minutes) / span}%`;
  const keyOf = (/** @type {Slot} */ slot) => slot.date ?? String(slot.weekday);
  const weekdays = new Map(all.filter((slot) => !slot.date).map((slot) => [keyOf(slot), slot]));
  const days = el('div', { class: 'timetable', tabindex: 0, role: 'group', 'aria-label': t`Your timetable` });

  const hours = el('div', { class: 'hours', 'aria-hidden': 'true' });
  for (let at = 0; at < span; at += Math.ceil(span / 360) * 60) {
    const label = el('span', { text: timeOf(first + at) });
    label.style.top = share(at);
    hours.append(label);
  }

  /** @param {{slot: Slot, name: string, kind: string}} lesson */
  function block({ slot, name, kind }) {
    const node = el(
      'li',
      { class: kind, title: `${name}, ${slotText(slot)}` },
      kind === 'offered' ? `${kinds.offered}: ${name}` : name,
      el('span', { class: 'unseen', text: `, ${slotText(slot)}, ${kinds[kind]}` }),
    );
    node.style.top = share(slot.from - first);
    node.style.height = share(slot.until - slot.from);
    return node;
  }

  return {
    node: el('details', { class: 'timetable-part', open: true }, el('summary', { text: t`Your timetable` }), days),
    show({ booked, chosen }) {
      const lessons = Object.entries({ booked: booked.filter((item) => !item.isOffered), offered: booked.filter((item) => item.isOffered), chosen })
        .flatMap(([kind, items]) => counted(event, items).flatMap(({ of }) => (of?.slots ?? []).map((slot) => ({ slot, name: of.name || of.id, kind }))))
        .sort((a, b) => a.slot.from - b.slot.from);
      const columns = [...new Map([...weekdays, ...new Map(lessons.map(({ slot }) => [keyOf(slot), slot]))])];
      columns.sort(([a], [b]) => a.length - b.length || a.localeCompare(b));
      days.replaceChildren(
        hours,
        ...columns.map(([key, slot]) =>
          el('div', { class: 'weekday' }, el('h3', { text: dayName(slot) }), el('ul', {}, lessons.filter((one) => keyOf(one.slot) === key).map(block))),
        ),
      );
    },
  };
}
