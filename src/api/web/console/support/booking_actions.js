// The dialogs that refund, exchange and resend a booking.
import { actions, api, button, confirmAction, field, money, path, toMinor } from '../frame/index.js';
import { bookedItemFields, requestItems, stockFields } from './item_fields.js';
import { postOnce } from './once.js';
import { t } from './words.js';

/**
 * @typedef {import('./history_words.js').Item} Item
 * @typedef {{reservationId: string, bookingNumber?: string, state: string, reason?: string, items: Item[], amount: number, currency?: string, method?: string,
 *   refundableAmount: number, orderId?: string, providerPaymentId?: string, email?: string, name?: string, dispute?: string,
 *   refunds: {state: string, amount: number}[], createdAt: string}} Booking
 */

const reasonField = () => field(t`Reason`, { name: 'reason', required: true, maxlength: 160, hint: t`For the audit log; the customer does not see it.` });
const isPaidOutside = (/** @type {Booking} */ booking) => booking.refundableAmount > 0 && ['external', 'box_office'].includes(booking.method);

/** @type {(booking: Booking, first: string) => string} what a refund or an exchange does for good */
const consequences = (booking, first) =>
  [
    first,
    isPaidOutside(booking) && t`Sluice only records this refund: you must pay the money back yourself.`,
    t`Tickets that are given back stop being valid, and their seats go back on sale. The customer may get a notice. This cannot be undone.`,
  ]
    .filter(Boolean)
    .join(' ');
const ticketsIn = (/** @type {Item[]} */ items) => items.reduce((sum, item) => sum + item.quantity, 0);

/** 1250 → '12.50' */
function amountAsTyped(/** @type {number} */ minor, /** @type {string} */ currency) {
  const unit = toMinor('1', currency);
  return (minor / unit).toFixed(Math.round(Math.log10(unit)));
}

export function refund(/** @type {Booking} */ booking) {
  const { currency, refundableAmount: left } = booking;
  const items = booking.state === 'CONFIRMED' ? booking.items : [];
  const tickets = bookedItemFields(t`Tickets to put back on sale`, items);
  const amount = field(t`Amount to refund (${currency})`, {
    name: 'amount',
    inputmode: 'decimal',
    required: true,
    hint: t`At most ${money(left, currency)}. Without tickets, only money is returned.`,
  });
  const isWhole = () => items.length > 0 && ticketsIn(tickets.chosen()) === ticketsIn(items);
  function suggestAmount() {
    const price = tickets.chosen().reduce((sum, item) => sum + item.price * item.quantity, 0);
    amount.querySelector('input').value = amountAsTyped(isWhole() ? left : Math.min(price, left), currency);
  }
  function chooseAll() {
    tickets.chooseAll();
    suggestAmount();
  }
  tickets.node.addEventListener('input', suggestAmount);
  tickets.node.append(actions(button(t`Select all`, chooseAll, { class: 'small' })));
  const post = postOnce();
  return confirmAction({
    title: t`Refund this booking?`,
    text: consequences(booking, left > 0 && !isPaidOutside(booking) ? t`The amount is paid back to the customer.` : ''),
    confirm: t`Refund`,
    danger: true,
    fields: [items.length > 0 && tickets.node, left > 0 && amount, reasonField()],
    run(values) {
      const minor = left > 0 ? toMinor(values.amount, currency) : 0;
      const chosen = requestItems(tickets.chosen());
      if (Number.isNaN(minor)) throw new Error(t`This amount cannot be read. Write it like ${amountAsTyped(left, currency)}.`);
      if (minor > left) throw new Error(t`Enter an amount of at most ${money(left, currency)}.`);
      if (!minor && !chosen.length) throw new Error(t`Choose tickets, or enter an amount.`);
      const returned = isWhole() ? { allSeats: true } : chosen.length ? { items: chosen } : {};
      return post(path`/reservations/${booking.reservationId}/refunds`, { ...returned, amount: minor, reason: values.reason });
    },
    done: t`The refund was made.`,
  });
}

/**
 * @param {Booking} booking
 * @param {string} eventId
 */
export async function exchange(booking, eventId) {
  const give = bookedItemFields(t`Give back`, booking.items);
  const take = await stockFields(t`Take instead`, await api('GET', path`/events/${eventId}`), {
    offersOffSale: false,
    offSaleAdvice: t`An exchange cannot take such a seat. Choose another, or refund the ticket and book the seat at the box office.`,
  });
  const post = postOnce();
  return confirmAction({
    title: t`Exchange tickets?`,
    text: consequences(booking, t`The new tickets may cost the same or less; any difference is refunded.`),
    confirm: t`Exchange`,
    fields: [give.node, take.node, reasonField()],
    async run({ reason }) {
      if (!give.chosen().length) throw new Error(t`Choose the tickets to give back.`);
      const { items, best } = await take.chosen();
      return post(path`/reservations/${booking.reservationId}/exchange`, { give: requestItems(give.chosen()), take: items, best, reason }).catch(take.refused);
    },
    done: t`The tickets were exchanged.`,
  });
}

export function resend(/** @type {Booking} */ booking) {
  const post = postOnce();
  return confirmAction({
    title: t`Send the tickets again?`,
    text: t`The mail cannot be recalled, and whoever gets it can use the tickets.`,
    confirm: t`Send`,
    fields: [field(t`E-mail address`, { name: 'email', type: 'email', value: booking.email, hint: t`Later mail about this booking also goes there.` })],
    run: ({ email }) => post(path`/reservations/${booking.reservationId}/mail`, email ? { email } : {}),
    done: t`The mail is queued.`,
  });
}
