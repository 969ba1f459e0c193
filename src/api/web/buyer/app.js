// Which view is on: told by the address (#/, #/event/<id>/<step>, #/<view>/<id>) and by what is stored about that event.
import { checkLogin, dropLogin } from './client/account.js';
import { showAccount } from './account/account_bar.js';
import { now, onEvent, onLoginEnded, onTrouble, Problem } from './client/api.js';
import { setTitle, wear } from './ui/appearance.js';
import { el, say, setText, showTestNotice } from './ui/dom.js';
import { t } from './ui/format.js';
import { takeOver } from './queue/hand_over.js';
import { watchHealth } from './client/health.js';
import { isFree } from './items.js';
import { language, loadMessages, localised, onLateMessages, useLanguages, usualLanguages } from './ui/language.js';
import { offerLanguages, restoreTyped } from './ui/language_switch.js';
import { takeReturn } from './booking/take_return.js';
import { explain } from './ui/problems.js';
import { loadPurchase, preloadPurchase } from './purchase_loader.js';
import * as store from './client/store.js';
import * as viewCancelled from './events/view_cancelled.js';
import * as viewEvents from './events/view_events.js';
import * as viewGate from './queue/view_gate.js';
import * as viewInside from './queue/view_inside.js';
import * as viewJoin from './queue/view_join.js';
import * as viewLine from './queue/view_line.js';
import * as viewSeries from './events/view_series.js';
import * as viewSignedIn from './account/view_signed_in.js';
import { arriveFromGate, noteWayBack, wayOn } from './queue/way_back.js';
import { useWording, wording } from './ui/wording.js';

const queueViews = { join: viewJoin, line: viewLine, inside: viewInside };
const frontView = viewGate.isUnderGate() ? viewGate : viewEvents;
const damagedLink = { mount: () => Promise.reject(new Problem(400, { code: 'LINK_DAMAGED' })) };
const steps = () => [
  ['line', t('Line')],
  ['seats', t('Choose')],
  ['checkout', t('Payment')],
  ['receipt', t('Done')],
];

const main = document.getElementById('main');
const stepList = document.getElementById('steps');
const account = document.getElementById('account');
const fallback = document.getElementById('fallback'); // offers the line without JavaScript
let dressedAs = null; // the event whose organiser the page looks like
const organisers = new Set(); // of the events that the view has read
const freeEvents = new Set(); // they have no payment step
const cancelledEvents = new Set();
const siteEvents = new Map(); // whether each only protects a site
let listedEvents = []; // of a view that lists several
let listedBy = '';
let isPurchase = false; // the view is one of the purchase bundle
let stepShown = null;
let shown = '';
let shownFor = ''; // whose data the view shows
let leaving = new AbortController();

function place() {
  try {
    return location.hash.split('/').map(decodeURIComponent);
  } catch {
    return []; // a damaged link
  }
}

const addressOf = (id, step) => `#/event/${encodeURIComponent(id)}${step === 'join' ? '' : `/${step}`}`;

/// A view of the purchase bundle. `group` is one of the bundle's exports.
const purchaseView = (group, name) => ({
  isPurchase: true,
  async mount(root, context) {
    const views = (await loadPurchase(context.signal))[group];
    if (!context.signal.aborted) await (Object.keys(views).includes(name) ? views[name] : frontView).mount(root, context);
  },
});

function wanted() {
  const [, kind, id, ...rest] = place();
  const [asked] = rest;
  // The receipt reports a cancellation itself, and a payment that was sent must show its outcome first.
  const isReplaced = kind === 'waiting' || (kind === 'event' && store.stepOf(id) !== 'receipt' && !store.isUnpaid(id));
  if (cancelledEvents.has(id) && isReplaced) return { view: viewCancelled, id, name: `cancelled:${id}` };
  if (kind === 'event' && id) {
    const step = store.stepOf(id);
    // Back from paying leads to the seats. Every other step is over once the next one has begun.
    if (asked === 'seats' && step === 'checkout' && !store.journey(id).paying)
      return { view: purchaseView('steps', 'held'), step: asked, id, name: `held:${id}` };
    return { view: queueViews[step] ?? purchaseView('steps', step), step, id, rest, name: `${step}:${id}`, address: addressOf(id, step) };
  }
  if (kind === 'series' && id) return { view: viewSeries, id, name: `series:${id}` };
  if (kind === 'signed-in' && id) return { view: viewSignedIn, id, name: kind };
  if (kind === 'continue') return { view: damagedLink, name: kind };
  if (/^[a-z-]+$/.test(kind) && (id || kind === 'my' || kind === 'signed-out')) return { view: purchaseView('views', kind), id, rest, name: [kind, id, ...rest].join(':') };
  return { view: frontView, name: 'events' };
}

function showSteps(step) {
  stepList.hidden = !step || step === 'join';
  stepShown = step;
  const isSkipped = { line: store.journey(dressedAs).isDirect, checkout: freeEvents.has(dressedAs) };
  const listed = steps().filter(([name]) => !isSkipped[name]);
  const found = listed.findIndex(([name]) => name === step);
  const at = found >= 0 ? found : step === 'checkout' ? listed.length - 2 : 0;
  stepList.replaceChildren(
    ...listed.map(([, title], i) =>
      el(
        'li',
        {
          'aria-current': i === at ? 'step' : undefined,
          class: i < at ? 'past' : i === at ? 'here' : '',
        },
        el('span', { text: title }),
      ),
    ),
  );
}

/// Goes on after a view stored a step. Only from paying is there a way back, so only that step is one more in the history.
/// `known`: what the view has just read, and the next one would read again.
function go(known) {
  const [, , id] = place();
  const step = store.stepOf(id);
  if (step === 'checkout') location.hash = addressOf(id, step);
  else history.replaceState(null, '', addressOf(id, step));
  show(known);
}

/// Where one was in a long list: kept with its entry in the history, so that the way back leads there.
function placeInList(signal) {
  const before = history.state;
  let rows = 0;
  let resting = 0;
  const keep = () => history.replaceState({ rows, top: scrollY }, '');
  addEventListener('scroll', () => (clearTimeout(resting), (resting = setTimeout(keep, 100))), { passive: true, signal });
  signal.addEventListener('abort', () => clearTimeout(resting));
  return {
    rows: before?.rows ?? 0,
    restore: () => before && scrollTo(0, before.top),
    shown: (count) => ((rows = count), keep()),
  };
}

/// A view of one event has its wording, and a list has the one that all its events share. Other views keep the last event's.
function chooseWording() {
  const isSite = dressedAs ? (siteEvents.get(dressedAs) ?? store.wayBack(dressedAs)) : viewGate.isUnderGate();
  const [name, ...others] = new Set((dressedAs ? [dressedAs] : listedEvents).map(store.wordingAt));
  if (isSite) useWording('site');
  else if (dressedAs || listedEvents.length || wording() === 'site') useWording(others.length ? undefined : name);
}

/// A list has the languages of all its events. Other views keep the last ones, also after a reload.
function chooseLanguage() {
  const lists = (dressedAs ? [dressedAs] : listedEvents).map(store.languagesAt);
  const all = lists.flatMap((list) => list ?? usualLanguages);
  if (lists.length) store.setLastLanguages(lists.some(Boolean) ? all.filter((one, i) => all.findIndex(({ tag }) => tag === one.tag) === i) : null);
  useLanguages(store.lastLanguages() ?? undefined, isPurchase);
}

/// Chooses wording and language, and draws the frame when their messages are there.
async function prepareWords() {
  chooseWording();
  chooseLanguage();
  await loadMessages(wording(), ...listedEvents.map(store.wordingAt), isPurchase && 'purchase');
  showFrame();
}

/// Whoever waits in front of a site has nothing to look for in the list of events.
function showFrame() {
  const isForSite = Boolean(dressedAs && store.wayBack(dressedAs)) || wording() === 'site';
  document.querySelector('.brand').href = dressedAs && isForSite ? addressOf(dressedAs, 'join') : '#/';
  account.hidden = !store.person() && (isForSite || viewGate.isUnderGate()); // it has the only way to sign out
  showAccount(account, tell);
  account.setAttribute('aria-label', t('Account'));
  stepList.setAttribute('aria-label', t('Steps to your booking'));
  setText(document.querySelector('.skip'), t('Skip to content'));
  document.querySelector('.view')?.setAttribute('data-loading', t('Loading…'));
  showTestNotice(t('This is a test site.'));
  showSteps(stepShown);
  offerLanguages();
}

/// A list is drawn before its events are known, and again if they have another wording or language.
async function listEvents(ids) {
  const { signal } = leaving;
  listedEvents = [...new Set([...listedEvents, ...ids])]; // it only grows, so the wording settles
  const before = [wording(), language].join();
  await prepareWords();
  if (!signal.aborted && [wording(), language].join() !== before) showAgain();
}

/// A stored booking is shown without a network, so without its event's answer.
function eventsOfStored(id) {
  const event = (store.storedTickets(id) ?? store.bookings().find((one) => one.id === id))?.event;
  return event?.id ? [event.id] : [];
}

function showAgain() {
  shown = '';
  show();
}

/// A student's turn may come while they look at another view.
function watchTurns(signal) {
  for (const id of store.knownEvents())
    if (store.stepOf(id) === 'line' && store.wordingAt(id) === 'courses') preloadPurchase().then((purchase) => signal.aborted || purchase.watchTurn(id, signal), () => {});
}

/// Shows what the address and the store ask for.
function show(known) {
  const handed = takeOver(place());
  noteWayBack(place()[1] === 'event' ? place()[2] : null);
  if (handed) history.replaceState(null, '', addressOf(handed, 'line')); // the ticket stays out of the history
  const back = place()[1] === 'return' && place()[2] && takeReturn(place()[2]);
  if (back) history.replaceState(null, '', back);
  const next = wanted();
  if (next.address && next.address !== location.hash) history.replaceState(null, '', next.address);
  dressedAs = next.step || /^(order|waiting|courses|cancelled):/.test(next.name) ? next.id : null;
  if (next.name !== listedBy) listedEvents = eventsOfStored(next.id);
  listedBy = next.name;
  isPurchase = Boolean(next.view.isPurchase);
  const languageBefore = language;
  const words = prepareWords();
  const { token, reservation } = next.step ? store.journey(next.id) : { token: '', reservation: '' };
  const owner = [token, reservation, store.erasure()].join();
  if (next.name === shown && owner === shownFor) return;
  shownFor = owner;
  const first = shown === '';
  shown = next.name;
  leaving.abort();
  leaving = new AbortController();
  const root = el('div', { class: `view view-${next.name.split(':')[0]}`, 'data-loading': '…' });
  main.replaceChildren(root);
  organisers.clear();
  stepShown = next.step;
  const context = {
    id: next.id,
    rest: next.rest,
    signal: leaving.signal,
    known: known && language !== languageBefore ? { ...known, event: undefined } : known, // its names are translated
    go,
    showAgain,
    title: setTitle,
    step: showSteps,
    placeInList,
    listEvents,
  };
  if (!first) {
    scrollTo(0, 0);
    main.focus({ preventScroll: true });
  }
  if (!next.step || ['join', 'receipt'].includes(next.step)) watchTurns(leaving.signal);
  words.then(() => context.signal.aborted || next.view.mount(root, context)).then(restoreTyped, (problem) => {
    if (context.signal.aborted) return;
    const { text, next: todo } = explain(problem);
    root.replaceChildren(
      el(
        'section',
        { class: 'card notice', role: 'alert' },
        el('h1', { text }),
        el('p', { text: todo }),
        el('p', {}, wayOn(next.id)),
      ),
    );
    if (!problem.code) root.append(fallback); // a script has failed in this browser
    if (!(problem instanceof Problem) || problem.permanent) return;
    // Somebody who reloads during an outage must not miss their turn on a page that has given up.
    const again = setTimeout(showAgain, Math.max(problem.retryAfterMs ?? 0, 5_000));
    context.signal.addEventListener('abort', () => clearTimeout(again));
  });
}

onEvent(async (event) => {
  store.noteWording(event);
  if (event.cancelled) cancelledEvents.add(event.id);
  else cancelledEvents.delete(event.id);
  siteEvents.set(event.id, event.categories?.length === 0);
  const isOnlyEvent = /^(booking|change|tickets):/.test(shown);
  if (isOnlyEvent) listedEvents = [event.id];
  if (isOnlyEvent || event.id === dressedAs) await prepareWords();
  else if (listedEvents.includes(event.id)) await listEvents(listedEvents);
  // A booking has one event, and a list looks like the organiser of its events if they all have the same.
  if (!dressedAs && shown !== 'my:') wear(organisers.add(event.organiser?.name).size === 1 ? event.organiser : null);
  if (event.id !== dressedAs) return;
  if (event.cancelled && wanted().view === viewCancelled) show({ event: localised(event) });
  wear(event.organiser);
  if (isFree(event)) freeEvents.add(event.id);
  else freeEvents.delete(event.id);
  showSteps(stepShown);
});

// One line for everything that passes by itself.
const banner = document.getElementById('banner');
let calm = 0;

function tell(text) {
  clearTimeout(calm);
  banner.hidden = !text;
  setText(banner, text);
}

const offline = () =>
  place()[1] === 'event' && store.journey(place()[2]).token && !store.journey(place()[2]).isDirect
    ? t('You are offline. Your position is kept, but you could miss your turn. This page continues when the connection is back.')
    : t('You are offline. This page continues when the connection is back.');

onTrouble((problem) => {
  if (!navigator.onLine) return tell(offline());
  if (!problem) return tell('');
  if (problem.challenge) return tell(problem.challenge.kind === 'work' ? t('One moment: your browser shows that it is no robot.') : '');
  const { text } = explain(problem);
  tell(t('{problem} Trying again…', { problem: text }));
  calm = setTimeout(() => tell(''), 20_000);
});

addEventListener('offline', () => tell(offline()));
addEventListener('online', () => {
  tell('');
  say(t('You are online again'));
});
addEventListener('hashchange', () => show());
// Back from a provider's page or a shop, the browser may show this page as it was left. The payment has moved on since.
addEventListener('pageshow', (e) => {
  if (e.persisted && /^(checkout|receipt|booking):/.test(shown)) showAgain();
});
onLateMessages(() => (/^(line:|events)/.test(shown) ? showAgain() : showFrame())); // other views may have what the buyer typed
store.onOtherTab((event) => (!event || place()[1] !== 'event' || place()[2] === event) && show());
const endLogin = (token) => (dropLogin(token), show());
onLoginEnded(endLogin);
// A stream in the queue would notice the end only at the buyer's turn.
setInterval(() => store.person() && (Date.parse(store.person().expiresAt) <= now() ? endLogin() : showAccount(account, tell)), 5_000);
// Staff or another tab can end the login. An event's pages learn that from their own requests.
const dropEndedLogin = () => !document.hidden && store.person() && place()[1] !== 'event' && checkLogin({ tries: 1 }).then(() => store.person() || show(), () => {});
setInterval(dropEndedLogin, 30_000);
document.addEventListener('visibilitychange', dropEndedLogin);
document.querySelector('.skip').addEventListener('click', (e) => {
  e.preventDefault();
  main.focus();
});
watchHealth();
arriveFromGate();
show();
if (store.person()) checkLogin({}).then(() => show(), () => {});
