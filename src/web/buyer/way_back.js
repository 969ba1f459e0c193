// A line in front of another site: where on that site somebody wanted to go before they came to wait.
import * as store from './store.js';

/// Takes `?to=` out of the address, and keeps it with the event. The server that sent people here may not have encoded it, so it
/// is all that follows.
export function noteWayBack(event) {
  const given = location.search.match(/[?&]to=(.*)$/)?.[1];
  if (!given) return;
  history.replaceState(history.state, '', location.pathname + location.hash);
  try {
    const to = new URL(given.startsWith('/') ? given : decodeURIComponent(given), location.origin);
    // "/.//other.example" has our origin, but its path "//other.example" names another host once it stands alone.
    if (event && to.origin === location.origin && /^\/(?!\/)/.test(to.pathname)) store.setWayBack(event, to.pathname + to.search);
  } catch {
    // No address: they go to the front page.
  }
}

/// The site's front page for those who came here by themselves.
export const wayBack = (event) => store.wayBack(event) ?? '/';
