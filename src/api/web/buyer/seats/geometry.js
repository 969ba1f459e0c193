// Points and boxes of the hall. A seat is `seatSize` units wide, and y grows towards the back.
/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 */

export const seatSize = 10;

/** @type {(value: number, least: number, most: number) => number} */
export const clamp = (value, least, most) => Math.min(most, Math.max(least, value));

/** @type {(a: Point, b: Point) => number} */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/** @type {(box: Box) => Point} */
export const centreOf = (box) => ({ x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 });

/** @type {(box: Box, by: number) => Box} */
export const grown = (box, by) => ({ left: box.left - by, top: box.top - by, right: box.right + by, bottom: box.bottom + by });

/** @type {(box: Box, p: Point) => boolean} */
export const contains = (box, p) => p.x >= box.left && p.x <= box.right && p.y >= box.top && p.y <= box.bottom;

/** @type {(a: Box, b: Box) => boolean} */
export const overlap = (a, b) => a.left <= b.right && b.left <= a.right && a.top <= b.bottom && b.top <= a.bottom;

/**
 * @param {Point[]} points
 * @returns {Box}
 */
export function boxOf(points) {
  const box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };
  for (const { x, y } of points) {
    box.left = Math.min(box.left, x);
    box.right = Math.max(box.right, x);
    box.top = Math.min(box.top, y);
    box.bottom = Math.max(box.bottom, y);
  }
  return box;
}

/**
 * @template {Point} T
 * @param {Iterable<T>} points
 * @param {Point} to
 * @returns {T | undefined}
 */
export function nearest(points, to) {
  let best;
  let least = Infinity;
  for (const point of points) {
    const d = distance(point, to);
    if (d < least) [best, least] = [point, d];
  }
  return best;
}

/**
 * The nearest point within 45 degrees of a direction.
 * @template {Point} T
 * @param {T[]} points
 * @param {Point} from
 * @param {Point} direction a unit vector along an axis
 */
export function nearestTowards(points, from, direction) {
  const isAhead = (/** @type {Point} */ p) => {
    const [dx, dy] = [p.x - from.x, p.y - from.y];
    const along = dx * direction.x + dy * direction.y;
    return along > 0 && along >= Math.abs(dx * direction.y + dy * direction.x);
  };
  return nearest(points.filter(isAhead), from);
}

/** @type {(p: Point) => string} */
export const pointText = (p) => `${+p.x.toFixed(1)} ${+p.y.toFixed(1)}`;

/** @type {(corners: Point[]) => string} */
export const polygonPath = (corners) => `M${corners.map(pointText).join('L')}Z`;

/** @type {(points: Point[], shape?: string) => string} a shape at each point; by default a dot, to be stroked with round caps */
export const dotsPath = (points, shape = 'h0') => points.map((p) => `M${pointText(p)}${shape}`).join('');

/** @type {(box: Box) => Point[]} */
export const cornersOf = ({ left, top, right, bottom }) => [
  { x: left, y: top },
  { x: right, y: top },
  { x: right, y: bottom },
  { x: left, y: bottom },
];

/** @type {(p: Point, around: Point, degrees: number) => Point} clockwise */
export function turned(p, around, degrees) {
  const [cos, sin] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)];
  const [x, y] = [p.x - around.x, p.y - around.y];
  return { x: around.x + x * cos - y * sin, y: around.y + x * sin + y * cos };
}

/** In ems. Hangul and other wide scripts take a whole one for each letter. */
export const widthOf = (/** @type {string} */ text) => [...text].reduce((sum, c) => sum + (c > '\u1100' && c !== '€' ? 1 : 0.58), 0);
