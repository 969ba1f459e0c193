/**
 * Whether the payment is undecided: the buyer may or may not be charged.
 * A page's stored bookings may lack `paymentPending`. STUCK with refunds is a cancelled booking whose refund is unanswered.
 * @param {{state: string, paymentPending?: boolean, refunds?: unknown[]}} reservation
 */
export const isPaymentPending = ({ state, paymentPending, refunds }) => paymentPending ?? (state === 'PAYING' || (state === 'STUCK' && !refunds?.length));
