// The dialogs that refund, drop, exchange, rebook, resend and reissue a booking.
import { hasCourses, itemsOf } from '../../buyer/items.js';
import { actions, api, button, confirmAction, el, field, hasFreeCourses, inform, isOver, moment, money, note, path, problemNote, reaches, toMinor } from '../frame/index.js';
import { book, paymentField } from './box_office.js';
import { previewAndCommit, reasonField } from './change_dialog.js';
import { Hall } from './hall.js';
import { bookedItemFields, requestItems, stockFields } from './item_fields.js';
import { ticketsIn } from './item_words.js';
import { postOnce } from './once.js';
import { t } from '../frame/words.js';

/** @typedef {import('./booking_card.js').Booking} Booking */

/** @typedef {import('../../buyer/items.js').Sale} Sale */

/** @type {(sale: Sale | undefined) => HTMLElement | false} */
const keepDependantsField = (sale) =>
  Boolean(sale?.groups?.some((group) => group.requires)) &&
  field(t('They keep what requires this, such as a lab or parking'), { name: 'keepDependants', type: 'checkbox' });

/** A preview starts from the booking as it is now, so the clerk must have seen that. */
async function requireAsShown(/** @type {Booking} */ shown) {
  const summary = (/** @type {any} */ booking) => {
    const items = itemsOf(booking);
    const seats = items.flatMap((item) => item.seat ?? []).sort();
    const areas = [...new Set(items.flatMap((item) => item.area ?? []))].sort();
    const quantities = areas.map((area) => items.reduce((sum, item) => sum + (item.area === area ? item.quantity : 0), 0));
    const refunded = (booking.refunds ?? []).reduce((/** @type {number} */ sum, /** @type {{amount: number}} */ { amount }) => sum + amount, 0);
    return JSON.stringify([refunded, Boolean(booking.boxOffice?.unpaid), booking.state === 'CONFIRMED' && [seats, areas, quantities]]);
  };
  if (summary(await api('GET', path`/reservations/${shown.reservationId}`)) !== summary(shown))
    throw new Error(t('Somebody has just changed this booking. Press Cancel to see it as it is now.'));
}

/** 1250 → '12.50' */
export function amountAsTyped(/** @type {number} */ minor, /** @type {string} */ currency) {
  const unit = toMinor('1', currency);
  return (minor / unit).toFixed(Math.round(Math.log10(unit)));
}

export function refund(/** @type {Booking} */ booking, /** @type {Sale | undefined} */ sale) {
  const { currency, refundableAmount: left } = booking;
  const worth = booking.split?.tickets ?? left; // without fees that were kept
  const isUnpaid = booking.boxOffice?.unpaid;
  const items = booking.state === 'CONFIRMED' ? booking.items : [];
  const tickets = bookedItemFields(t('Give back'), items);
  const amount = field(t('Amount to refund ({currency})', { currency }), {
    name: 'amount',
    inputmode: 'decimal',
    required: true,
    hint: t('At most {amount}. Without tickets, only money is returned.', { amount: money(left, currency) }),
  });
  const isWhole = () => items.length > 0 && ticketsIn(tickets.chosen()) === ticketsIn(items);
  function suggestAmount() {
    const price = tickets.chosen().reduce((sum, item) => sum + item.price * item.quantity, 0);
    amount.querySelector('input').value = amountAsTyped(isWhole() ? worth : Math.min(price, worth), currency);
  }
  function chooseAll() {
    tickets.chooseAll();
    suggestAmount();
  }
  tickets.node.addEventListener('input', suggestAmount);
  tickets.node.append(actions(button(t('Select all'), chooseAll, { class: 'small' })));
  const target = path`/reservations/${booking.reservationId}/refunds`;
  const post = postOnce();
  return confirmAction({
    title: t('Refund'),
    text: isUnpaid ? t('The invoice is unpaid, so the amount is taken off it. Pay out nothing.') : booking.disputedAmount > 0 && t('The dispute is about {amount}. Do not refund that part again.', { amount: money(booking.disputedAmount, currency) }),
    confirm: t('Preview…'),
    fields: [items.length > 0 && tickets.node, left > 0 && amount, items.length > 0 && keepDependantsField(sale)],
    run(values) {
      const minor = left > 0 ? toMinor(values.amount, currency) : 0;
      const chosen = requestItems(tickets.chosen());
      if (Number.isNaN(minor)) throw new Error(t('This amount cannot be read. Write it like {example}.', { example: amountAsTyped(left, currency) }));
      if (minor > left) throw new Error(t('Enter an amount of at most {amount}.', { amount: money(left, currency) }));
      if (!minor && !chosen.length) throw new Error(t('Choose tickets, or enter an amount.'));
      const body = { ...(isWhole() ? { allSeats: true } : chosen.length ? { items: chosen } : {}), amount: minor, overrides: values.keepDependants ? ['limits'] : undefined };
      const commit = (/** @type {object} */ terms) => post(target, { ...body, ...terms });
      return changeBooking(booking, { title: t('Make this refund?'), confirm: t('Refund'), danger: true, target, body, commit });
    },
    done: isUnpaid ? t('Done.') : t('The refund was made.'),
  });
}

/** The refund of free courses. */
export function drop(/** @type {Booking} */ booking, /** @type {Sale | undefined} */ sale) {
  const courses = bookedItemFields(t('Courses to drop'), booking.items, true);
  const target = path`/reservations/${booking.reservationId}/refunds`;
  const post = postOnce();
  return confirmAction({
    title: t('Drop'),
    confirm: t('Preview…'),
    fields: [courses.node, keepDependantsField(sale)],
    run(values) {
      const body = { items: givenItems(courses, true), overrides: values.keepDependants ? ['limits'] : undefined };
      const commit = (/** @type {object} */ terms) => post(target, { ...body, ...terms });
      return changeBooking(booking, { title: t('Drop these courses?'), confirm: t('Drop'), danger: true, isCourses: true, target, body, commit });
    },
    done: t('Done.'),
  });
}

/**
 * Runs the second step of a dialog. If the clerk goes back, the first step stays open.
 * @param {Booking} booking
 * @param {Parameters<typeof previewAndCommit>[0]} change
 */
export async function changeBooking(booking, change) {
  const check = () => requireAsShown(booking);
  async function blameColleague(/** @type {any} */ problem) {
    if ([409, 422].includes(problem.status) && problem.code !== 'PREVIEW_OUTDATED') await check(); // the likeliest cause
    throw problem;
  }
  /** @type {typeof change.commit} */
  const commit = (terms, preview) => change.commit(terms, preview).catch(blameColleague);
  const answer = await previewAndCommit({ ...change, needsReason: true, sale: booking.boxOffice, check, commit }).catch(blameColleague);
  if (!answer) throw new DOMException('The clerk went back', 'AbortError');
  return answer;
}

/** @type {(task: (signal: AbortSignal) => Promise<unknown>) => Promise<unknown>} for a hall that is shown only in a dialog */
function whileOpen(task) {
  const open = new AbortController();
  return task(open.signal).finally(() => open.abort());
}

/** @returns {object[]} */
function givenItems(/** @type {ReturnType<typeof bookedItemFields>} */ fields, isCourses = false) {
  if (!fields.chosen().length) throw new Error(isCourses ? t('Choose the courses to drop.') : t('Choose the tickets to give back.'));
  return requestItems(fields.chosen());
}

/** @type {(booking: Booking, eventId: string) => Promise<unknown>} */
export const exchange = (booking, eventId) =>
  whileOpen(async (signal) => {
    const hall = await Hall.open(eventId, signal);
    hall.ownSeats = booking.items.flatMap((item) => item.seat ?? []);
    const isCourses = hasCourses(hall.sale);
    const title = isCourses ? t('Swap') : t('Exchange');
    const give = bookedItemFields(isCourses ? t('Courses to drop') : t('Give back'), booking.items, isCourses);
    const take = stockFields(isCourses ? t('Course to take') : t('Take instead'), hall, give);
    const target = path`/reservations/${booking.reservationId}/exchange`;
    const post = postOnce();
    return confirmAction({
      title,
      text: !hasFreeCourses(hall.sale) && t('Nothing more is charged, and a lower price is refunded. To charge for dearer tickets, rebook instead.'),
      confirm: t('Preview…'),
      fields: [give.node, take.node],
      run() {
        const given = givenItems(give, isCourses);
        const { items, best } = take.wanted();
        const body = { give: given, take: items, best };
        /** @type {Parameters<typeof previewAndCommit>[0]['commit']} */
        const commit = (terms, preview) =>
          post(target, { ...(preview ? { give: given, take: requestItems(preview.takes) } : body), ...terms }).catch((problem) => hall.rethrow(problem));
        return changeBooking(booking, { title: isCourses ? t('Make this swap?') : t('Make this exchange?'), confirm: title, isCourses, target, body, commit }).catch((problem) => hall.rethrow(problem));
      },
      done: isCourses ? t('Done.') : t('The tickets were exchanged.'),
    });
  });

/** @returns {Promise<string[][]>} the ids of the event and the other dates of its series, with their times */
async function datesOf(/** @type {import('../../buyer/items.js').Sale} */ sale, /** @type {AbortSignal} */ signal) {
  /** @type {import('../../buyer/items.js').Sale[]} */
  const all = sale.series ? (await api('GET', '/events', { base: '/api/v1', query: { series: sale.series.id }, signal })).events : [sale];
  return all
    .filter((date) => date.id === sale.id || !date.cancelled)
    .filter((date) => reaches(date.id, sale.series?.id))
    .sort((a, b) => Number(isOver(a)) - Number(isOver(b)) || a.startsAt.localeCompare(b.startsAt))
    .map((date) => [date.id, [moment(date.startsAt, date.timeZone), isOver(date) && t('Over')].filter(Boolean).join(' · ')]);
}

/** @type {(booking: Booking, eventId: string) => Promise<unknown>} */
export const rebook = (booking, eventId) =>
  whileOpen(async (signal) => {
    let shown = new AbortController();
    signal.addEventListener('abort', () => shown.abort());
    let hall = await Hall.open(eventId, shown.signal);
    const canMove = !booking.boxOffice?.unpaid && booking.split?.tickets > 0;
    const ownSeats = booking.items.flatMap((item) => item.seat ?? []);
    hall.ownSeats = ownSeats;
    const give = bookedItemFields(t('Give back'), booking.items);
    give.chooseAll();
    /** @type {ReturnType<typeof stockFields> | null} null while another date is loading */
    let take = stockFields(t('Take instead'), hall, give);
    const stock = el('div', {}, take.node);
    async function change(/** @type {{target: HTMLSelectElement}} */ { target }) {
      shown.abort();
      const own = (shown = new AbortController());
      take = null;
      stock.replaceChildren(el('p', { class: 'muted', text: t('Loading…') }));
      try {
        hall = await Hall.open(target.value, own.signal);
        if (hall.sale.id === eventId) hall.ownSeats = ownSeats;
        take = stockFields(t('Take instead'), hall, give);
        stock.replaceChildren(take.node);
      } catch (problem) {
        if (!own.signal.aborted) stock.replaceChildren(problemNote(problem));
      }
    }
    const date = field(t('Date'), { name: 'date', options: await datesOf(hall.sale, signal), value: eventId, on: { change } });
    let post = postOnce();
    return confirmAction({
      title: t('Rebook'),
      text: canMove
        ? t('With no new payment, the old tickets pay for the new ones, and the rest is refunded. Otherwise the customer pays in full, and the old tickets are refunded.')
        : booking.boxOffice?.unpaid
          ? t('The customer pays for a new booking in full. The old tickets are taken off their unpaid invoice.')
          : t('The customer pays for a new booking in full. Then the old tickets are returned and refunded.'),
      confirm: t('Preview…'),
      fields: [give.node, date, stock, paymentField(canMove ? 'moved' : booking.boxOffice?.unpaid ? 'invoice' : 'cash')],
      async run({ payment }) {
        const replaces = { reservationId: booking.reservationId, items: givenItems(give) };
        if (!take) throw new Error(t('Choose the new tickets.'));
        /** @type {typeof previewAndCommit} */
        const ask = (step) => changeBooking(booking, { ...step, title: t('Make this rebooking?'), confirm: t('Rebook') });
        const made = await book(hall, { ...take.wanted(), payment, replaces }, post, ask);
        if (made.replaces.state === 'RESOLVED' && made.state !== 'CONFIRMED') {
          post = postOnce(); // the key belongs to the cancelled booking
          throw new Error(t('The rebooking has failed, and the new booking is cancelled. Press Cancel, and check both bookings.'));
        }
        if (made.replaces.state !== 'DONE')
          await inform(t('The old tickets are not returned'), note(t('The new booking stands. Pay out nothing before you have checked the old one.'), 'warn'));
      },
      done: t('The new booking was made.'),
    });
  });

export function recordPayment(/** @type {Booking} */ { reservationId, refundableAmount: due, amount: invoiced, currency }) {
  const post = postOnce();
  const hint = due < invoiced ? t('Anything above {amount} is then owed to the customer.', { amount: money(due, currency) }) : undefined;
  return confirmAction({
    title: t('Record the payment of this invoice?'),
    confirm: t('Record the payment'),
    fields: [
      field(t('Amount received ({currency})', { currency }), { name: 'amount', inputmode: 'decimal', required: true, value: amountAsTyped(due || invoiced, currency), hint }),
      field(t('Paid by'), { name: 'paidBy', options: [['', t('Bank transfer')], ['cash', t('Cash')], ['terminal', t('Card terminal')]] }),
      field(t('Paid on (if not today)'), { name: 'paidOn', type: 'date' }),
      reasonField(),
    ],
    run(values) {
      const amount = toMinor(values.amount, currency);
      if (Number.isNaN(amount)) throw new Error(t('This amount cannot be read. Write it like {example}.', { example: amountAsTyped(invoiced, currency) }));
      return post(path`/reservations/${reservationId}/payment`, { amount, reason: values.reason, paidBy: values.paidBy || undefined, paidOn: values.paidOn || undefined });
    },
    done: t('Done.'),
  });
}

export function reversePayment(/** @type {Booking} */ { reservationId }) {
  const post = postOnce();
  return confirmAction({
    title: t('Reverse the recorded payment?'),
    text: t('Use this for a wrong entry. The reversal enters today’s ledger, and the invoice is unpaid again.'),
    confirm: t('Reverse'),
    danger: true,
    fields: [reasonField()],
    run: ({ reason }) => post(path`/reservations/${reservationId}/payment`, { reverse: true, reason }),
    done: t('Done.'),
  });
}

export function resolveRebooking(/** @type {Booking} */ booking) {
  return confirmAction({
    title: t('Mark the rebooking as resolved?'),
    text: t('This ends the alert, and changes neither booking. Refund the tickets that the customer does not want first.'),
    confirm: t('Mark as resolved'),
    fields: [reasonField()],
    run: ({ reason }) => api('POST', path`/reservations/${booking.reservationId}/rebooking/resolve`, { body: { reason } }),
    done: t('Done.'),
  });
}

export function resend(/** @type {Booking} */ booking) {
  const post = postOnce();
  return confirmAction({
    title: t('Send the tickets again?'),
    text: t('The mail cannot be recalled, and whoever gets it can use the tickets.'),
    confirm: t('Send'),
    fields: [field(t('E-mail address'), { name: 'email', type: 'email', value: booking.email, hint: t('Later mail about this booking also goes there. With another address, the old link and tickets stop working.') })],
    run: ({ email }) => post(path`/reservations/${booking.reservationId}/mail`, email ? { email } : {}),
    done: t('The mail is queued.'),
  });
}

export function reissue(/** @type {Booking} */ booking) {
  const post = postOnce();
  return confirmAction({
    title: t('Replace the link and the tickets?'),
    text: t('Use this if they were lost or passed on. The old ones stop working, the customer is signed out everywhere, and check-ins stay. If the booking has an address, the new ones are mailed there.'),
    confirm: t('Reissue'),
    danger: true,
    run: () => post(path`/reservations/${booking.reservationId}/reissue`, {}),
    done: t('The tickets were reissued.'),
  });
}
