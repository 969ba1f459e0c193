// Finds the part of a saved selection that the node accepts. A hold is all or nothing, so each refusal takes one section out.
// Needs no DOM. Equal selections and answers give equal attempts, so a reload or a second device repeats the same requests.
import { missingRequirement } from '../purchase/requirements.js';
import { brokenRule } from '../purchase/rules.js';
import { changesIn } from './seen_terms.js';

/**
 * @typedef {import('../items.js').Sale} Sale
 * @typedef {import('../items.js').Item} Item
 * @typedef {Partial<import('../purchase/rules.js').Refusal>} Refusal
 * @typedef {{area: string, refusal: Refusal}} Miss
 * @typedef {Omit<import('../purchase/rules.js').Buyer, 'chosen'>} Student
 * @typedef {{hold: (items: Item[], attempt: number) => Promise<any>, fullAreas: () => Promise<string[]>}} Requests
 */

/** These are about a section, but do not name it when the section itself refuses in a race. */
const sectionCodes = ['SEAT_NOT_AVAILABLE', 'RESERVED_FOR_WAITING_LIST', 'RESERVED_FOR_GROUP', 'SALE_STOPPED', 'LIMIT_PER_USER', 'CREDITS_EXCEEDED', 'TICKET_TYPE_SOLD_OUT'];

/**
 * A student's booking uses their selection up, also a copy on another device. Otherwise that would add a dropped course again.
 * @type {(selection: {at?: number} | undefined, orders: {createdAt: string, state: string, method?: string, fromSelection?: boolean}[]) => boolean}
 */
export const isUsedUp = (selection, orders) => orders.some((order) => order.state !== 'FAILED' && order.method !== 'box_office' && !order.fromSelection && Date.parse(order.createdAt) > selection?.at);

/** @type {(event: Sale, selection: Parameters<typeof changesIn>[1], booked: Item[]) => Item[]} those that are as seen, and not yet booked */
export function readyItems(event, selection, booked) {
  const excluded = new Set([...changesIn(event, selection), ...booked].map(({ area }) => area));
  return (selection?.items ?? []).filter(({ area }) => area && !excluded.has(area));
}

/**
 * Of two sections that exclude each other, the one that was saved first wins, unless the node has refused it, or it lacks its lab or lecture.
 * @type {(event: Sale, student: Student, items: Item[], refused: Map<string, Refusal>) => {chosen: Item[], missed: Miss[]}}
 */
function nextAttempt(event, student, items, refused) {
  /** @type {ReturnType<typeof nextAttempt>} */
  const { chosen, missed } = { chosen: [], missed: [] };
  for (const item of items) {
    const refusal = refused.get(item.area) ?? brokenRule(event, { ...student, chosen }, item);
    if (refusal) missed.push({ area: item.area, refusal });
    else chosen.push(item);
  }
  const lack = chosen.map((item) => missingRequirement(event, item, [...student.booked, ...chosen])).find(Boolean);
  return lack ? nextAttempt(event, student, items, new Map(refused).set(lack.item.area, lack)) : { chosen, missed };
}

/**
 * Throws a problem that it cannot attribute to a section.
 * @type {(event: Sale, student: Student, items: Item[], requests: Requests) => Promise<{hold?: any, missed: Miss[]}>}
 */
export async function holdWhatFits(event, student, items, { hold, fullAreas }) {
  /** @type {Map<string, Refusal>} */
  const refused = new Map();
  /** @type {Miss[]} after a refusal that names no section, each is left out in turn */
  let suspects = [];
  for (let attempt = 0; ; ++attempt) {
    const excluded = suspects.length ? new Map(refused).set(suspects[0].area, suspects[0].refusal) : refused;
    const { chosen, missed } = nextAttempt(event, student, items, excluded);
    if (!chosen.length) return { missed };
    try {
      return { hold: await hold(chosen, attempt), missed };
    } catch (problem) {
      const areas = chosen.map((item) => item.area);
      const among = (/** @type {string[]} */ ids) => areas.filter((area) => ids.includes(area));
      let blamed = among([problem.body?.item?.area]);
      if (!blamed.length && !sectionCodes.includes(problem.code)) throw problem;
      if (!blamed.length && areas.length === 1) blamed = areas;
      for (const area of blamed) refused.set(area, problem.body);
      const full = blamed.length ? [] : among(await fullAreas());
      for (const area of full) refused.set(area, { code: 'SEAT_NOT_AVAILABLE' });
      if (blamed.length || full.length) suspects = [];
      else if (suspects.length === 1) throw problem;
      else suspects = suspects.length ? suspects.slice(1) : areas.reverse().map((area) => ({ area, refusal: problem.body }));
    }
  }
}
