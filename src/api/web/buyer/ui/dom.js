// Elements in one line each. Text only ever goes in as text.
import { browser } from '../../connection/platform.js';
import { pause } from '../../connection/request.js';

const svgSpace = 'http://www.w3.org/2000/svg';

function fill(node, props, children) {
  for (const [name, value] of Object.entries(props ?? {})) {
    if (value === undefined || value === null || value === false) continue;
    if (name === 'on') for (const [event, call] of Object.entries(value)) node.addEventListener(event, call);
    else if (name === 'text') node.textContent = value;
    else if (name === 'value') node.value = value;
    else node.setAttribute(name, value === true ? '' : value);
  }
  node.append(...children.flat().filter((c) => c !== null && c !== undefined && c !== false));
  return node;
}

export const el = (tag, props, ...children) => fill(document.createElement(tag), props, children);
export const svg = (tag, props, ...children) => fill(document.createElementNS(svgSpace, tag), props, children);

/// Sets text only where it differs, so that nothing is announced or painted twice.
export function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/// Only a test cluster adds this notice to the page.
export function showTestNotice(text) {
  for (const notice of document.querySelectorAll('.banner.test')) setText(notice, text);
}

export function button(text, call, props = {}) {
  return el('button', { type: 'button', ...props, on: { click: call }, text });
}

/// Shows that work is under way; the button stays focusable but does nothing.
export function busy(node, is) {
  node.setAttribute('aria-disabled', is ? 'true' : 'false');
  node.classList.toggle('busy', is);
}

export const isBusy = (node) => node.getAttribute('aria-disabled') === 'true';

/// Scrolls to a node that is outside the window, or covered by something that is not in `owner`.
export function reveal(node, owner = node) {
  const { left, width, top, bottom } = node.getBoundingClientRect();
  const isSeen = (y) => owner.contains(document.elementFromPoint(left + width / 2, y));
  if (!isSeen(top + 1) || !isSeen(bottom - 1)) node.scrollIntoView({ block: 'center' });
}

/// Repeats until the view is left.
export function every(ms, call, signal) {
  const timer = setInterval(call, ms);
  signal.addEventListener('abort', () => clearInterval(timer));
}

export const sleep = (ms, signal) => pause(browser, ms, signal);

let spoken = 0;

/// For those who listen: politely, or at once.
export function say(text, urgent = false) {
  const node = document.getElementById(urgent ? 'alarm' : 'say');
  // The same words twice would be silent.
  node.textContent = text + (++spoken % 2 ? '' : '\u00a0');
  const said = node.firstChild;
  setTimeout(() => said?.remove(), 20_000); // or it is read again later, when it is no longer true
}

/// A meter drawn by CSS alone.
export function meter(label, value, max, props = {}) {
  return el('progress', { 'aria-label': label, max: Math.max(max, 1), value, ...props });
}
