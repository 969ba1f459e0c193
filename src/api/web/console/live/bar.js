// A labelled horizontal bar.
import { el, svg } from '../frame/index.js';

/**
 * @param {string} label
 * @param {string} value says in words what the bar shows
 * @param {number[]} shares of the whole width, for the first and the second colour
 * @returns {HTMLElement} a list item
 */
export function bar(label, value, shares) {
  let end = 0;
  const parts = shares.map((share, i) => {
    const start = end;
    end = Math.min(1, end + (share || 0));
    return svg('rect', { class: `live-part-${i + 1}`, x: `${(100 * start).toFixed(1)}%`, width: `${(100 * (end - start)).toFixed(1)}%`, height: '100%' });
  });
  return el('li', {}, el('span', { text: label }), el('span', { class: 'live-value', text: value }), svg('svg', { 'aria-hidden': 'true' }, ...parts));
}
