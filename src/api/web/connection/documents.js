// The types of what the client sends and returns. /docs on a node explains each field. Amounts are in minor units.

/**
 * @typedef {{seat?: string, area?: string, quantity?: number, ticketType?: string}} WantedItem
 * @typedef {WantedItem & {quantity: number, category: string, price: number, name?: string, block?: string, row?: string, number?: string}} Item
 * @typedef {{id: string, block: string, row: string, number: string, category: string, price: number}} Seat
 * @typedef {{quantity: number, category?: string, maxPrice?: number, wheelchair?: number, allowSplit?: boolean, ticketTypes?: Record<string, number>}} BestSeats
 * @typedef {{items?: WantedItem[], seats?: string[], area?: string, quantity?: number}} Places
 * @typedef {Places & {best?: BestSeats}} Selection
 * @typedef {{email?: string, name?: string}} Contact
 * @typedef {{method: 'card', token: string} | {method: 'card', card: string}} CardPayment
 * @typedef {Contact & {language?: string} & (CardPayment | {method: 'redirect', returnUrl?: string} | {method: 'free'})} Payment
 */

/**
 * @typedef {object} QueueEntry
 * @property {'WAITING' | 'AWAY' | 'STANDBY' | 'ADMITTED' | 'ACTIVE' | 'COMPLETED' | 'LEFT' | 'EXPIRED'} state
 * @property {number} ticketNumber
 * @property {number} position
 * @property {number} usersAhead
 * @property {number} waitingUsers
 * @property {number} version
 * @property {{min: number, max: number, likely?: number, unknown?: string}} estimatedWaitSeconds
 * @property {'SCHEDULED' | 'PREQUEUE' | 'OPEN' | 'QUEUEING' | 'PAUSED' | 'DRAINING' | 'SOLD_OUT' | 'CLOSED'} phase
 * @property {boolean} [inDraw]
 * @property {boolean} [isUpperBound] `position` comes from the lot, and can be well above the true one
 * @property {boolean} [slowed] it waits in an overflow lane, behind everybody else; `position` counts only that lane
 * @property {number} [claimWindowSeconds] how long the turn's slot is reserved
 * @property {number} [keptAwaySeconds] how long the turn can be claimed
 * @property {string} [claimBefore]
 * @property {string} [expiresAt] while it waits, only in the answer to a join or a claim
 * @property {'WAIT_LIMIT' | 'AWAY' | 'TURN_MISSED' | 'VISIT_OVER' | 'REMOVED'} [endReason]
 * @property {string} [opensAt]
 * @property {string} [message] the operator's, as plain text
 */

/**
 * @typedef {{admissionToken: string, expiresAt: string, hold?: Hold, intentRefused?: string}} Admission
 * @typedef {{items?: Item[], seats: Seat[], area?: string, quantity?: number, amount: number}} Contents
 * @typedef {Contents & {holdId: string, currency: string, expiresAt: string, expiresInSeconds: number}} Hold
 * @typedef {Contents & {id: string, state: 'PENDING' | 'SUCCEEDED' | 'FAILED' | 'UNCERTAIN' | 'RESOLVED' | 'OWED', source: string, moved?: number}} Refund
 * @typedef {Contents & ReservationDetails} Reservation
 */

/**
 * @typedef {object} ReservationDetails
 * @property {string} reservationId
 * @property {string} holdId
 * @property {string} event
 * @property {'PAYING' | 'STUCK' | 'CONFIRMED' | 'FAILED' | 'CANCELLED' | 'REFUND_PENDING' | 'REFUNDED' | 'REFUND_FAILED'} state
 * @property {boolean} [paymentPending] read it with `isPaymentPending`
 * @property {string} [reason] why it has FAILED
 * @property {string} currency
 * @property {string} createdAt
 * @property {string} [bookingNumber]
 * @property {string} [userId]
 * @property {string} [orderId]
 * @property {string} [redirectUrl]
 * @property {string} [payBefore]
 * @property {string} [cancelUntil]
 * @property {string} [ticketsUrl]
 * @property {number} [unitPrice] of one place in `area`, if there are `refunds` and no `items`
 * @property {number} [refundedAmount]
 * @property {Refund[]} [refunds]
 */

export {};
