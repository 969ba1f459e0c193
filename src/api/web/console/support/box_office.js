// An event's tab for booking at the box office, or for a guest.
import { actions, button, card, confirmAction, el, facts, field, figures, form, href, money, note, path, redraw } from '../frame/index.js';
import { stockFields } from './item_fields.js';
import { postOnce } from './once.js';
import { t } from './words.js';

function bookedCard(/** @type {any} */ booking) {
  /** @type {string[]} */
  const seats = booking.seats.map((/** @type {{id: string}} */ seat) => seat.id);
  return card(
    t`Booked`,
    figures([{ label: t`Total`, value: money(booking.amount, booking.currency), tone: 'good' }]),
    facts([
      [t`Seats`, seats.join(', ')],
      [t`Quantity`, booking.quantity && String(booking.quantity)],
      [t`Booking number`, booking.bookingNumber],
      [t`Reservation`, el('code', { text: booking.reservationId })],
    ]),
    actions(
      button(t`Next booking`, redraw, { class: 'main' }),
      booking.ticketsUrl && el('a', { class: 'button', href: booking.ticketsUrl, target: '_blank', rel: 'noopener', text: t`Show the tickets` }),
      el('a', { class: 'button', href: href('/support', {}, { reservation: booking.reservationId }), text: t`Open in Support` }),
    ),
  );
}

export async function showBoxOffice(/** @type {import('../frame/index.js').Context} */ { root, event }) {
  const payments = [
    ['cash', t`Cash`],
    ['terminal', t`Card terminal`],
    ['invoice', t`Invoice`],
    ['complimentary', t`Complimentary`],
  ];
  const tickets = await stockFields(t`Tickets`, event, {
    offersOffSale: true,
    offSaleAdvice: t`To book such a seat, tick “Allow seats that are kept off sale”.`,
  });
  tickets.node.append(
    field(t`Payment`, { name: 'payment', options: payments, hint: t`Sluice records the payment; you take the money yourself.` }),
    field(t`Allow seats that are kept off sale`, { name: 'offSale', type: 'checkbox' }),
    field(t`Ignore the limits and rules per buyer`, { name: 'ignoreLimits', type: 'checkbox' }),
  );
  const guest = el(
    'fieldset',
    { class: 'support-group' },
    el('legend', { text: t`Guest (optional)` }),
    field(t`Name`, { name: 'name', maxlength: 60 }),
    field(t`E-mail address`, { name: 'email', type: 'email' }),
    field(t`User id`, { name: 'userId', hint: t`If they already have one.` }),
    field(t`Receipt or invoice number`, { name: 'orderId' }),
    field(t`Note for the audit log`, { name: 'reason', maxlength: 160 }),
  );
  const post = postOnce();

  async function book(/** @type {Record<string, string>} */ values) {
    const offSale = Boolean(values.offSale);
    const { items, best, text, total } = await tickets.chosen(offSale);
    const isFree = values.payment === 'complimentary';
    const texts = ['payment', 'name', 'email', 'userId', 'orderId', 'reason'].map((name) => [name, values[name].trim() || undefined]);
    const body = {
      ...Object.fromEntries(texts),
      items: items.length ? items : undefined,
      best,
      amount: isFree ? undefined : total, // the node books only at the total that was shown
      offSale,
      ignoreLimits: Boolean(values.ignoreLimits),
    };
    let booking = null;
    await confirmAction({
      title: t`Book these tickets?`,
      text: facts([
        [t`Tickets`, text],
        [t`Total`, el('strong', { class: 'lead', text: money(isFree ? 0 : total, event.currency) })],
        [t`Payment`, payments.find(([id]) => id === values.payment)[1]],
        [t`Name`, body.name],
        [t`E-mail address`, body.email],
      ]),
      fields: [body.email && note(t`The booking’s mail may be sent to this address at once, and cannot be recalled.`)],
      confirm: t`Book`,
      run: async () => (booking = await post(path`/events/${event.id}/reservations`, body).catch((problem) => tickets.refused(problem, offSale))),
    });
    if (!booking) return;
    root.replaceChildren(bookedCard(booking));
    root.querySelector('button').focus();
  }
  root.append(card('', form([el('div', { class: 'columns support-box-office' }, tickets.node, guest)], t`Book`, book)));
}
