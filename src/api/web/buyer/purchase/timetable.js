// The week, or the days, of what a buyer has booked and chosen.
import { el } from '../ui/dom.js';
import { dateParts, t } from '../ui/format.js';
import { counted } from './rules.js';

/**
 * @typedef {import('../items.js').Slot} Slot
 * @typedef {{slot: Slot, name: string, kind: string}} Lesson
 */

/** @type {Record<string, string>} */
const kinds = { booked: t`Booked`, offered: t`Offer`, chosen: t`Selected` };
const aMonday = Date.UTC(2024, 0, 1);

/** @type {Map<string, string>} formatting is slow, and a catalogue has few different days */
const dayTexts = new Map();

/**
 * @param {string | number} startsAt
 * @param {Intl.DateTimeFormatOptions} options
 */
function dayText(startsAt, options) {
  const key = startsAt + Object.keys(options).join();
  if (!dayTexts.has(key)) dayTexts.set(key, dateParts({ startsAt, timeZone: 'UTC' }, options));
  return dayTexts.get(key);
}

/** @param {{weekday: number, date?: string}} slot */
const dayName = ({ weekday, date }) =>
  date ? dayText(date, { month: 'short', day: 'numeric', weekday: 'short' }) : dayText(aMonday + weekday * 86_400_000, { weekday: 'short' });

/** @param {number} minutes */
const timeOf = (minutes) => [Math.floor(minutes / 60) % 24, minutes % 60].map((n) => String(n).padStart(2, '0')).join(':');

/** @param {Slot} slot */
export function slotText(slot) {
  const [first, last] = [slot.firstDate, slot.lastDate].map((date) => date && dayText(date, { month: 'short', day: 'numeric' }));
  const dates = first && last ? ` (${first} – ${last})` : first ? ` (${t`from ${first}`})` : last ? ` (${t`until ${last}`})` : '';
  return `${dayName(slot)} ${timeOf(slot.from)}–${timeOf(slot.until)}${dates}`;
}

/**
 * Its height is fixed, so that the list below it does not move under the buyer's finger.
 * @param {import('../items.js').Sale} event
 * @returns {{node: HTMLElement, show: (buyer: import('./rules.js').Buyer) => void} | null} null if nothing has a time
 */
export function timetable(event) {
  const all = event.areas.flatMap((area) => area.slots ?? []);
  if (!all.length) return null;
  const first = Math.floor(all.reduce((least, slot) => Math.min(least, slot.from), Infinity) / 60) * 60;
  const span = all.reduce((most, slot) => Math.max(most, slot.until), 0) - first;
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

  /**
   * Lessons of different weeks can have the same time, and then stand side by side.
   * @param {Lesson[]} lessons of one day, by their start
   */
  function blocks(lessons) {
    /** @type {number[]} */
    const ends = [];
    const lanes = lessons.map(({ slot }) => {
      const lane = [...ends, 0].findIndex((end) => end <= slot.from);
      ends[lane] = slot.until;
      return lane;
    });
    return lessons.map((lesson, i) => {
      const isAlone = lessons.every(({ slot }, k) => k === i || slot.until <= lesson.slot.from || lesson.slot.until <= slot.from);
      const node = block(lesson);
      if (!isAlone) Object.assign(node.style, { left: `${(100 * lanes[i]) / ends.length}%`, width: `${100 / ends.length}%` });
      return node;
    });
  }

  /** @param {Lesson} lesson */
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
          el('div', { class: 'weekday' }, el('h3', { text: dayName(slot) }), el('ul', {}, blocks(lessons.filter((one) => keyOf(one.slot) === key)))),
        ),
      );
    },
  };
}
