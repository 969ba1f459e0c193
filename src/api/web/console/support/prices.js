// Prices by the event file, as the node computes them.

/** @typedef {{id?: string, name?: string, price?: number, prices?: Record<string, number>}} TicketType `{}` in an event without any */

/** @returns {number | undefined} undefined if the type is not sold in the category */
function listedPrice(/** @type {any} */ category, /** @type {TicketType} */ type) {
  if (category.ticketTypes && !category.ticketTypes.includes(type.id)) return undefined;
  const prices = new Map(Object.entries(type.prices ?? {}));
  return prices.size ? prices.get(category.id) : (type.price ?? category.price);
}

const categoryOf = (/** @type {any} */ event, /** @type {string} */ id) => event.categories.find((/** @type {any} */ c) => c.id === id);

/** A category in which no ticket type is sold has one price for everybody. */
export const hasTicketTypes = (/** @type {any} */ event, /** @type {string} */ category) =>
  (event.ticketTypes ?? []).some((/** @type {TicketType} */ type) => listedPrice(categoryOf(event, category) ?? {}, type) !== undefined);

/** @type {(event: any, category: string, type: TicketType) => number | undefined} */
export const priceOf = (event, category, type) =>
  hasTicketTypes(event, category) ? listedPrice(categoryOf(event, category) ?? {}, type) : categoryOf(event, category)?.price;
