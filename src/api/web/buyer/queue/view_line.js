// The position in line, until it is one's turn.
import { isClaimDue, isWaiting } from '../../connection/deadlines.js';
import { shownMinutes } from '../../connection/ticket.js';
import { syncEvent } from '../client/account.js';
import * as api from '../client/api.js';
import { busy, button, el, every, say, setText } from '../ui/dom.js';
import { caller } from './calling.js';
import { count, priceRange, t, tn, timeOfDay, wait } from '../ui/format.js';
import { claimsOf } from '../client/claims.js';
import { suspendHealthChecks } from '../client/health.js';
import { handOver } from './hand_over.js';
import { hasCourses, hasWaitingLists, isFree, isOffSale, pricesIn } from '../items.js';
import { askFirst, eventHead, opensLate, operatorMessage, problemBox, timer } from '../ui/parts.js';
import { checkEndOfPhase, isBeforeOpening, notePhase } from './phases.js';
import { deadlinesText, endWords } from './place_words.js';
import { coursesLink, hasSelectionToSubmit, preparation, savedCourses, submitsAtTurn, waitingListLink } from './preparation.js';
import { endsVisit, explain, phase } from '../ui/problems.js';
import { preloadPurchase } from '../purchase_loader.js';
import { adoptOrders } from '../client/server_state.js';
import * as store from '../client/store.js';
import { follow, queueEntry } from '../client/stream.js';
import { wayOn } from './way_back.js';

const speakEvery = 15_000;
const stockEvery = 10_000;
const passingFor = 3_000;
const welcomeFor = 30_000;
const tokenOutlastsWait = 86_400_000; // as in `queue_token_times`

/// "about 25 minutes, at around 19:42": from a few minutes on people look at the clock, unless the day would be in doubt.
function turnAt(estimate) {
  const minutes = shownMinutes(estimate);
  return minutes < 5 || minutes > 12 * 60 ? wait(minutes) : t('{wait}, at around {time}', { wait: wait(minutes), time: timeOfDay(api.now() + Math.max(minutes * 60, estimate.likely) * 1000) });
}

/// What is left of each price, as long as somebody looks.
function leftNow(event, known, signal) {
  const left = new Map(event.categories.map((c) => [c.id, el('dd', { text: '…' })]));
  const look = async (recent) => {
    if (!isInView()) return;
    const { categories } = await (recent ?? api.availability(event.id, { signal, tries: 1 }));
    for (const c of categories.filter(({ id }) => left.has(id))) {
      setText(left.get(c.id), c.available ? tn('{count} available', '{count} available', c.available) : t('sold out'));
      left.get(c.id).parentNode.hidden = isOffSale(c);
    }
  };
  look(known).catch(() => {});
  every(stockEvery, () => look().catch(() => {}), signal);
  const rows = event.categories.map((c) =>
    el('div', {}, el('dt', { text: isFree(event) ? c.name : `${c.name} · ${priceRange(pricesIn(event, c), event.currency)}` }), left.get(c.id)),
  );
  return el('dl', { class: 'facts left', 'aria-label': t('Available now') }, rows);
}

const isInView = () => document.visibilityState === 'visible';

const special = () => ({
  DRAW: t('You joined after entry to the draw had closed. Your position is behind everybody in the draw.'),
  MAY_SELL_OUT: t('The event may sell out before your turn comes.'),
  AWAY: t('You were away for a while. Your position in line was kept.'),
  STANDBY: t('You are on stand-by: everything may be sold when your turn comes. Whatever is given back goes to this line.'),
});

function whySlowed(event, isInDraw) {
  const passed = [t('Others go first, even if they join later.'), isInDraw && t('The draw does not change that.')];
  const sentences = ['keyed', 'signed'].includes(event.identity)
    ? [t('You have made several holds without booking, so you wait in a slower line.'), ...passed]
    : [t('Many people have joined from your network, so you wait in a slower line.'), ...passed, t('If you can switch between Wi-Fi and mobile data, it may be faster to leave the line and join again there.')];
  return sentences.filter(Boolean).join(' ');
}

export async function mount(root, context) {
  const { id, signal, go, known } = context;
  // A buyer who found nobody waiting is let in within a moment, and sees nothing of the queue unless that takes longer.
  let isPassing = Boolean(known?.ticket && store.journey(id).isDirect);
  let ownTitle = '';
  const title = (text) => ((ownTitle = text), isPassing || context.title(text));
  const showQueue = () => {
    if (signal.aborted) return;
    isPassing = false;
    root.classList.remove('passing');
    store.update(id, { isDirect: undefined });
    context.step('line');
    title(ownTitle);
  };
  root.classList.toggle('passing', isPassing);
  if (store.journey(id).isDirect) setTimeout(showQueue, passingFor);
  const event = known?.event ?? (await api.event(id, { signal }));
  title(t('In line'));
  if (!event.categories.length) context.step(null);
  const own = store.journey(id);
  const note = operatorMessage();
  const box = problemBox();
  const place = el('span', { class: 'place', text: '…' });
  const label = el('span', { class: 'place-label', text: t('your position in line') });
  const bar = el('progress', { max: 1, 'aria-label': t('Your progress in the line') });
  const ahead = el('dd', { text: '…' });
  const estimate = el('dd', { text: '…' });
  const behind = el('dd', { text: '…' });
  const why = el('p', { class: 'why', hidden: true });
  const advice = el('p', { class: 'muted small' });
  const deadlines = el('p', { class: 'muted small deadlines' });
  const opens = timer(t('The sale opens in'), signal);
  opens.node.hidden = true;
  const calls = caller(event, signal);
  const fact = (name, value) => el('div', {}, el('dt', { text: name }), value);
  const leave = askFirst(t('Leave the line'), {
    question: t('Leave the line? Your position goes to the next person.'),
    keep: t('Stay in line'),
    sure: t('Yes, leave'),
    act: leaveLine,
  });
  const sells = event.categories.length > 0 && !event.gate;
  const prepare = sells ? preparation(event, signal) : null;
  const saved = savedCourses(event, prepare, signal);
  const lists = el('a', { class: 'button main', href: `#/waiting/${encodeURIComponent(id)}`, text: t('Go to the waiting list'), hidden: true });
  // A gate that fails open lets everybody in while the queue cannot be reached.
  const toSite = el('div', { class: 'to-site', hidden: true }, event.gateFailsOpen !== false && el('p', { text: t('The site may be open meanwhile.') }), wayOn(id)); // or the queue has been removed
  const waiting = el(
    'section',
    { class: 'card waiting' },
    el('p', { class: 'big' }, place, label),
    why,
    toSite,
    lists,
    bar,
    prepare && button(t('Prepare your selection'), () => (prepare.open ? prepare.scrollIntoView() : prepare.firstChild.click())),
    el(
      'dl',
      { class: 'facts' },
      fact(t('Ahead of you'), ahead),
      fact(t('Estimated wait'), estimate),
      fact(t('People in line'), behind),
    ),
    opens.node,
    event.categories.length && !hasCourses(event) ? leftNow(event, known?.availability, signal) : null,
    own.user ? el('p', { class: 'small', text: t('In line as {name}', { name: own.user }) }) : null,
    advice,
    deadlines,
    event.receipts
      ? el('p', { class: 'small' }, el('a', { href: `#/order/${encodeURIComponent(id)}`, target: '_blank', rel: 'noopener', text: t('Check the order of this line') }))
      : null,
    el('div', { class: 'actions' }, calls.node, handOver(event), leave),
  );

  const enter = button(t('Enter now'), () => claim(), { class: 'main' });
  const left = timer(t('Time left to enter'), signal, () => claimIfDue());
  const reopens = timer(t('The sale opens in'), signal);
  const postponed = el('div', { hidden: true }, el('p', { text: t('Your turn is kept until the sale opens.') }), reopens.node);
  const turn = el(
    'section',
    { class: 'card turn', hidden: true },
    postponed,
    left.node,
    enter,
    el('p', { class: 'muted small', text: t('You are let in automatically when you look at this page.') }),
  );
  const over = el('section', { class: 'card notice', hidden: true });
  const head = eventHead(event, t('You are in line'));
  const heading = head.querySelector('h1');
  root.append(...[head, note.node, waitingListLink(event, signal), box.node, saved, waiting, turn, over, coursesLink(event)].filter(Boolean));

  let seen = {};
  let spoke = 0;
  let welcomed = 0; // back after an absence
  let claiming = false;
  let isStale = false;
  let preloading = 0;
  const following = new AbortController();
  signal.addEventListener('abort', () => following.abort());

  const waitLimit = () => store.journey(id).waitLimit ?? claimsOf(own.token).exp * 1000 - tokenOutlastsWait;

  async function end({ state, endReason, phase: phaseWord }, problem) {
    following.abort();
    const withPhase = state === 'EXPIRED' && event.saleWindow?.phases && (await checkEndOfPhase(event, signal));
    if (signal.aborted) return;
    const closed = phaseWord === 'CLOSED' || withPhase === 'EVENT_CLOSED' || problem?.code === 'EVENT_UNKNOWN';
    const unknown = ['TOKEN_INVALID', 'TICKET_UNKNOWN'].includes(problem?.code) && explain(problem);
    const [what, text] = unknown
      ? [unknown.text, t('If you came by a link from another device, copy it there once more.')]
      : closed
        ? [t('The sale has ended'), t('Nobody else is let in.')]
        : withPhase
          ? [t('This phase has ended'), explain({ code: withPhase }).next]
          : endWords({ state, endReason });
    waiting.hidden = turn.hidden = true;
    prepare?.remove();
    saved.remove();
    over.hidden = lists.hidden = false;
    setText(heading, what);
    title(what);
    over.replaceChildren(
      el('p', { text }),
      el(
        'p',
        { class: 'actions' },
        endReason === 'LISTED' && !closed ? lists : null,
        closed ? null : button(withPhase ? t('See the next phases') : t('Join again'), () => ((withPhase ? store.endVisit : store.restart)(id), go()), { class: endReason === 'LISTED' ? '' : 'main' }),
        wayOn(id, () => store.restart(id)),
      ),
    );
    say('');
    say(what, true);
    if (closed) {
      api.checkCancelled(id, signal);
      // The first answer may come from a cache. And if the sale is opened again, the position is still there.
      const lookAgain = () => api.checkCancelled(id, signal).then((now) => now && now.phase !== 'CLOSED' && !signal.aborted && context.showAgain());
      every(stockEvery, () => isInView() && lookAgain(), signal);
    }
    if (!unknown) adoptOrders(event, { signal, state }).then((moved) => moved && go());
  }

  function show(v) {
    if (signal.aborted || following.signal.aborted) return;
    if (seen.state === 'ADMITTED' && isWaiting(v)) welcomed = api.now(); // a missed turn waits for the next free slot
    seen = v;
    isStale = false;
    toSite.hidden = true;
    note.show(v.message);
    if (['EXPIRED', 'LEFT', 'COMPLETED'].includes(v.state)) return end(v);
    if (isWaiting(v) && v.expiresAt) store.update(id, { waitLimit: Date.parse(v.expiresAt) });
    notePhase(event);
    // A little after the position shows, and not for everybody at once. A download that fails is repeated at the turn.
    if (sells && !preloading) preloading = setTimeout(() => preloadPurchase().catch(() => {}), 1_000 + Math.random() * 2_000);
    if (v.opensAt) event.saleWindow = { ...event.saleWindow, opensAt: v.opensAt };
    const called = v.state === 'ADMITTED' || v.state === 'ACTIVE';
    waiting.hidden = called;
    turn.hidden = !called;
    setText(heading, called ? t('It is your turn') : t('You are in line'));
    if (called) return callIn(v);
    if (prepare && !prepare.isConnected) root.append(prepare);
    lists.hidden = v.phase !== 'SOLD_OUT' || !hasWaitingLists(event);
    const stored = store.journey(id);
    const lots = Boolean(v.inDraw); // until they are drawn, there are no positions
    const most = lots ? 0 : Math.max(stored.ahead ?? 0, v.usersAhead); // a draw is no progress
    if (most !== stored.ahead) store.update(id, { ahead: most });
    if (isPassing && v.estimatedWaitSeconds.min * 1000 > passingFor) showQueue();
    const atMost = v.isUpperBound ? '≤' : '';
    setText(place, atMost + count(v.position));
    setText(label, lots ? t('taking part in the draw') : t('your position in line'));
    setText(ahead, lots ? t('drawn when the sale opens') : v.usersAhead === 0 ? t('nobody') : atMost + count(v.usersAhead));
    setText(behind, count(v.waitingUsers));
    const stopped = ['PAUSED', 'SOLD_OUT', 'CLOSED'].includes(v.phase);
    const { unknown } = v.estimatedWaitSeconds;
    const isLatecomer = unknown === 'DRAW' && !lots;
    const isLate = opensLate(event, v.phase);
    const waitsForSale = !isLate && !isLatecomer && isBeforeOpening(v.phase) && event.saleWindow?.opensAt;
    const isStandby = v.state === 'STANDBY' && !lots;
    opens.node.hidden = !waitsForSale;
    if (waitsForSale) opens.until(event.saleWindow.opensAt);
    const isUnknown = unknown || stopped || isLate || lots || isStandby;
    setText(estimate, isUnknown ? t('unknown for now') : turnAt(v.estimatedWaitSeconds));
    bar.hidden = lots || Boolean(v.slowed);
    place.parentNode.hidden = ahead.parentNode.hidden = Boolean(v.slowed); // its position leaves out all who go first
    bar.value = most ? (most - v.usersAhead) / most : 1;
    if (v.state === 'AWAY') welcomed = api.now();
    const isBack = api.now() - welcomed < welcomeFor;
    const personal = [isBack && special().AWAY, v.slowed && whySlowed(event, lots), isStandby ? special().STANDBY : !lots && special()[unknown]].filter(Boolean).join(' ');
    const delay = lots ? t('Waiting for the draw. You stay in line.') : t('The opening is delayed. You stay in line.');
    const reason = isLate && !isLatecomer ? delay : stopped ? `${phase(v.phase).name}. ${phase(v.phase).text}` : personal;
    if (reason !== why.textContent) spoke = 0;
    why.hidden = !reason;
    setText(why, reason);
    setText(deadlines, deadlinesText(v, { now: api.now(), waitLimit: waitLimit() }));
    title(lots || v.slowed ? t('In line') : t('{position} in line', { position: count(v.position) }));
    if (!isPassing && api.now() - spoke > speakEvery) {
      spoke = api.now();
      if (lots && !v.slowed) say(t('You take part in the draw for positions.'));
      else say(reason || t('You are number {position} in line. Estimated wait: {wait}.', { position: v.position, wait: estimate.textContent }));
    }
  }

  /** Hides the position, which may be outdated, until `show` has a new one. */
  function showStale() {
    if (waiting.hidden || isStale) return;
    const reason = t('Reconnecting. You keep your position in line.');
    isStale = true;
    toSite.hidden = event.categories.length > 0 || !event.gate || !store.isPlaceStored(id);
    for (const figure of [place, ahead, estimate, behind]) setText(figure, '…');
    why.hidden = false;
    setText(why, reason);
    title(t('In line'));
    say(reason);
  }

  function callIn(v) {
    // The turn is kept while the sale is postponed. Claims go on, and succeed when it opens.
    const isPostponed = isBeforeOpening(v.phase) && Boolean(v.opensAt);
    postponed.hidden = !isPostponed;
    enter.hidden = isPostponed;
    if (isPostponed) {
      reopens.until(v.opensAt);
      left.node.hidden = true;
      setText(heading, t('The sale is postponed'));
      return title(t('The sale is postponed'));
    }
    const deadline = v.claimBefore ?? v.expiresAt;
    if (deadline) left.until(deadline);
    left.node.hidden = !deadline;
    title(t('It is your turn'));
    calls.call(deadline); // whoever left the page open on the table has to hear it, too
    claimIfDue();
    if (!goesOn() && submitsAtTurn(id)) syncEvent(event).then(claimIfDue); // another device may have saved a selection
  }

  /** A saved selection is submitted from a hidden page too. */
  const goesOn = () => isInView() || hasSelectionToSubmit(id);

  function claimIfDue() {
    if (!following.signal.aborted && isClaimDue(seen, { isAttended: goesOn(), now: api.now(), waitLimit: waitLimit() })) claim();
  }

  async function claim() {
    if (claiming || signal.aborted) return;
    claiming = true;
    busy(enter, true);
    try {
      const { status, body } = await api.claim(id, own.token, { signal });
      if (status === 200) {
        if (submitsAtTurn(id) && !store.journey(id).admission && !body.hold) store.update(id, { submission: 'due' });
        store.update(id, { admission: { token: body.admissionToken, expiresAt: body.expiresAt }, gate: event.gate });
        if (body.intentRefused) store.update(id, { refused: body.intentRefused });
        const isHeld = body.hold && !event.gate && (await adoptOrders(event, { signal, intentHold: body.hold }));
        if (signal.aborted) return;
        if (!event.gate) say(isHeld ? t('Your order is held.') : isPassing ? t('Make your selection') : t('It is your turn. Make your selection.'), true);
        return go();
      }
      if (body.version >= seen.version) show(body); // or the stream has brought that meanwhile
    } catch (problem) {
      if (signal.aborted) return;
      if (endsVisit(problem)) return end(await endedEntry());
      api.checkIfClosed(id, signal, problem.code);
      if (problem.code === 'EVENT_NOT_OPEN') return; // postponed, as the next update shows
      box.show(problem);
    } finally {
      claiming = false;
      busy(enter, false);
    }
  }

  /** A refused claim does not say why the entry has ended. */
  async function endedEntry() {
    const entry = await api.entry(id, own.token, { signal, tries: 1 }).catch(() => null);
    return entry && endWords(entry) ? entry : { state: 'EXPIRED', phase: seen.phase };
  }

  function adviseOnReload() {
    const text = store.isPlaceStored(id)
      ? t('Keep this page open. You may reload it: queue number {number} stays yours.', { number: own.ticket })
      : t('Keep this page open and do not reload it: this browser cannot store queue number {number}.', { number: own.ticket });
    setText(advice, text);
  }

  async function leaveLine() {
    try {
      await api.leave(id, own.token, { signal });
    } catch (problem) {
      if (signal.aborted) return;
      if (!endsVisit(problem)) return box.show(problem);
    }
    store.restart(id);
    if (!event.gate) return void (location.hash = '#/');
    store.setWayBack(id, null); // or the page would join again by itself
    go();
  }

  document.addEventListener('visibilitychange', claimIfDue, { signal });
  every(5_000, claimIfDue, signal); // also repeats a claim that was lost
  // The stream says nothing of an opening that does not come.
  every(1_000, () => !opens.node.hidden && !isStale && opensLate(event, seen.phase) && show(seen), signal);
  every(1_000, adviseOnReload, signal);
  adviseOnReload();
  suspendHealthChecks(following.signal);
  follow(
    {
      ...queueEntry(id, own.token, { onTicket: show, onNotice: note.show, joined: known?.ticket, isUnattended: () => !goesOn() }),
      onConnection: (isConnected) => isConnected || showStale(),
      onEnd: (problem) => (endsVisit(problem) ? end({ state: 'EXPIRED' }, problem) : box.show(problem)),
    },
    following.signal,
  );
  if (known?.ticket) show(known.ticket);
}
