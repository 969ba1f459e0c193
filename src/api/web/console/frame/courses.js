// What the views of a course registration share.
import { hasCourses } from '../../buyer/items.js';
import { matcher, searchable } from '../../buyer/purchase/search.js';

/** @typedef {import('../../buyer/items.js').Area} Area */

/**
 * Its views show nothing about money.
 * @param {Pick<import('../../buyer/items.js').Sale, 'wording' | 'categories' | 'ticketTypes'>} event its file or its description
 */
export const hasFreeCourses = (event) =>
  hasCourses(event) && !event.categories?.some(({ price }) => price) && !event.ticketTypes?.some(({ prices }) => Object.values(prices ?? {}).some(Boolean));

/** Sections of one course often have the same name. */
export const sectionName = (/** @type {{id: string, name?: string}} */ { id, name = '' }) => (name.includes(id) ? name : name ? `${name} (${id})` : id);

/**
 * @param {Area[]} areas
 * @returns {(query: string) => Area[]} those with every word in their code, name or description; an exact code comes first
 */
export function sectionSearch(areas) {
  /** @type {ReturnType<typeof searchable>[] | undefined} */
  let index;
  return (query) => {
    const code = query.trim().toLowerCase();
    if (!code) return areas;
    index ??= areas.map(({ id, name, description }) => searchable([id, name, description].join(' ')));
    const matches = matcher(query);
    const rank = (/** @type {Area} */ area) => Number(area.id.toLowerCase() !== code);
    return areas.filter((_, i) => matches(index[i])).sort((a, b) => rank(a) - rank(b));
  };
}
