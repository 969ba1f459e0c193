// The hall's plan, decoded from `GET …/plan`. It does not change; a changed event file gives a new one.
import { boxOf, centreOf, contains, distance, grown, hull, nearest, padded, pointText, seatSize } from './geometry.js';

/**
 * @typedef {import('./geometry.js').Box} Box
 * @typedef {import('./geometry.js').Point} Point
 *
 * @typedef {object} Seat
 * @property {string} id
 * @property {string} row
 * @property {string} number
 * @property {string} category
 * @property {string} block
 * @property {'' | 'wheelchair' | 'companion'} kind
 * @property {number} index in the plan, and in the state of all seats
 * @property {number} x
 * @property {number} y
 *
 * @typedef {{id: string, block: Block, seats: Seat[], box: Box}} Row
 * @typedef {{id: string, name: string, section: string, rows: Row[], seats: Seat[], box: Box, x: number, y: number}} Block
 */

/**
 * The centre of a block's box, or if the block curves away from that, a seat of its middle row.
 * @param {Block} block
 * @returns {Point}
 */
function middleOf({ box, rows }) {
  const centre = centreOf(box);
  const seat = nearest(rows[rows.length >> 1].seats, centre);
  return seat && distance(seat, centre) > 1.5 * seatSize ? { x: seat.x, y: seat.y } : centre;
}

export class Plan {
  /** @param {any} written */
  constructor(written) {
    /** @type {string} */
    this.tag = written.tag;
    /** @type {Seat[]} */
    this.seats = [];
    /** @type {Row[]} by the seat's index */
    this.rowOf = [];
    this.unit = seatSize / written.seatSize;
    /** @type {Block[]} */
    this.blocks = written.blocks.filter((/** @type {any} */ b) => b.rows.length).map((/** @type {any} */ b) => this.readBlock(b));
    this.byId = new Map(this.seats.map((seat) => [seat.id, seat]));
    this.categories = [...new Set(this.seats.map((seat) => seat.category))];
    this.kinds = new Set(this.seats.map((seat) => seat.kind));
    this.hasWheelchair = this.kinds.has('wheelchair');
    const focal = { x: written.focalPoint[0] * this.unit, y: written.focalPoint[1] * this.unit };
    const seated = boxOf(this.seats);
    const extent = Math.max(seated.right - seated.left, seated.bottom - seated.top, 10 * seatSize);
    const margin = Math.max(2 * seatSize, extent / 36); // room for a line of text when the whole hall is shown
    const isNear = contains(grown(seated, extent / 2), focal);
    const isStage = isNear && !this.seats.some((seat) => distance(seat, focal) < 2.5 * seatSize);
    /** Where the front is marked. A focal point among the seats, or far from them, is no stage. */
    this.front = isStage ? { x: focal.x, y: focal.y < seated.top ? Math.min(focal.y, seated.top - 1.5 * margin) : focal.y } : null;
    this.box = grown(boxOf(this.front ? [this.front, ...this.seats] : this.seats), margin);
  }

  /**
   * @param {any} written
   * @returns {Block}
   */
  readBlock(written) {
    const first = this.seats.length;
    const block = /** @type {Block} */ ({ id: written.id, name: written.name, section: written.section });
    block.rows = written.rows.map((/** @type {any} */ row) => this.readRow(row, block));
    block.seats = this.seats.slice(first);
    block.box = boxOf(block.seats);
    return Object.assign(block, middleOf(block));
  }

  /**
   * @param {any} written
   * @param {Block} block
   */
  readRow(written, block) {
    const row = /** @type {Row} */ ({ id: written.id, block });
    let [x, y] = [0, 0];
    row.seats = written.numbers.map((/** @type {string} */ number, /** @type {number} */ i) => {
      x += written.steps[2 * i];
      y += written.steps[2 * i + 1];
      /** @type {Seat} */
      const seat = {
        id: written.ids?.[i] ?? written.idPrefix + number,
        row: row.id,
        number,
        category: written.categories?.[i] ?? written.category,
        block: block.id,
        kind: written.wheelchair?.includes(i) ? 'wheelchair' : written.companion?.includes(i) ? 'companion' : '',
        index: this.seats.length,
        x: x * this.unit,
        y: y * this.unit,
      };
      this.seats.push(seat);
      this.rowOf.push(row);
      return seat;
    });
    row.box = boxOf(row.seats);
    return row;
  }
}

/**
 * The path around a block's seats. A curved block is outlined along its first and last row,
 * since its convex hull would cover what it curves around.
 * @param {Block} block
 */
export function outlineOf({ rows, seats }) {
  const pathOf = (/** @type {Point[]} */ points) => `M${padded(points, 0.8 * seatSize).map(pointText).join('L')}Z`;
  const ends = (/** @type {Seat[]} */ row) => [row[0], row[row.length - 1]];
  const isCurved = (/** @type {Seat[]} */ row) => {
    const [first, last] = ends(row);
    const middle = row[row.length >> 1];
    return distance(first, middle) + distance(middle, last) > 1.02 * distance(first, last);
  };
  if (!rows.some((row) => isCurved(row.seats))) return pathOf(hull(seats));
  // Rows may be numbered in either direction.
  const lines = [rows[0].seats];
  for (const row of rows.slice(1)) {
    const [first, last] = ends(row.seats);
    const [firstBefore, lastBefore] = ends(lines[lines.length - 1]);
    const isReversed = distance(first, firstBefore) + distance(last, lastBefore) > distance(first, lastBefore) + distance(last, firstBefore);
    lines.push(isReversed ? [...row.seats].reverse() : row.seats);
  }
  const back = [...lines.map((line) => line[0]), ...lines[lines.length - 1]].reverse();
  return pathOf([...lines[0], ...lines.map((line) => line[line.length - 1]), ...back]);
}

/**
 * Whether a rectangle, turned around its centre, would cover a part of a seat.
 * @param {Block[]} blocks
 * @param {Point & {angle: number}} centre
 * @param {number} width
 * @param {number} height
 */
export function coversSeats(blocks, centre, width, height) {
  const [along, across] = [width / 2 + 0.4 * seatSize, height / 2 + 0.4 * seatSize];
  const [cos, sin] = [Math.cos(centre.angle), Math.sin(centre.angle)];
  const isCovered = (/** @type {Point} */ { x, y }) =>
    Math.abs((x - centre.x) * cos + (y - centre.y) * sin) < along && Math.abs((y - centre.y) * cos - (x - centre.x) * sin) < across;
  return blocks.some((block) => contains(grown(block.box, along + across), centre) && block.seats.some(isCovered));
}

/** A block's name before the name of a row. An import calls the later parts of a large section "Stalls, from row 21". */
export const nameBeforeRow = (/** @type {string} */ name) => name.replace(/(?!^), from row [^,]+(, seat [^,]+)?$/, '');

/**
 * Unpacks `statuses` of `GET …/plan/state`: two seats in each hexadecimal digit.
 * @param {string} text
 */
export function statusCodes(text) {
  const codes = new Uint8Array(2 * text.length);
  for (let i = 0; i < text.length; ++i) {
    const digit = parseInt(text[i], 16);
    codes[2 * i] = digit >> 2;
    codes[2 * i + 1] = digit & 3;
  }
  return codes;
}
