// Combines what the server has for a buyer with this browser's bookings. The server's list lags a little, and may be missing.

/** @typedef {import('../client/account.js').Holdings} Holdings */

/**
 * @param {Holdings[]} listed
 * @param {{event: Holdings['event'], token: string, order?: Holdings['reservations'][0]}[]} stored
 * @param {number} now
 * @returns {Holdings[]} events with offers first, then those to come by date, then past ones from the latest
 */
export function mergedHoldings(listed, stored, now) {
  const all = listed.map((own) => ({ ...own, reservations: [...own.reservations] }));
  for (const { event, token, order } of stored.filter((booking) => booking.order && booking.event)) {
    const isSame = (/** @type {{reservationId: string}} */ other) => other.reservationId === order.reservationId;
    const own = all.find((one) => one.reservations.some(isSame)) ?? all.find((one) => one.event.id === event.id);
    const at = own?.reservations.findIndex(isSame) ?? -1;
    if (!own) all.push({ event, token, reservations: [order], waitingList: [] });
    else if (at < 0) own.reservations.push(order);
    else if (Date.parse(order.updatedAt) > Date.parse(own.reservations[at].updatedAt)) own.reservations[at] = order;
  }
  const lastsFor = 12 * 3_600_000; // tickets are wanted on top while the event is on
  const start = (/** @type {Holdings} */ own) => Date.parse(own.event.startsAt);
  const rank = (/** @type {Holdings} */ own) => (own.waitingList.some((entry) => entry.state === 'OFFERED') ? 0 : start(own) + lastsFor > now ? 1 : 2);
  return all.sort((a, b) => rank(a) - rank(b) || (rank(a) === 2 ? start(b) - start(a) : start(a) - start(b)));
}
