// What a token says. It is not verified here: it only selects among data that this browser already has.

/**
 * `sub`: the user. `aud`: the event. `sid`: the login, which can be signed out. `adr`: the address of a link by mail.
 * @param {string | null | undefined} token
 * @returns {{sub?: string, aud?: string, sid?: string, adr?: string, tkt?: number, evn?: number, epoch?: number, iat?: number, exp?: number}} empty if
 *   the token is unreadable
 */
export function claimsOf(token) {
  try {
    const bytes = atob((token ?? '').split('.')[1].replaceAll('-', '+').replaceAll('_', '/'));
    return JSON.parse(new TextDecoder().decode(Uint8Array.from(bytes, (c) => c.charCodeAt(0)))) ?? {};
  } catch {
    return {};
  }
}
