// The page for door staff: sign in, choose the event, scan. A ticket's QR code is a link to this page, with the ticket's code as
// its fragment; `#key=KEY` signs in.
import { button, el, showTestNotice } from '../buyer/ui/dom.js';
import { clock, date } from '../buyer/ui/format.js';
import { t } from '../console/frame/words.js';
import { offerLanguages } from '../buyer/ui/language_switch.js';
import { changePost, listEvents, post } from './post.js';
import { explainRefusal } from './scan_card.js';
import { showScanner } from './view_scanner.js';

const main = document.getElementById('main');
const recentHours = 24;
let leaving = new AbortController();
let waitingCode = ''; // of a link that was opened before there was a key or an event
/** @type {((code: string) => void) | null} */
let scan = null;

function clear() {
  leaving.abort();
  leaving = new AbortController();
  scan = null;
  main.replaceChildren();
  return leaving.signal;
}

/** @param {import('./post.js').Post} change */
function goOn(change) {
  changePost(change);
  show();
}

const signOutButton = () => button(t('Sign out'), () => goOn({ key: undefined, event: undefined }), { class: 'quiet' });
const problemNote = (/** @type {any} */ problem) => el('p', { class: 'problem', role: 'alert', text: explainRefusal(problem).join('. ') });

/** @param {any} [problem] why the last key was refused */
function showSignIn(problem) {
  const field = el('input', { id: 'key', type: 'password', autocomplete: 'off', required: true, pattern: ' *[!-~]+ *' });
  const submit = (/** @type {Event} */ e) => {
    e.preventDefault();
    goOn({ key: field.value.trim() });
  };
  main.append(
    el('h1', { text: t('Check-in') }),
    el(
      'form',
      { class: 'card', on: { submit } },
      problem && problemNote(problem),
      el('label', { for: 'key', text: t('Door key') }),
      field,
      el('button', { type: 'submit', class: 'main', text: t('Sign in') }),
    ),
    el('p', { class: 'message', hidden: !waitingCode, text: t('This page is for door staff. If you have a ticket, just show its QR code at the entrance.') }),
  );
}

/** @param {AbortSignal} signal */
async function showEvents(signal) {
  main.append(el('h1', { text: t('Choose the event') }));
  const choice = (/** @type {import('./post.js').DoorEvent} */ event) =>
    el(
      'li',
      {},
      el(
        'button',
        { type: 'button', on: { click: () => goOn({ event, chosenAt: Date.now() }) } },
        el('strong', { text: event.name }),
        el('span', { class: 'muted', text: [`${date(event)}, ${clock(event)}`, event.venue, event.cancelled ? t('This date is cancelled.') : event.over && t('This date is over')].filter(Boolean).join(' · ') }),
      ),
    );
  try {
    const { events } = await listEvents();
    if (signal.aborted) return;
    const isOver = (/** @type {import('./post.js').DoorEvent} */ event) => event.over || event.cancelled || Date.now() - Date.parse(event.startsAt) > recentHours * 3_600_000;
    const ordered = [...events.filter((event) => !isOver(event)), ...events.filter(isOver).reverse()];
    main.append(events.length ? el('ul', { class: 'door-events' }, ordered.map(choice)) : el('p', { text: t('No event has tickets to check.') }));
  } catch (problem) {
    if (signal.aborted) return;
    if (problem.status === 401 || problem.status === 403) {
      changePost({ key: undefined });
      clear();
      return showSignIn(problem);
    }
    main.append(problemNote(problem), button(t('Reload the list'), show));
  }
  main.append(el('div', { class: 'actions' }, signOutButton()));
}

function show() {
  const signal = clear();
  const { key, event } = post();
  if (!key) return showSignIn();
  if (!event) return showEvents(signal);
  const change = button(t('Change event'), () => goOn({ event: undefined }), { class: 'quiet' });
  scan = showScanner(main, event, { signal, actions: [change, signOutButton()] });
  if (waitingCode) scan(waitingCode);
  waitingCode = '';
}

/** Takes the fragment out of the address, so that reloading the page does not scan again. */
function followLink() {
  const fragment = location.hash.slice(1);
  if (fragment) history.replaceState(history.state, '', location.pathname + location.search);
  if (fragment.startsWith('key=')) return goOn({ key: fragment.slice('key='.length), event: undefined });
  if (fragment && scan) return scan(fragment);
  waitingCode = fragment;
  show();
}

document.title = t('Check-in');
showTestNotice(t('Test cluster: no booking here is real.'));
offerLanguages();
addEventListener('hashchange', followLink);
// A browser may load a link in advance, and nobody would see the verdict.
if (Reflect.get(document, 'prerendering')) document.addEventListener('prerenderingchange', followLink);
else followLink();
