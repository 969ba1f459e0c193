// A line in front of another site: where on that site somebody wanted to go before they came to wait.
import * as store from '../client/store.js';
import { el } from '../ui/dom.js';
import { t } from '../ui/format.js';
import { wording } from '../ui/wording.js';
import { isUnderGate } from './view_gate.js';

/// Takes `?to=` out of the address, and keeps it with the event. The server that sent people here may not have encoded it, so it
/// is all that follows.
export function noteWayBack(event, fragment = '') {
  const given = location.search.match(/[?&]to=(.*)$/)?.[1];
  if (!given) return;
  history.replaceState(history.state, '', location.pathname + location.hash);
  try {
    const to = new URL(given.startsWith('/') ? given : decodeURIComponent(given), location.origin);
    // "/.//other.example" has our origin, but its path "//other.example" names another host once it stands alone.
    if (event && to.origin === location.origin && /^\/(?!\/)/.test(to.pathname)) store.setWayBack(event, to.pathname + to.search + fragment);
  } catch {
    // No address: they go to the front page.
  }
}

/// A gate names the event in the query, and the browser keeps the fragment of the address that the visitor asked for. A proxy
/// may put the event's own address there.
export function arriveFromGate() {
  const event = location.search.split(/[?&]to=/)[0].match(/[?&]event=([\w.~-]+)(&|$)/)?.[1];
  const hasTarget = /[?&]to=/.test(location.search);
  if (!event || !(hasTarget || isUnderGate())) return;
  const address = `#/event/${event}`;
  if (!hasTarget) store.setWayBack(event, wayBack(event)); // as in the proxy samples' refusals
  noteWayBack(event, location.hash === address ? '' : location.hash);
  history.replaceState(history.state, '', location.pathname + address);
}

/// A gate recognises an admitted visitor by a cookie. `navigator.cookieEnabled` can be true although they are blocked.
export function keepsCookies() {
  try {
    document.cookie = 'sluice-test=1; SameSite=Lax';
    const isKept = document.cookie.includes('sluice-test=1');
    document.cookie = 'sluice-test=; SameSite=Lax; Max-Age=0';
    return isKept;
  } catch {
    return false;
  }
}

/// The site's front page for those who came here by themselves.
export const wayBack = (event) => store.wayBack(event) ?? '/';

/**
 * A link for a page that has nothing more to offer: to the site behind the queue, or to the other events.
 * @param {string} event
 * @param {() => void} [onClick]
 */
export function wayOn(event, onClick = () => {}) {
  const [href, text] = wording() === 'site' ? [wayBack(event), t('Try the site again')] : ['#/', t('All events')];
  return el('a', { class: 'button', href, text, on: { click: onClick } });
}
