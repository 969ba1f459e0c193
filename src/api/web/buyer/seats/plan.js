// The hall's plan, decoded from `GET …/plan`. It does not change; a changed event file gives a new one.
import { boxOf, centreOf, contains, cornersOf, distance, grown, nearest, seatSize, turned, widthOf } from './geometry.js';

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
 * @typedef {{id: string, place: Place, seats: Seat[], box: Box}} Row
 *
 * @typedef {object} Place a part of the hall that has a name, such as the stalls
 * @property {string} id
 * @property {string} name
 * @property {string} floor may be empty
 * @property {string} nameOnFloor
 * @property {string[]} blocks
 * @property {Row[]} rows each next to the one before
 * @property {Seat[]} seats
 * @property {Point[][]} outlines
 * @property {Box} box
 * @property {{box: Box, seats: number}} main its largest part, which has the label
 * @property {number} x of the label
 * @property {number} y
 *
 * @typedef {object} Shape a stage, a wall or a text
 * @property {Point[]} corners none for a text; of the surrounding rectangle for an ellipse
 * @property {boolean} isEllipse
 * @property {boolean} isStage
 * @property {number} rotation
 * @property {string} [colour]
 * @property {string} [border]
 * @property {string} label
 * @property {number} labelSize
 * @property {Point} at of the label
 */

const middleSeat = (/** @type {Row} */ row) => row.seats[row.seats.length >> 1];

/** Orders rows by where they stand, across the direction of the longest. A file may list them in any order. */
function sortRows(/** @type {Row[]} */ rows) {
  const { seats } = rows.reduce((a, b) => (b.seats.length > a.seats.length ? b : a));
  const [dx, dy] = [seats[seats.length - 1].x - seats[0].x, seats[seats.length - 1].y - seats[0].y];
  const depth = (/** @type {Row} */ row) => middleSeat(row).y * dx - middleSeat(row).x * dy;
  const sign = depth(rows[0]) <= depth(rows[rows.length - 1]) ? 1 : -1;
  return rows.sort((a, b) => sign * (depth(a) - depth(b)));
}

/**
 * The centre of a box, or if the seats curve away from that, a seat of the middle row.
 * @param {Box} box
 * @param {Seat[][]} rows
 * @returns {Point}
 */
function middleOf(box, rows) {
  const centre = centreOf(box);
  const { x, y } = nearest(rows[rows.length >> 1], centre);
  return distance({ x, y }, centre) > 2 * seatSize ? { x, y } : centre;
}

/** @param {Shape} shape */
function extentOf({ corners, label, labelSize, at, rotation }) {
  const half = (widthOf(label) * labelSize) / 2;
  const text = label ? cornersOf({ left: at.x - half, right: at.x + half, top: at.y - labelSize / 2, bottom: at.y + labelSize / 2 }) : [];
  return [...corners, ...text.map((p) => turned(p, at, rotation))];
}

const schematicLabel = 'Schematic plan'; // not a message: an import of seats without positions writes it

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
    /** @type {Map<string, Seat[][]>} */
    const rowsOfBlock = new Map(written.blocks.map((/** @type {any} */ b) => [b.id, b.rows.map((/** @type {any} */ row) => this.readRow(row, b.id))]));
    /** @type {Place[]} */
    this.places = written.places.map((/** @type {any} */ place) => this.readPlace(place, rowsOfBlock)).filter(Boolean);
    /** @type {Shape[]} */
    const shapes = (written.shapes ?? []).map((/** @type {any} */ shape) => this.readShape(shape));
    this.shapes = shapes.filter((shape) => shape.label !== schematicLabel);
    this.isSchematic = this.shapes.length < shapes.length;
    /** @type {Map<string, Seat> | null} */
    this.index = null;
    const rows = written.blocks.flatMap((/** @type {any} */ block) => block.rows);
    const categories = new Set(rows.flatMap((/** @type {any} */ row) => row.categories ?? row.category));
    const kinds = new Set(['wheelchair', 'companion'].filter((kind) => rows.some((/** @type {any} */ row) => row[kind]?.length)));
    /** @type {string[]} */
    this.categories = [...categories];
    /** @type {Set<string>} */
    this.kinds = kinds;
    this.hasWheelchair = kinds.has('wheelchair');
    this.focal = this.readPoints(written.focalPoint)[0];
    const seated = boxOf(this.places.flatMap((place) => cornersOf(place.box)));
    const extent = Math.max(seated.right - seated.left, seated.bottom - seated.top, 10 * seatSize);
    const margin = Math.max(2 * seatSize, extent / 36); // room for a line of text when the whole hall is shown
    const { x, y } = this.focal;
    const isClear = contains(grown(seated, extent / 2), this.focal) && !coversSeats(this.places, { x, y, angle: 0 }, 4.2 * seatSize, 4.2 * seatSize);
    const isMarked = isClear && !this.shapes.some((shape) => shape.isStage);
    /** Where the front is marked if no stage is drawn. A focal point among the seats, or far from them, is no front. */
    this.front = isMarked ? { x, y: y < seated.top ? Math.min(y, seated.top - 1.5 * margin) : y } : null;
    this.box = grown(boxOf([...cornersOf(seated), ...(this.front ? [this.front] : []), ...this.shapes.flatMap(extentOf)]), margin);
  }

  /** Made when it is first needed, since that takes a slow phone long for a stadium. */
  get byId() {
    if (this.index) return this.index;
    this.index = new Map();
    for (const seat of this.seats) this.index.set(seat.id, seat);
    return this.index;
  }

  /** @param {Seat} seat */
  placeOf(seat) {
    return this.rowOf[seat.index].place;
  }

  /**
   * @param {number[]} numbers x, y, x, y…
   * @returns {Point[]}
   */
  readPoints(numbers) {
    return Array.from({ length: numbers.length / 2 }, (_, i) => ({ x: numbers[2 * i] * this.unit, y: numbers[2 * i + 1] * this.unit }));
  }

  /**
   * @param {any} written
   * @param {Map<string, Seat[][]>} rowsOfBlock
   * @returns {Place | null} null if it has no seats
   */
  readPlace({ id, name, floor = '', nameOnFloor = name, blocks, outlines = [] }, rowsOfBlock) {
    const place = /** @type {Place} */ ({ id, name, floor, nameOnFloor, blocks });
    /** @type {Map<string, Row>} a row may go on in the next block */
    const rows = new Map();
    for (const seats of blocks.flatMap((/** @type {string} */ block) => rowsOfBlock.get(block))) {
      const all = rows.get(seats[0].row)?.seats.concat(seats) ?? seats;
      rows.set(seats[0].row, { id: seats[0].row, place, seats: all, box: boxOf(all) });
    }
    if (!rows.size) return null;
    place.rows = sortRows([...rows.values()]);
    for (const row of place.rows) for (const seat of row.seats) this.rowOf[seat.index] = row;
    place.seats = [].concat(...place.rows.map((row) => row.seats));
    place.box = boxOf(place.rows.flatMap((row) => cornersOf(row.box)));
    place.outlines = outlines.length ? outlines.map((/** @type {number[]} */ numbers) => this.readPoints(numbers)) : [cornersOf(grown(place.box, 0.8 * seatSize))];
    const box = boxOf(place.outlines[0]);
    const inside = place.rows.map((row) => (outlines.length > 1 ? row.seats.filter((seat) => contains(box, seat)) : row.seats)).filter((seats) => seats.length);
    place.main = { box, seats: inside.reduce((sum, seats) => sum + seats.length, 0) };
    return Object.assign(place, inside.length ? middleOf(box, inside) : centreOf(box));
  }

  /**
   * @param {any} written
   * @param {string} block
   * @returns {Seat[]}
   */
  readRow(written, block) {
    let [x, y] = [0, 0];
    return written.numbers.map((/** @type {string} */ number, /** @type {number} */ i) => {
      x += written.steps[2 * i];
      y += written.steps[2 * i + 1];
      /** @type {Seat} */
      const seat = {
        id: written.ids?.[i] ?? written.idPrefix + number,
        row: written.id,
        number,
        category: written.categories?.[i] ?? written.category,
        block,
        kind: written.wheelchair?.includes(i) ? 'wheelchair' : written.companion?.includes(i) ? 'companion' : '',
        index: this.seats.length,
        x: x * this.unit,
        y: y * this.unit,
      };
      this.seats.push(seat);
      return seat;
    });
  }

  /**
   * @param {any} written
   * @returns {Shape}
   */
  readShape({ rectangle, ellipse, polygon = [], at, label = '', labelSize, rotation = 0, colour, border, stage = false }) {
    let corners = this.readPoints(rectangle ?? ellipse ?? polygon.flat());
    if (rectangle ?? ellipse) {
      const [from, size] = corners;
      const box = { left: from.x, top: from.y, right: from.x + size.x, bottom: from.y + size.y };
      corners = cornersOf(box).map((p) => turned(p, centreOf(box), rotation));
    }
    const size = labelSize ? labelSize * this.unit : seatSize;
    return { corners, isEllipse: Boolean(ellipse), isStage: stage, rotation, colour, border, label, labelSize: size, at: this.readPoints(at)[0] };
  }
}

/**
 * Whether a rectangle, turned around its centre, would cover a part of a seat.
 * @param {Place[]} places
 * @param {Point & {angle: number}} centre
 * @param {number} width
 * @param {number} height
 */
export function coversSeats(places, centre, width, height) {
  const [along, across] = [width / 2 + 0.4 * seatSize, height / 2 + 0.4 * seatSize];
  const [cos, sin] = [Math.cos(centre.angle), Math.sin(centre.angle)];
  const isCovered = (/** @type {Point} */ { x, y }) =>
    Math.abs((x - centre.x) * cos + (y - centre.y) * sin) < along && Math.abs((y - centre.y) * cos - (x - centre.x) * sin) < across;
  return places.some((place) => contains(grown(place.box, along + across), centre) && place.seats.some(isCovered));
}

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
