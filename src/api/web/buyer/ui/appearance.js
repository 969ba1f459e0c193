// The organiser's name, logo and colour on the page.
import { el, setText } from './dom.js';

const brand = document.querySelector('.brand');
const own = { logo: brand.querySelector('img').getAttribute('src'), name: brand.querySelector('span').textContent };
// What a little of the colour is mixed into, to make the ground of what stands out: base.css has such grounds, too.
const papers = { light: { paper: [255, 255, 255], share: 0.1, ink: 0 }, dark: { paper: [20, 34, 37], share: 0.2, ink: 255 } };

const channels = (colour) => [1, 3, 5].map((i) => parseInt(colour.slice(i, i + 2), 16));

/// WCAG 2's relative luminance, and the contrast of two.
function luminance(rgb) {
  const [r, g, b] = rgb.map((c) => (c / 255 <= 0.04045 ? c / 255 / 12.92 : ((c / 255 + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a, b) {
  const [high, low] = [luminance(a), luminance(b)].sort((x, y) => y - x);
  return (high + 0.05) / (low + 0.05);
}

const mix = (from, to, share) => from.map((c, i) => Math.round(c + ((Array.isArray(to) ? to[i] : to) - c) * share));

/// The colour, as much darker or lighter as it takes to be read.
function readable(rgb, ground, ink) {
  let mixed = rgb;
  for (let share = 0; contrast(mixed, ground) < 4.6 && share <= 1; share += 0.04) mixed = mix(rgb, ink, share);
  return mixed;
}

const css = (rgb) => `rgb(${rgb.join(' ')})`;

/// `organiser`: of an event; nothing: the page's own look.
export function wear(organiser) {
  const root = document.documentElement.style;
  for (const [name, { paper, share, ink }] of Object.entries(papers)) {
    const names = ['accent', 'strong', 'on-accent', 'tint'].map((what) => `--own-${what}-${name}`);
    if (!organiser?.colour) {
      names.forEach((n) => root.removeProperty(n));
      continue;
    }
    const colour = channels(organiser.colour);
    const tint = mix(paper, colour, share);
    const accent = readable(colour, tint, ink);
    const on = contrast(accent, [255, 255, 255]) >= 4.5 ? [255, 255, 255] : [0, 0, 0];
    [accent, mix(accent, ink, 0.2), on, tint].forEach((rgb, i) => root.setProperty(names[i], css(rgb)));
  }
  setText(brand.querySelector('span'), organiser?.name || own.name);
  const logo = organiser?.logo?.replace(/^\//, '') ?? own.logo; // this page may be in a folder of another site
  if (brand.querySelector('img').getAttribute('src') !== logo)
    brand.querySelector('img').replaceWith(el('img', { src: logo, alt: '', height: 28, class: organiser?.logo ? 'logo' : undefined }));
}
