// A ticket as the API describes it, and in words. The door page uses this, too.
import { seatName } from '../booking/order_text.js';

/**
 * @typedef {{ticketId: string, status: string, name?: string, seat?: string, row?: string, number?: string,
 *   ticketTypeName?: string, extra?: string, test?: boolean, shortCode?: string, qrSvg?: string, checkIn?: {at: string, by?: string, scanId?: string}}} Ticket
 */

/**
 * @param {Ticket} ticket
 * @returns {string} its section and seat, or its area
 */
export const placeOf = (ticket) => [ticket.name, ticket.seat && seatName(ticket)].filter(Boolean).join(' · ');
