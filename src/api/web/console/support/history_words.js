// The entries of a customer's history as sentences.
import { amountText, itemsText } from '../counter/index.js';
import { count, moment } from '../frame/index.js';
import { t } from '../frame/words.js';

/**
 * @typedef {import('../counter/item_words.js').Item} Item
 * @typedef {{at: string, code: string, holdId?: string, reservationId?: string, ticketNumber?: number, partySize?: number, items?: Item[], gave?: Item[], amount?: number,
 *   currency?: string, waitingList?: {name: string}, reason?: string, by?: string, email?: string, name?: string, until?: string, buyerGroups?: string[],
 *   claims?: Record<string, string>}} Entry
 */

/**
 * @param {Entry} entry
 * @param {string} timeZone
 * @returns {[string, import('../frame/parts.js').Tone?]} a code that only a newer node knows is shown as it is
 */
export function sentenceOf(entry, timeZone) {
  const [items, gave, amount] = [itemsText(entry.items), itemsText(entry.gave), amountText(entry)];
  const number = count(entry.ticketNumber ?? 0);
  const list = entry.waitingList?.name;
  const group = entry.buyerGroups?.[0];
  const until = entry.until && moment(entry.until, timeZone);
  const claims = Object.entries(entry.claims ?? {}).filter(([, value]) => value !== entry.name);
  const contact = [entry.name, entry.email, ...claims.map((claim) => claim.join(': '))].filter(Boolean).join(', ') || t('(erased)');
  /** @type {Record<string, () => [string, import('../frame/parts.js').Tone?]>} */
  const sentences = {
    'queue.joined': () => [
      entry.partySize ? t('Joined the queue as number {number}, in a party of {partySize}', { number, partySize: entry.partySize }) : t('Joined the queue as number {number}', { number }),
    ],
    'queue.drawn': () => [t('Got number {number} in the draw', { number })],
    'queue.away': () => [t('Was away, and kept their position'), 'warn'],
    'queue.back': () => [t('Came back to the queue')],
    'queue.admitted': () => [t('Was admitted')],
    'queue.called': () => [t('Was told to claim their turn before {until}', { until })],
    'queue.claimed': () => [t('Claimed their turn')],
    'queue.completed': () => [t('Finished their visit')],
    'queue.left': () => [t('Left the queue or ended their visit')],
    'queue.expired': () => [t('Lost their place, because they were away or had waited too long'), 'bad'],
    'queue.turn_missed': () => [t('Lost their turn, because they did not claim it in time'), 'bad'],
    'queue.visit_expired': () => [t('Ran out of time for their visit'), 'warn'],
    'queue.phase_ended': () => [t('Their place in the queue or their visit ended with the phase of the sale')],
    'hold.made': () => [t('Held {items}', { items })],
    'hold.released': () => [t('The hold of {items} was released', { items })],
    'hold.lapsed': () => [t('The hold of {items} expired', { items }), 'warn'],
    'hold.exchanged': () => [t('Changed their hold from {gave} to {items}', { gave, items })],
    'payment.started': () => [t('Began to pay {amount}', { amount })],
    'payment.redirected': () => [t('Was sent to the payment provider’s page')],
    'payment.failed': () => [t('The payment failed'), 'bad'],
    'payment.stuck': () => [t('The payment is stuck, because the provider does not answer'), 'warn'],
    'payment.rejected': () => [t('A payment was rejected, because it did not match the order'), 'bad'],
    'payment.received': () => [t('Their payment of {amount} was recorded', { amount }), 'good'],
    'payment.reversed': () => [t('The recorded payment was reversed, so the invoice is unpaid'), 'warn'],
    'payment.disputed': () => [t('Disputed the payment with their bank'), 'warn'],
    'payment.dispute_inquiry': () => [t('Their bank opened an inquiry about the payment'), 'warn'],
    'payment.inquiry_closed': () => [t('Their bank closed the inquiry without a dispute')],
    'payment.dispute_reopened': () => [t('The dispute is open again, after an appeal or a second dispute'), 'warn'],
    'payment.dispute_won': () => [t('The dispute was decided for the organiser')],
    'payment.dispute_lost': () => [t('The dispute was decided for the customer'), 'warn'],
    'reservation.confirmed': () => [entry.amount ? t('Booked {items} for {amount}', { items, amount }) : t('Booked {items}', { items }), 'good'],
    'reservation.exchanged': () => [t('Exchanged {gave} for {items}', { gave, items })],
    'reservation.returned': () => [t('Returned {items}', { items })],
    'reservation.cancelled': () => [t('The booking was cancelled')],
    'reservation.assigned': () => [t('A restored booking was assigned to them')],
    'reservation.resent': () => [t('The booking’s mail was requested again')],
    'reservation.reissued': () => [t('The booking’s link and tickets were replaced'), 'warn'],
    'reservation.rebooked': () => [t('The new booking has replaced their earlier tickets')],
    'reservation.rebooking_failed': () => [t('Their earlier tickets could not be returned, so both bookings stand'), 'bad'],
    'reservation.rebooking_resolved': () => [t('The failed rebooking was resolved')],
    'refund.owed': () => [t('Is owed {amount} at the box office', { amount }), 'warn'],
    'refund.pending': () => [t('A refund of {amount} was started', { amount })],
    'refund.succeeded': () => [t('Was refunded {amount}', { amount }), 'good'],
    'refund.failed': () => [t('A refund of {amount} failed, so the money is owed', { amount }), 'bad'],
    'refund.waiting': () => [t('A refund of {amount} waits, because a refund at the provider may be the same money', { amount }), 'warn'],
    'refund.assigned': () => [t('{amount} that was refunded at the provider was assigned', { amount })],
    'refund.uncertain': () => [t('A refund of {amount} may not have been paid; check with the provider', { amount }), 'bad'],
    'refund.resolved': () => [t('A refund of {amount} was settled by an operator', { amount })],
    'refund.forwarded': () => [t('A refund of {amount} was sent to the original booking, which shows whether it is paid', { amount })],
    'refund.charged_back': () => [t('A refund of {amount} is no longer owed, because their bank returned the payment', { amount })],
    'checkin.admitted': () => [t('Checked in: {items}', { items }), 'good'],
    'checkin.undone': () => [t('A check-in was undone: {items}', { items })],
    'contact.noted': () => [t('Contact details were saved: {contact}', { contact })],
    'group.granted': () => [t('Was added to the buyer group {group}', { group })],
    'group.revoked': () => [t('Was removed from the buyer group {group}', { group })],
    'waitlist.joined': () => [t('Joined the waiting list for {list}', { list })],
    'waitlist.edited': () => [t('Changed the entry on the waiting list for {list}', { list })],
    'waitlist.skipped': () => [t('Was passed over on the waiting list for {list}', { list }), 'warn'],
    'waitlist.changed': () => [t('Was told of a change while waiting for {items}', { items })],
    'waitlist.offered': () => [t('Was offered {items} until {until}', { items, until })],
    'waitlist.accepted': () => [t('Accepted the offer from the waiting list for {list}', { list }), 'good'],
    'waitlist.exchanged': () => [t('Got {items} in exchange, from the waiting list', { items }), 'good'],
    'waitlist.declined': () => [t('Declined the offer from the waiting list for {list}', { list })],
    'waitlist.expired': () => [t('Did not take the offer from the waiting list for {list} in time', { list }), 'warn'],
    'waitlist.left': () => [t('Left the waiting list for {list}', { list })],
    'waitlist.removed': () => [t('Was removed from the waiting list for {list}', { list })],
    'waitlist.closed': () => [t('The waiting list for {list} was closed', { list })],
    'event.rescheduled': () => [t('Was told of a new schedule; the event starts on {until}', { until })],
    'event.moved': () => [t('Was told of new times or credits for {items}', { items })],
    'event.closed': () => [t('The sale was closed')],
    'event.cancelled': () => [t('The event was cancelled'), 'warn'],
  };
  return sentences[entry.code]?.() ?? [entry.code];
}
