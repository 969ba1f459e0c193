// The page around a view: navigation, heading, and the choice of the view by the address.
import { button, el, showTestNotice } from '../../buyer/ui/dom.js';
import { language } from '../../buyer/ui/format.js';
import { languageName } from '../../buyer/ui/language_switch.js';
import { setLanguage } from '../../buyer/client/store.js';
import { currentAddress, href, match, redraw } from './address.js';
import { api, path } from './api.js';
import { closeDialogs } from './dialog.js';
import { moment } from './format.js';
import { nodeUrl } from './http.js';
import { actions, empty } from './parts.js';
import { isAbort, problemNote } from './problems.js';
import { can, isClerk, isLimited, onSessionChange, renew, session, signOut } from './session.js';
import { finishLogin, signInPage } from './sign_in.js';
import { t } from './words.js';

/** @typedef {import('./index.js').View} View */

const renewEveryMs = 5 * 60_000;
const byId = (/** @type {string} */ id) => document.getElementById(id);
const mayOpen = (/** @type {View} */ view) => can(view.role ?? 'viewer') && !(view.isClusterWide && isLimited());
let leaving = new AbortController();
/** @type {any} the file of the event whose tabs are shown */
let event = null;

const titleOf = (/** @type {import('./index.js').View} */ view) => (event?.wording === 'courses' && view.courseTitle) || view.title;

/** Makes the next view load the event's file again. */
export function forgetEvent() {
  event = null;
}

/**
 * @param {View[]} views
 * @param {View['menu']} menu
 * @param {Record<string, string>} params
 */
const menuLinks = (views, menu, params) =>
  views
    .filter((view) => view.menu === menu && mayOpen(view) && (!isClerk() || view.role === 'clerk' || view.isForClerks))
    .map((view) => {
      const target = href(view.path, params);
      return el('a', { href: target, 'aria-current': `#${currentAddress().path}/`.startsWith(`${target}/`) && 'page', text: titleOf(view) });
    });

function buyersLink(/** @type {string} */ eventId) {
  const url = `${session().publicUrl || location.origin + nodeUrl('')}/#/event/${encodeURIComponent(eventId)}`;
  return el('p', { class: 'muted small buyers-link' }, t('Link for buyers:'), ' ', el('a', { href: url, target: '_blank', rel: 'noopener', text: url }));
}

function showAccount() {
  const who = session();
  const other = language === 'ko' ? 'en' : 'ko';
  const roles = { viewer: t('viewer'), accountant: t('accountant'), clerk: t('clerk'), operator: t('operator'), admin: t('admin') };
  const switchLanguage = () => {
    setLanguage(other);
    location.reload();
  };
  const parts = [
    who && el('span', { class: 'muted', text: `${who.name} (${roles[who.role]})` }),
    button(languageName(other), switchLanguage, { id: 'language', class: 'quiet small', lang: other }),
    who && button(t('Sign out'), signOut, { class: 'quiet small' }),
  ];
  byId('account').replaceChildren(...parts.filter(Boolean));
}

/**
 * @param {View[]} views
 * @param {HTMLElement} heading
 * @param {HTMLElement} root
 * @param {AbortSignal} signal
 */
async function showView(views, heading, root, signal) {
  const address = currentAddress();
  const view = views.find((v) => match(v.path, address.path));
  const title = el('h1', { text: view?.title ?? t('Page not found') });
  heading.append(title);
  document.title = `${title.textContent} · Sluice`;
  if (!view) return root.append(empty(t('The console has no such page.'), t('Choose a page from the menu.')));
  const params = match(view.path, address.path);
  if (event?.id !== params.event) event = null;
  if (params.event) {
    event ??= await api('GET', path`/events/${params.event}`, { signal });
    title.textContent = event.name;
    document.title = `${titleOf(view)} · ${event.name} · Sluice`;
    heading.append(
      el('p', { class: 'muted', text: [moment(event.startsAt, event.timeZone), event.venue, event.id].filter(Boolean).join(' · ') }),
      buyersLink(event.id),
      el('nav', { class: 'tabs', 'aria-label': t('This event') }, menuLinks(views, 'event', params)),
    );
  }
  if (view.isClusterWide && isLimited()) return root.append(empty(t('Your access is limited to some events.'), t('Choose a page from the menu.')));
  if (!mayOpen(view)) return root.append(empty(t('This key’s role does not allow that.'), t('Sign in with a key that has the role {role}.', { role: view.role })));
  await view.show({ heading, root, signal, params, query: address.query, event });
}

async function show(/** @type {View[]} */ views) {
  leaving.abort();
  leaving = new AbortController();
  const { signal } = leaving;
  const main = byId('main');
  closeDialogs();
  byId('toast').querySelector('.bad')?.remove();
  if (!currentAddress().path) history.replaceState(null, '', href(views[0].path));
  byId('menu').replaceChildren(...menuLinks(views, 'main', {}));
  if (!session()) {
    event = null;
    document.title = `${t('Sign in')} · Sluice`;
    main.replaceChildren(signInPage(signal));
    return main.querySelector('input').focus();
  }
  const heading = el('div', { class: 'heading' });
  const root = el('div', { class: 'view', 'data-loading': t('Loading…') });
  main.replaceChildren(heading, root);
  main.focus({ preventScroll: true });
  scrollTo(0, 0);
  try {
    await showView(views, heading, root, signal);
  } catch (error) {
    if (!isAbort(error)) root.replaceChildren(problemNote(error), actions(button(t('Try again'), redraw)));
  }
}

/**
 * @param {View[]} views the first is the home page
 * @param {(signal: AbortSignal) => void} whileSignedIn starts what runs beside every view, for those who may see the cluster
 */
export async function start(views, whileSignedIn) {
  let signedIn = new AbortController();
  function begin() {
    signedIn.abort();
    signedIn = new AbortController();
    showAccount();
    show(views);
    if (session() && !isLimited()) whileSignedIn(signedIn.signal);
    else if (session()) api('GET', '/session').catch(() => {}); // nothing else may notice that it has ended
  }
  showTestNotice(t('Test cluster: no booking here is real.'));
  byId('menu').setAttribute('aria-label', t('Main menu'));
  byId('skip').textContent = t('Skip to the content');
  byId('skip').addEventListener('click', () => byId('main').focus());
  byId('toast').addEventListener('click', () => byId('toast').replaceChildren());
  await finishLogin();
  addEventListener('hashchange', () => show(views));
  onSessionChange((before) => (before?.name !== session()?.name || before?.role !== session()?.role) && begin());
  setInterval(renew, renewEveryMs);
  renew();
  begin();
}
