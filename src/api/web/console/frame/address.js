// The fragment of the page's address names the view: #/events/concert/live?range=1h.

/** @typedef {Record<string, string | number | boolean | null | undefined>} Query */

/** With its question mark, and without empty values. */
export function queryText(/** @type {Query} */ query = {}) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== null && value !== '');
  return given.length ? `?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}` : '';
}

/**
 * @param {string} pattern
 * @param {Record<string, string>} [params]
 * @param {Query} [query]
 */
export const href = (pattern, params = {}, query = {}) =>
  `#${pattern.replace(/:(\w+)/g, (_, name) => encodeURIComponent(params[name]))}${queryText(query)}`;

export function currentAddress() {
  const [path, ...query] = location.hash.slice(1).split('?');
  return { path, query: new URLSearchParams(query.join('?')) };
}

/**
 * @param {string} pattern
 * @param {string} path
 * @returns {Record<string, string> | null} the parameters
 */
export function match(pattern, path) {
  const [wanted, given] = [pattern.split('/'), path.split('/')];
  if (wanted.length !== given.length || wanted.some((part, i) => (part.startsWith(':') ? !given[i] : part !== given[i]))) return null;
  try {
    return Object.fromEntries(wanted.flatMap((part, i) => (part.startsWith(':') ? [[part.slice(1), decodeURIComponent(given[i])]] : [])));
  } catch {
    return null; // invalid percent-encoding
  }
}

export function redraw() {
  dispatchEvent(new Event('hashchange'));
}

export function go(/** @type {string} */ target) {
  if (location.hash === target) redraw();
  else location.hash = target;
}

/** Merges values into the address, so that a reload keeps them. The view stays as it is. */
export function setQuery(/** @type {Query} */ values) {
  const { path, query } = currentAddress();
  history.replaceState(null, '', `#${path}${queryText({ ...Object.fromEntries(query), ...values })}`);
}
