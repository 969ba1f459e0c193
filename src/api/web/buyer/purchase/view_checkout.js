// A held order: pay for it, keep it a little longer, or release it.
import { newKey } from '../../connection/request.js';
import * as api from '../client/api.js';
import { heldTerms, offerTerms } from '../courses/held_terms.js';
import { refreshCatalogue } from '../courses/live_catalogue.js';
import { turnReport } from '../courses/turn_report.js';
import { hasCourses } from '../items.js';
import { legalLinks } from '../ui/appearance.js';
import { busy, button, el, every, isBusy, say, sleep } from '../ui/dom.js';
import { cancelTerms, orderTable } from '../booking/order_text.js';
import { language, money, t, timeOfDay } from '../ui/format.js';
import { askFirst, eventHead, priceNote, problemBox, timer } from '../ui/parts.js';
import { leaveFor, payByRedirect, reservationOf, shopUrl } from '../booking/pay_elsewhere.js';
import { replacesText } from '../booking/rebooking.js';
import { checkEndOfPhase } from '../queue/phases.js';
import { endsVisit, isGone } from '../ui/problems.js';
import { seatPictures } from '../seats/seat_legend.js';
import * as store from '../client/store.js';
import { waitingAddress } from './catalogue.js';
import { emailField, nameField, refuseField } from './fields.js';
import { rareTestCards, spaced, testCards } from './test_cards.js';

function cardForm(isTest) {
  const input = el('input', {
    id: 'card',
    name: 'card',
    type: 'text',
    inputmode: 'numeric',
    autocomplete: isTest ? 'off' : 'cc-number',
    spellcheck: 'false',
    maxlength: 23,
    placeholder: isTest && '4242 4242 4242 4242',
    'aria-describedby': isTest && 'card-help',
  });
  const pick = (c) =>
    button(
      '',
      () => {
        input.value = spaced(c.number);
        input.dispatchEvent(new Event('input'));
        say(t('Card {number}, {outcome}', { number: spaced(c.number), outcome: c.what }));
      },
      { class: 'test-card' },
    );
  const listed = (cards) =>
    cards.map((c) => {
      const b = pick(c);
      b.append(el('code', { text: spaced(c.number) }), el('span', { text: c.what }));
      return el('li', {}, b);
    });
  const node = el('div', { class: 'cards' }, el('label', { for: 'card', text: t('Card number') }), input);
  if (isTest)
    node.append(
      el('p', { id: 'card-help', class: 'muted small', text: t('This is a test site: no money is charged. Choose a test card:') }),
      el('ul', { class: 'test-cards' }, listed(testCards())),
      el(
        'details',
        {},
        el('summary', { text: t('Cards that test rare errors') }),
        el('ul', { class: 'test-cards' }, listed(rareTestCards())),
      ),
    );
  return { node, input, number: () => input.value.replace(/[\s-]/g, '') };
}

/// The form's heading, explanation and button, by the method of payment.
function wording(method, held, shop) {
  const pay = t('Pay {amount}', { amount: money(held.amount, held.currency) });
  if (method === 'free') return [t('Complete your booking'), t('There is no charge. Confirm to complete your booking.'), t('Confirm')];
  if (method === 'card') return [t('Pay by card'), '', pay];
  if (method === 'redirect')
    return [t('Pay by card'), t("You enter your card on the payment provider's page, and then come back here. Your order is held meanwhile."), pay];
  return [
    t('Finish in the shop'),
    shop
      ? t("You complete this order in the organiser's shop. Your booking appears here afterwards.")
      : t("Go back to the organiser's shop to complete this order. Your booking appears here afterwards."),
    t('Continue to the shop'),
  ];
}

export async function mount(root, context) {
  const { id, signal, go, title } = context;
  const event = await api.event(id, { signal });
  const own = store.journey(id);
  const isOffer = Boolean(own.hold.offer); // from a waiting list: it needs no visit, and its time is fixed
  const token = (!isOffer && own.admission?.token) || own.token;
  let held = own.hold;
  const unseenChanges = heldTerms(event, held);
  const box = problemBox();
  const offered = event.payment?.method ?? 'card';
  const free = held.amount === 0;
  const method = free && offered !== 'external' ? 'free' : offered;
  title(free ? t('Confirm your booking') : t('Payment'));
  const email = method === 'external' ? null : emailField(event, event.tickets ? t('Your tickets are sent to this address.') : t('Your confirmation is sent to this address.'));
  const name = method === 'external' ? null : nameField(event);
  const fields = [name, email].filter(Boolean);
  const isTest = event.payment?.test === true;
  const shop = method === 'external' ? shopUrl(event, held.holdId) : null;
  // A shop may have pinned or booked the hold without this page's knowledge.
  const left = timer(t('Held for you for'), signal, () => {
    const isUndecided = store.journey(id).paying && !isBusy(pay); // its answer never came
    return method === 'external' || isUndecided ? look() : lapsed({ code: 'HOLD_LAPSED' });
  }, () => (longer.hidden ? '' : `. ${t('You can ask for more time.')}`));
  const card = method === 'card' ? cardForm(isTest) : null;
  const [heading, explanation, payText] = wording(method, held, shop);
  const pay = el('button', { type: 'submit', class: 'main', text: payText, hidden: method === 'external' && !shop });
  const longer = button(t('More time'), extend, { class: 'quiet', hidden: isOffer });
  const actions = el(
    'p',
    { class: 'actions' },
    longer,
    askFirst(t('Release this order'), {
      question: t('Release this order?'),
      keep: t('Keep them'),
      sure: t('Yes, release'),
      act: release,
    }),
  );
  const rest = (is) => actions.querySelectorAll('button').forEach((b) => (b.disabled = is));
  const away = el('p', { class: 'notice small', role: 'status', hidden: true });
  const details = el(
    'section',
    { class: 'card' },
    el('h2', { text: heading }),
    fields.map((field) => field.node),
    card?.node ?? el('p', { class: 'muted', text: explanation }),
    method === 'redirect' && isTest && el('p', { class: 'message small', text: t('This is a test site: no money is charged.') }),
    away,
    event.organiser?.terms && el('p', { class: 'small', text: t("By booking, you accept the organiser's terms and conditions.") }),
    el('p', { class: 'links small' }, legalLinks(event.organiser)),
    el('div', { class: 'pay-bar' }, box.node, pay),
  );
  const order = el(
    'section',
    { class: 'card' },
    el('div', { class: 'order-head' }, el('h2', { text: t('Your order') }), left.node),
    orderTable(held, event),
    offerTerms(event, held),
    !free && priceNote(event),
    held.replaces && el('p', { class: 'message rebooking', text: replacesText(held.replaces) }),
    el('p', { class: 'muted small cancel-terms', text: cancelTerms(event, event.cancelUntil, api.now()) }),
    actions,
  );
  const form = el('form', { class: 'checkout', novalidate: true }, order, details);
  root.append(eventHead(event, free ? t('Confirm your booking') : t('Pay for your order')), turnReport(event), form);
  if (held.seats.length)
    seatPictures(held, event, signal)
      .then((pictures) => pictures.length && form.append(el('section', { class: 'card pictures' }, pictures)))
      .catch(() => {});

  const lookAtProvider = async () => {
    const since = !card ? null : await api.providerAwaySince({ signal });
    away.hidden = !since;
    if (since)
      away.textContent = t('The payment provider has not answered since {time}. A payment may fail for now; your order is held until its time runs out.', { time: timeOfDay(since) });
  };
  lookAtProvider();
  every(10_000, lookAtProvider, signal);

  async function isAsSeen() {
    busy(pay, true);
    const problem = await refreshCatalogue(event, { signal }).then(unseenChanges, (failure) => failure);
    busy(pay, actions.hidden); // the hold may have lapsed meanwhile
    if (problem && !signal.aborted) box.show(problem);
    return !problem;
  }

  form.addEventListener('submit', async (e) => {
    e.preventDefault();
    if (isBusy(pay)) return;
    if (hasCourses(event) && !store.journey(id).paying && !(await isAsSeen())) return;
    if (shop) return leaveFor(shop);
    if (!fields.every((field) => field.check())) return;
    const number = card?.number() ?? '';
    if (card && !/^\d{12,19}$/.test(number))
      return refuseField(card.input, { text: t('A card number has 12 to 19 digits.'), next: isTest ? t('Check the number, or choose a test card.') : t('Check the number.') });
    // Stored before it is sent. A second click, another tab and a reload all send this very payment again.
    const known = store.journey(id).paying;
    const same = known?.hold === held.holdId && (!card || store.card(known.key) === number) && known.email === email?.value() && known.name === name?.value();
    const paying = same ? known : { key: newKey(), hold: held.holdId, email: email?.value(), name: name?.value() };
    if (card) store.setCard(paying.key, number);
    if (method === 'redirect') store.setLeavingWith(id, held.holdId);
    store.update(id, { paying });
    send(paying);
  });

  async function send(paying) {
    box.clear();
    busy(pay, true);
    rest(true);
    pay.textContent = free ? t('Booking…') : t('Paying…');
    const number = card ? store.card(paying.key) : null;
    const options = { signal, timeout: 20_000 };
    try {
      if (method === 'redirect') return taken(await payByRedirect(id, paying, token, options));
      if (method !== 'free' && !number) return await findReservation(); // another tab has the card: see what became of it
      taken(await api.pay(id, paying.hold, token, paying.key, { method, card: number ?? undefined, email: paying.email, name: paying.name, language: event.languages && language }, options));
    } catch (problem) {
      if (signal.aborted) return;
      if (['PAYMENT_RUNNING', 'IDEMPOTENCY_KEY_REUSED', 'HOLD_UNKNOWN'].includes(problem.code))
        return findReservation(problem);
      unpaid(problem);
    }
  }

  /** The cancellation of an event ends its holds. */
  async function checkSale() {
    const status = await api.status(id, { signal, tries: 1 }).catch(() => null);
    api.checkIfClosed(id, signal, status?.phase);
  }

  function unpaid(problem) {
    busy(pay, false);
    rest(false);
    pay.textContent = payText;
    if (!problem) return;
    if (problem.final) store.update(id, { paying: undefined });
    checkSale();
    if (['HOLD_LAPSED', 'HOLD_UNKNOWN', 'CARDS_DECLINED', 'SALE_STOPPED'].includes(problem.code)) return lapsed(problem);
    if (endsVisit(problem)) return lapsed(problem, true);
    if (fields.every((field) => field.check(problem))) box.show(problem);
  }

  /// The answer to a payment was lost: the list of one's reservations knows.
  async function findReservation(problem) {
    let all;
    try {
      all = await api.reservations(own.token, { signal });
    } catch (failure) {
      return signal.aborted || unpaid(failure);
    }
    const found = reservationOf(all, held.holdId);
    if (found) return taken(found);
    store.update(id, { paying: undefined });
    unpaid(problem);
    if (!problem) await look();
  }

  function taken(reservation) {
    const { paying } = store.journey(id);
    if (paying) store.setCard(paying.key, null);
    store.update(id, { reservation: reservation.reservationId, outcome: reservation.state, hold: undefined, paying: undefined, isOwnOrder: Boolean(paying) && hasCourses(event) });
    go({ confirmed: reservation.state === 'CONFIRMED' ? reservation : undefined });
  }

  async function extend() {
    const before = held.expiresAt;
    if (isBusy(longer)) return;
    busy(longer, true);
    box.clear();
    const key = store.journey(id).extending ?? newKey();
    store.update(id, { extending: key });
    try {
      held = await api.extend(id, held.holdId, token, key, { signal });
      store.update(id, { hold: held, extending: undefined });
      show();
      if (held.expiresAt > before) return say(t('The time was extended.'));
      longer.hidden = true; // the visit itself ends then
      box.show({ code: 'EXTENSION_LIMIT' });
    } catch (problem) {
      if (signal.aborted) return;
      if (problem.final) store.update(id, { extending: undefined });
      if (['HOLD_LAPSED', 'HOLD_UNKNOWN', 'CARDS_DECLINED', 'SALE_STOPPED'].includes(problem.code)) return lapsed(problem);
      // A hold outlasts its visit, but cannot be extended without it.
      const isAtLimit = ['EXTENSION_LIMIT', 'NOT_ADMITTED', 'TOKEN_EXPIRED', 'EVENT_NOT_OPEN'].includes(problem.code);
      if (isAtLimit) longer.hidden = true;
      box.show(isAtLimit ? { code: 'EXTENSION_LIMIT' } : problem);
      if (isAtLimit && endsVisit(problem)) await look();
    } finally {
      busy(longer, false);
      if (longer.hidden) actions.querySelector('button:not([hidden])').focus({ preventScroll: true });
    }
  }

  async function release() {
    try {
      await api.release(id, held.holdId, token, { signal });
    } catch (problem) {
      if (signal.aborted) return;
      if (!isGone(problem)) return box.show(problem);
    }
    store.update(id, { hold: undefined, paying: undefined });
    say(t('The order was released.'));
    goBack();
  }

  function goBack() {
    if (isOffer) location.replace(waitingAddress(event));
    else go();
  }

  async function lapsed(problem, visitOver) {
    if (store.journey(id).paying && problem.code === 'HOLD_LAPSED' && isBusy(pay)) return; // the payment decides
    busy(pay, true);
    checkSale();
    if (problem.code === 'SALE_STOPPED') store.update(id, { choice: undefined }); // it would be refused again
    actions.hidden = true;
    left.node.hidden = true;
    if (!isOffer && (await checkEndOfPhase(event, signal)) === 'PHASE_ENDED')
      return box.show({ code: 'PHASE_ENDED' }, button(t('See the next phases'), () => (store.endVisit(id), go())));
    box.show(
      problem,
      visitOver && !isOffer
        ? button(t('Start again'), () => (store.endVisit(id), go()))
        : button(isOffer ? t('Your waiting lists') : t('Choose again'), () => (store.update(id, { hold: undefined, givenUp: held.holdId, paying: undefined }), goBack())),
    );
  }

  function show() {
    left.until(api.now() + held.expiresInSeconds * 1000);
  }

  async function look() {
    try {
      held = await api.ownHold(id, held.holdId, token, { signal });
      store.update(id, { hold: { ...held, offer: own.hold.offer } });
      show();
    } catch (problem) {
      if (signal.aborted) return;
      if (problem.code === 'PAYMENT_RUNNING' || problem.code === 'HOLD_UNKNOWN') return findReservation(problem);
      if (problem.passing) return void sleep(5_000, signal).then(() => signal.aborted || look()); // the hold may well last
      // The visit may have ended while the buyer was paying elsewhere. Reservations can still be read then.
      const found = reservationOf(await api.reservations(own.token, { signal }).catch(() => []), held.holdId);
      if (signal.aborted) return;
      if (found && found.state !== 'FAILED') return taken(found);
      lapsed(problem, endsVisit(problem));
    }
  }

  /// Another device may have paid for the hold, or a payment whose answer never came may have succeeded.
  async function catchUp() {
    const isSending = () => store.journey(id).paying && isBusy(pay);
    if (document.hidden || isSending()) return;
    checkSale();
    const found = reservationOf(await api.reservations(own.token, { signal, tries: 1 }).catch(() => []), held.holdId);
    if (found && found.state !== 'FAILED' && !signal.aborted && !isSending()) taken(found);
  }

  every(15_000, catchUp, signal);
  if (method !== 'external') document.addEventListener('visibilitychange', catchUp, { signal });
  if (method === 'external') document.addEventListener('visibilitychange', () => document.hidden || look(), { signal });
  if (own.expected !== undefined && own.expected !== held.amount)
    box.show({
      text: t('The price has changed since you chose.'),
      next: t('The total is now {amount}.', { amount: money(held.amount, held.currency) }),
    });
  store.update(id, { expected: undefined });
  const changed = unseenChanges();
  if (changed) {
    store.update(id, { paying: undefined }); // if it was sent already, `look` finds its reservation
    box.show(changed);
  } else if (own.paying) {
    left.until(held.expiresAt);
    return send(own.paying);
  }
  if (context.known?.holdEndsAt && !changed) left.until(context.known.holdEndsAt);
  else await look();
}
