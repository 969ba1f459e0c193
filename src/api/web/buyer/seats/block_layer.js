// The blocks of the hall, where they stand, with their price and how many seats are available.
import { el, setText, svg } from '../ui/dom.js';
import { count, t } from '../ui/format.js';
import { grown, overlap, pointText, seatSize } from './geometry.js';
import { coversSeats, outlineOf } from './plan.js';

/**
 * @typedef {import('./plan.js').Block} Block
 * @typedef {import('./plan.js').Plan} Plan
 * @typedef {import('./viewport.js').Viewport} Viewport
 * @typedef {{available: number, price: string, colour: number}} Offer `price` is empty if nothing is available
 */

const textPixels = { least: 10, most: 14 };
const lineHeight = 1.25;

/** In ems. Hangul and other wide scripts take a whole one for each letter. */
const widthOf = (/** @type {string} */ text) => [...text].reduce((sum, c) => sum + (c > '\u1100' && c !== '€' ? 1 : 0.58), 0);

/**
 * Where a line of text stands before the middle of the block's uppermost row, and along it.
 * @param {Block} block
 * @returns {import('./geometry.js').Point & {angle: number}} in radians
 */
function headingPosition({ rows, box, x }) {
  const middle = (/** @type {Block['rows'][0]} */ { seats }) => [seats[(seats.length - 1) >> 1], seats[seats.length >> 1]];
  const row = middle(rows[0])[0].y <= middle(rows[rows.length - 1])[0].y ? rows[0] : rows[rows.length - 1];
  const [a, b] = middle(row);
  const [first, last] = [row.seats[0], row.seats[row.seats.length - 1]];
  const angle = Math.atan((last.y - first.y) / (last.x - first.x)) || 0;
  if (Math.abs(angle) > Math.PI / 3) return { x, y: box.top - 2 * seatSize, angle: 0 }; // above the rows' names
  const gap = 1.4 * seatSize;
  return { x: (a.x + b.x) / 2 + gap * Math.sin(angle), y: (a.y + b.y) / 2 - gap * Math.cos(angle), angle };
}

function headingTransform(/** @type {Block} */ block) {
  const at = headingPosition(block);
  return `translate(${pointText(at)}) rotate(${((at.angle * 180) / Math.PI).toFixed(1)})`;
}

/** @param {Plan} plan */
export function frontMark({ front }) {
  if (!front) return null;
  return svg(
    'g',
    { class: 'front-mark', transform: `translate(${front.x} ${front.y})`, 'aria-hidden': 'true' },
    svg('text', { text: t`Front` }),
  );
}

export class BlockLayer {
  /**
   * @param {Plan} plan
   * @param {(block: Block) => Offer} offerOf
   */
  constructor(plan, offerOf) {
    this.plan = plan;
    this.offerOf = offerOf;
    this.drawn = new Map(
      plan.blocks.map((block) => {
        const shape = svg('path', { d: outlineOf(block), 'data-block': block.id, role: 'button', tabindex: -1 });
        const label = svg('text', {}, [0, 1, 2].map(() => svg('tspan', { x: 0 })));
        return [block, { shape, label, option: el('option', { value: block.id }), lines: [block.name], scale: 0, isNear: false }];
      }),
    );
    const all = [...this.drawn.values()];
    this.shapes = svg('g', { class: 'blocks' }, all.map((one) => one.shape));
    this.labels = svg('g', { class: 'block-labels', 'aria-hidden': 'true' }, all.map((one) => one.label));
    this.options = all.map((one) => one.option);
    this.current = plan.blocks[0];
  }

  /** @param {Block} block */
  describe(block) {
    return this.drawn.get(block).lines.join(' · ');
  }

  /** Shows the present counts and prices. */
  paint() {
    for (const [block, one] of this.drawn) {
      const { available, price, colour } = this.offerOf(block);
      const lines = available ? [block.name, price, t`${count(available)} available`] : [block.name, t`Sold out`];
      if (lines.join() === one.lines.join()) continue;
      one.lines = lines;
      one.shape.setAttribute('aria-label', lines.join(', '));
      one.shape.setAttribute('class', available ? `block c${colour % 6}` : 'block full');
      one.shape.style.setProperty('--share', (available / block.seats.length).toFixed(2));
      one.label.setAttribute('class', available ? '' : 'full');
      one.scale = 0;
    }
  }

  paintOptions() {
    for (const [block, one] of this.drawn) setText(one.option, this.describe(block));
  }

  /** @param {Block} block becomes the blocks' one tab stop */
  setCurrent(block, isReachable = true) {
    this.drawn.get(this.current).shape.setAttribute('tabindex', -1);
    this.current = block;
    this.drawn.get(block).shape.setAttribute('tabindex', isReachable ? 0 : -1);
  }

  focus() {
    this.drawn.get(this.current).shape.focus({ preventScroll: true });
  }

  /** @param {Viewport} view */
  draw(view) {
    this.shapes.setAttribute('aria-hidden', String(view.showsSeats));
    this.setCurrent(this.current, !view.showsSeats);
    const box = grown(view.box, 10 * seatSize);
    for (const [block, one] of this.drawn) {
      const isInView = overlap(block.box, box);
      one.label.style.display = isInView ? '' : 'none';
      // Laying out text is the slow part of a frame, so a label grows a little with the map before it is fitted again.
      if (!isInView || (one.isNear === view.showsSeats && Math.abs(one.scale / view.scale - 1) < 0.12)) continue;
      one.scale = view.scale;
      one.isNear = view.showsSeats;
      const [shown, size] = view.showsSeats ? this.heading(block, view.scale) : this.fitting(block, one.lines, view.scale);
      const top = (((1 - shown.length) / 2) * lineHeight * size) / view.scale;
      one.label.setAttribute('transform', view.showsSeats ? headingTransform(block) : `translate(${pointText(block)})`);
      one.label.setAttribute('font-size', size / view.scale);
      [...one.label.children].forEach((span, i) => {
        setText(span, shown[i] ?? '');
        span.setAttribute('y', top + (i * lineHeight * size) / view.scale);
      });
    }
  }

  /**
   * One line above the block's seats, and its size in pixels. None where it would cover the seats of another block.
   * @param {Block} block
   * @param {number} scale
   * @returns {[string[], number]}
   */
  heading(block, scale) {
    const size = 12;
    const whole = this.describe(block);
    const fits = widthOf(whole) * size <= (block.box.right - block.box.left + 4 * seatSize) * scale;
    const others = this.plan.blocks.filter((other) => other !== block);
    const isClear = (/** @type {string} */ text) => !coversSeats(others, headingPosition(block), (widthOf(text) * size) / scale, size / scale);
    return [(fits ? [whole, block.name] : [block.name]).filter(isClear).slice(0, 1), size];
  }

  /**
   * As many of the lines as fit into the block, and their size in pixels.
   * @param {Block} block
   * @param {string[]} lines
   * @param {number} scale
   * @returns {[string[], number]}
   */
  fitting({ box, seats }, lines, scale) {
    const sides = [box.right - box.left + seatSize, box.bottom - box.top + seatSize];
    const filled = Math.min(1, (seats.length * 1.3 * seatSize ** 2) / (sides[0] * sides[1])); // less for a slanted or curved block
    const [width, height] = sides.map((units) => units * scale * Math.sqrt(filled));
    for (let n = lines.length; n > 0; --n) {
      const shown = lines.slice(0, n);
      const size = Math.min(textPixels.most, height / (n * lineHeight), ...shown.map((line) => width / widthOf(line)));
      if (size >= textPixels.least) return [shown, size];
    }
    const letters = [...lines[0]];
    while (letters.length && widthOf(`${letters.join('')}…`) * textPixels.least > width) letters.pop();
    return [letters.length && height >= textPixels.least ? [`${letters.join('')}…`] : [], textPixels.least];
  }
}
