// One event, and the way to its queue, or with nobody waiting, to its seats. `#/event/<id>/book` goes there without a press.
import { checkLogin, signInUrl, syncEvent } from '../client/account.js';
import * as api from '../client/api.js';
import { claimsOf } from '../client/claims.js';
import { busy, el, every, isBusy, say, setText } from '../ui/dom.js';
import { count, lineOpening, money, opening, t, tn, tickets } from '../ui/format.js';
import { about } from '../events/about.js';
import { keepToken, mayJoin, tokenAt } from '../client/identity.js';
import { byId, groupNames, hasCourses, hasWaitingLists, isFree, isOffSale, pricesIn } from '../items.js';
import { eventHead, opensLate, operatorMessage, priceNote, problemBox, timer } from '../ui/parts.js';
import { joinsAutomatically } from './automatic_join.js';
import { isBeforeOpening, ownPhaseWords, phaseRows, phaseWords, requiredGroups } from './phases.js';
import { coursesLink, preparation, savedCourses, waitingListLink } from './preparation.js';
import { explain, phase } from '../ui/problems.js';
import * as store from '../client/store.js';
import { keepsCookies, wayOn } from './way_back.js';

const eventFreshFor = 60_000;

function categories(event) {
  const left = new Map();
  const hasPrices = !isFree(event);
  const heading = hasPrices ? t('Prices') : t('Availability');
  const rows = event.categories.map((c) => {
    left.set(c.id, el('small', { class: 'muted', text: '…' }));
    const types = (event.ticketTypes ?? []).filter((type) => type.prices[c.id] !== undefined);
    const line = (amount, type) => el('div', {}, type && el('small', { class: 'muted', text: `${type.name || type.id} ` }), money(amount, event.currency));
    const prices = types.length ? types.map((type) => line(type.prices[c.id], event.ticketTypes.length > 1 && type)) : line(pricesIn(event, c)[0]);
    return el('tr', {}, el('th', { scope: 'row' }, c.name, left.get(c.id)), hasPrices && el('td', {}, prices));
  });
  const table = el('table', { class: 'categories' }, el('caption', { class: 'unseen', text: heading }), el('tbody', {}, rows));
  return {
    heading,
    table,
    show: (a) =>
      a.categories.forEach((c) => {
        if (!left.has(c.id)) return;
        setText(left.get(c.id), c.available ? tn('{count} available', '{count} available', c.available) : t('sold out'));
        left.get(c.id).closest('tr').hidden = isOffSale(c);
      }),
  };
}

/// How this browser joins. Without a login, it is known by a secret of its own, so that no name, typed by whomever, leads to its
/// place. Null: it cannot join.
function joiner(event) {
  if (!mayJoin(event)) return null;
  if (event.login) return { body: {} };
  const secret = store.visitorKey(event.id);
  const token = tokenAt(event.id); // perhaps from another device: that buyer's limit counts here too
  return event.identity === 'anonymous' ? { body: {}, key: secret, token } : { body: { userId: claimsOf(token).sub ?? `guest-${secret}` } };
}

/// The event; or null, after going to the dates, if the id is that of a series.
async function eventOrSeries(id, signal) {
  try {
    return await api.event(id, { signal });
  } catch (problem) {
    if (problem.code !== 'EVENT_UNKNOWN' || !(await api.datesOf(id, { signal, tries: 1 }).catch(() => [])).length) throw problem;
    location.replace(`#/series/${encodeURIComponent(id)}`);
    return null;
  }
}

export async function mount(root, { id, rest, signal, go, title, step, known }) {
  const event = await eventOrSeries(id, signal);
  if (!event) return;
  if (event.login && !store.person()) {
    await checkLogin({ signal }); // the browser may have the cookie, and block other storage
    if (store.person()) return go();
  }
  await syncEvent(event);
  if (signal.aborted) return;
  const readAt = api.now();
  title(event.name);
  const sells = event.categories.length > 0;
  const table = hasCourses(event) ? null : categories(event); // a total of all sections' places tells a student nothing
  const phases = el('ol', { class: 'phases' });
  const phaseCard = el('section', { class: 'card', hidden: true }, el('h2', { text: t('Phases') }), phases);
  const intro = el('div', { hidden: true });
  const note = operatorMessage();
  const box = problemBox();
  const state = el('p', { class: 'state' });
  const opens = timer(t('The sale opens in'), signal);
  opens.node.hidden = true;
  const draw = el('p', { class: 'muted small', hidden: true, text: t('Positions are drawn by lot among those who join before the sale opens.') });
  const who = joiner(event);
  const takesCodes = Boolean(event.accessCodes || event.buyerGroups?.some((group) => group.byCode));
  const prepare = sells && !event.gate ? preparation(event, signal) : null;
  let isForLists = false; // sold out: the queue entry only identifies the person for a waiting list
  let isDirect = false; // nobody waits, so the page does not speak of a queue
  let needsCode = false;
  let availability; // the latest
  let isFirstLook = true;
  const name = el('input', {
    id: 'name',
    name: 'name',
    type: 'text',
    autocomplete: 'given-name',
    spellcheck: 'false',
    maxlength: 60,
    'aria-describedby': 'name-help',
    value: store.user(),
  });
  const code = el('input', { id: 'code', name: 'code', type: 'text', autocomplete: 'off', spellcheck: 'false', maxlength: 64, value: takesCodes && store.accessCode(event) });
  const codeLabel = el('label', { for: 'code' });
  const submit = el('button', { type: 'submit', class: 'main', text: t('Join the line') });
  const naming = el(
    'div',
    { class: 'field', hidden: true },
    el('label', { for: 'name', text: t('Your name (optional)') }),
    name,
    el('p', {
      id: 'name-help',
      class: 'muted small',
      text: t('Only you can see it, and it stays on this device. Your position in line is stored in this browser.'),
    }),
  );
  const form = el(
    'form',
    { class: 'join', novalidate: true, hidden: true },
    sells && !event.login && naming,
    takesCodes ? codeLabel : null,
    takesCodes ? code : null,
    event.looksForRobots
      ? el('p', { class: 'muted small', text: t("To tell people from robots, this page sends a code made of your browser's settings.") })
      : null,
    box.node,
    submit,
    event.login && el('p', { class: 'muted small', text: t('If you are in line on another device, this leads to the same position.') }),
  );
  const { over } = store.journey(id);
  if (over) box.show({ code: over === true ? 'NOT_ADMITTED' : over });
  const resumes = known?.rejoins || (Boolean(who && event.login) && store.interrupted(id) === store.person().userId);
  const ended = !who && store.interrupted(id) && el('p', { class: 'message', role: 'alert', text: t('Your sign-in has ended. Sign in again at once: your position is kept, and it may be your turn.') });
  if (who) store.setInterrupted(id, null);
  const mine = store.ticketsAt(id);
  const isMost = event.limitPerUser > 0 && mine >= event.limitPerUser && !store.rebooking(id);
  const booked = mine
    ? el('p', {
        class: 'notice small',
        text: `${t('You already have {tickets} for this event.', { tickets: tickets(mine) })} ${isMost ? t('That is all one person may book.') : ''}`.trim(),
      })
    : null;
  const elsewhere = el('p', { hidden: true });
  const signIn = el(
    'div',
    { class: 'to-login' },
    el('p', { class: 'muted small', text: t('Sign in to book. If you are in line already, you get your position back.') }),
    el('a', { class: 'button main', href: signInUrl(event.login, `/event/${encodeURIComponent(id)}`), text: t('Sign in') }),
  );
  const invitation = el('h2', { hidden: true });
  const toSite = el('p', { hidden: true }, wayOn(id));

  form.addEventListener('submit', async (e) => {
    e.preventDefault();
    if (isBusy(submit)) return;
    if (event.gate && !keepsCookies())
      return box.show({
        text: t('This site needs cookies.'),
        next: t('Your browser blocks cookies, so the site cannot recognise you when it is your turn. Allow cookies for this site, then reload this page.'),
      });
    const user = name.value.trim();
    box.clear();
    busy(submit, true);
    store.setUser(user);
    try {
      const body = code.value.trim() ? { ...who.body, accessCode: code.value } : who.body;
      const ticket = await api.join(id, body, { signal, key: who.key, token: who.token });
      store.update(id, { over: undefined, phase: undefined, ownPhase: undefined, isForOffer: undefined, token: ticket.token, ticket: ticket.ticketNumber, ahead: ticket.usersAhead, buyerGroups: ticket.buyerGroups, user, isDirect });
      if (takesCodes) store.setAccessCode(event, code.value);
      if (event.login) keepToken(ticket.token);
      if (ticket.receipt) store.setReceipt(id, ticket.receipt);
      if (isForLists) location.hash = `#/waiting/${encodeURIComponent(id)}`;
      else go({ ticket, availability, event: api.now() - readAt < eventFreshFor ? event : undefined });
    } catch (problem) {
      busy(submit, false);
      const isCode = problem.cause === 'ACCESS_CODE';
      code.setAttribute('aria-invalid', String(isCode));
      if (signal.aborted) return;
      const { rule } = problem.body ?? {};
      const words = isCode ? { text: t('This access code is not known.'), next: needsCode ? t('Check it and try again.') : t('Check it, or join without one.') } : phaseWords(event, problem.body ?? {});
      if (words && !isCode) store.update(id, { over: undefined, ownPhase: rule?.id });
      if (words && !isCode) await refresh().catch(() => {});
      if (words && state.textContent.includes(words.text)) say(state.textContent);
      else box.show(words ?? problem);
    }
  });

  root.append(
    eventHead(event),
    ...[event.series && el('p', {}, el('a', { href: `#/series/${encodeURIComponent(event.series.id)}`, text: t('Other dates') })), coursesLink(event), waitingListLink(event, signal)].filter(Boolean),
    note.node,
    intro,
    savedCourses(event, prepare, signal),
    el(
      'div',
      { class: 'columns' },
      el('section', { class: 'card' }, invitation, state, opens.node, draw, booked, ended, !who && over === 'PHASE_ENDED' && box.node, who ? form : event.login ? signIn : elsewhere, toSite),
      sells && table && el(
        'section',
        { class: 'card' },
        el('h2', { text: table.heading }),
        table.table,
        priceNote(event),
        event.limitPerUser
          ? el('p', { class: 'muted small', text: t('At most {count} per person.', { count: count(event.limitPerUser) }) })
          : null,
      ),
      phaseCard,
    ),
  );

  let wasHidden = true;
  const refresh = async () => {
    const [s, a] = await Promise.all([
      api.status(id, { signal, tries: 2 }),
      table && api.availability(id, { signal, tries: 2 }),
    ]);
    const isMoved = (s.opensAt && s.opensAt !== event.saleWindow?.opensAt) || (isBeforeOpening(s.phase) && !isBeforeOpening(event.phase));
    if (isMoved || (s.currentPhase && s.currentPhase !== event.saleWindow.currentPhase)) {
      const { saleWindow, raffle, phase } = await api.event(id, { signal, tries: 2 });
      Object.assign(event, { saleWindow, raffle, phase });
    }
    const { phases: all = [], currentPhase } = event.saleWindow ?? {};
    const current = byId(all, currentPhase);
    const told = byId(all, store.journey(id).ownPhase);
    const own = s.phase !== 'CLOSED' && all.indexOf(told) >= all.indexOf(current) ? told : undefined;
    // A join that comes too early is refused with the buyer's phase.
    const isEarly = Boolean(current) && (s.phase === 'SCHEDULED' || Boolean(own && own !== current));
    const rows = phaseRows(event, s.phase, own?.id);
    if (rows.map((row) => row.textContent).join('') !== phases.textContent) phases.replaceChildren(...rows);
    phaseCard.hidden = !current;
    api.checkIfClosed(id, signal, s.phase);
    const p = phase(s.phase);
    const waiting = s.waitingUsers
      ? tn('{count} person waits in front of you.', '{count} people wait in front of you.', s.waitingUsers)
      : p.outside;
    const { opensAt, lineOpensAt } = event.saleWindow ?? {};
    const outside =
      s.phase === 'SCHEDULED' && opensAt
        ? [current ? t('{phase} begins on {time}.', { phase: current.name || current.id, time: opening(event) }) : t('The sale opens on {time}.', { time: opening(event) }), lineOpensAt ? t('You can join the line from {time}.', { time: lineOpening(event) }) : ''].join(' ').trim()
        : event.raffle && s.phase === 'PREQUEUE'
          ? t('You can join the line already.')
          : p.outside;
    const isLate = opensLate(event, s.phase);
    const delay =
      s.phase === 'PREQUEUE'
        ? t('The opening is delayed. You can join the line already.')
        : t('The opening is delayed. You can join here as soon as the sale begins.');
    const notOpen = s.suspended ? Object.values(explain({ code: 'EVENT_SUSPENDED' })).join(' ') : isLate ? delay : isEarly ? outside : `${p.name}. ${outside}`;
    // A late opening has no countdown, and entry to its draw may have closed.
    const awaited = own && own !== current ? own : isBeforeOpening(s.phase) && !isLate && { opensAt, raffle: event.raffle };
    opens.node.hidden = !awaited || !awaited.opensAt || Boolean(event.login && who && !own && current?.eligible?.length);
    if (!opens.node.hidden) opens.until(awaited.opensAt);
    if (current) setText(opens.node.firstChild, t('{phase} begins in', { phase: (own ?? current).name || (own ?? current).id }));
    draw.hidden = !awaited || !awaited.raffle;
    const isFull = p.open && !s.waitingUsers && s.activeUsers >= s.maxActiveUsers;
    isDirect = sells && !event.gate && s.phase === 'OPEN' && !s.waitingUsers && !isFull && !isEarly;
    const hasLine = !isDirect && !isEarly && (p.open || s.phase === 'PREQUEUE' || s.phase === 'PAUSED' || !sells);
    step(sells && hasLine ? 'line' : null);
    naming.hidden = isDirect || isEarly;
    setText(invitation, hasLine ? t('Get in line') : t('Book'));
    const rebooks = store.rebooking(id) && t("To rebook, open this date from the organiser's own website, in this tab.");
    setText(elsewhere, rebooks || (hasLine ? t("Join this line on the organiser's own website.") : t("Book on the organiser's own website.")));
    const onlyFor = requiredGroups(event, current);
    needsCode = !event.login && onlyFor.length > 0 && !isEarly && takesCodes;
    setText(codeLabel, needsCode ? t('Access code') : t('Access code (optional)'));
    setText(state, isDirect ? (needsCode ? t('Enter your access code.') : onlyFor.length && !own ? '' : t('You can book right away.')) : isFull ? t('Everybody inside still has time to choose: you may have to wait a little.') : p.open ? waiting : notOpen);
    state.className = `state phase-${s.phase.toLowerCase()}`;
    if (own && isEarly) setText(state, Object.values(ownPhaseWords(event, own)).join(' ').trim());
    else if (!own && onlyFor.length && (p.open || s.phase === 'PREQUEUE')) state.prepend(t('At present, this is only for: {groups}.', { groups: groupNames(event, onlyFor) }), ' ');
    isForLists = s.phase === 'SOLD_OUT' && hasWaitingLists(event) && !isEarly;
    if (isForLists) setText(state, t('Sold out. If something is returned, it is offered to the people on the waiting list, in order.'));
    setText(submit, isEarly ? t('Find my phase') : isForLists ? t('Go to the waiting list') : !isDirect ? t('Join the line') : event.blocks.length ? t('Choose seats') : t('Make your selection'));
    // By joining, a person who has signed in also finds the position that they have on another device.
    const shut = !isForLists && !(isEarly && who) && (['SCHEDULED', 'CLOSED'].includes(s.phase) || (!event.login && ['DRAINING', 'SOLD_OUT'].includes(s.phase)));
    form.hidden = elsewhere.hidden = shut || (isMost && !isForLists && !store.journey(id).resume);
    invitation.hidden = shut && !sells;
    toSite.hidden = sells || (who && !['DRAINING', 'CLOSED'].includes(s.phase));
    if (prepare && (who || !event.login) && (s.phase === 'SCHEDULED' || (current && s.phase !== 'CLOSED')) && !prepare.isConnected) root.append(prepare);
    const isHidden = form.hidden || isEarly || document.prerendering;
    const situation = {
      ...s,
      isFirstLook,
      hasJustOpened: wasHidden && !isHidden,
      comesToWait: resumes || (store.wayBack(id) && event.identity === 'anonymous' && !event.accessCodes && !isForLists),
      comesToBook: rest?.[0] === 'book' && who && isDirect && (!takesCodes || code.value) && (!mine || store.rebooking(id)),
      needsOwnPhase: event.login && who && !own && !takesCodes && !event.looksForRobots && isEarly && Date.parse(lineOpensAt ?? opensAt) > api.now() + eventFreshFor,
    };
    if (joinsAutomatically(situation)) submit.click();
    if (isFirstLook) intro.replaceWith(about(event, s.waitingUsers > 0 || hasLine || (isBusy(submit) && !isEarly)));
    isFirstLook = false;
    wasHidden = isHidden;
    availability = a;
    table?.show(a);
    note.show(s.message);
  };
  await refresh();
  every(3_000, () => document.visibilityState === 'visible' && refresh().catch(() => {}), signal);
}
