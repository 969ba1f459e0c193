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

/**
 * The convex hull, by Andrew's monotone chain.
 * @param {Point[]} points
 * @returns {Point[]}
 */
export function hull(points) {
  const sorted = [...points].sort((a, b) => a.x - b.x || a.y - b.y);
  /** @type {(a: Point, b: Point, c: Point) => number} */
  const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
  const chain = (/** @type {Point[]} */ list) => {
    /** @type {Point[]} */
    const kept = [];
    for (const p of list) {
      while (kept.length > 1 && turn(kept[kept.length - 2], kept[kept.length - 1], p) <= 0) kept.pop();
      kept.push(p);
    }
    return kept.slice(0, -1);
  };
  return sorted.length < 3 ? sorted : [...chain(sorted), ...chain(sorted.reverse())];
}

/** @type {(p: Point) => string} */
export const pointText = (p) => `${+p.x.toFixed(1)} ${+p.y.toFixed(1)}`;

/**
 * A polygon that runs around another at a distance, with blunt corners.
 * @param {Point[]} polygon may be a single point or a line
 * @param {number} by
 * @returns {Point[]}
 */
export function padded(polygon, by) {
  const distinct = polygon.filter((p, i) => distance(p, polygon[(i + 1) % polygon.length]) > 0);
  const corners = distinct.length ? distinct : [polygon[0], { x: polygon[0].x + 0.1, y: polygon[0].y }];
  const at = (/** @type {number} */ i) => corners[(i + corners.length) % corners.length];
  const side = corners.reduce((area, p, i) => area + p.x * at(i + 1).y - p.y * at(i + 1).x, 0) < -1e-6 ? -1 : 1;
  const heading = (/** @type {number} */ i) => Math.atan2(at(i + 1).y - at(i).y, at(i + 1).x - at(i).x);
  return corners.flatMap((p, i) => {
    const turn = (side * (heading(i) - heading(i - 1)) + 2.5 * Math.PI) % (2 * Math.PI) - Math.PI / 2; // outwards if positive
    const steps = Math.ceil(Math.max(turn, 0) / 0.5 - 0.3);
    return Array.from({ length: steps + 1 }, (_, step) => {
      const angle = heading(i - 1) + side * (turn * (steps ? step / steps : 0.5) - Math.PI / 2);
      return { x: p.x + by * Math.cos(angle), y: p.y + by * Math.sin(angle) };
    });
  });
}
