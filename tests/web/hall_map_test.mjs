// The hall map's plan and geometry, without a browser.
import assert from 'node:assert/strict';
import test from 'node:test';
import { contains, distance, nearestTowards } from '../../src/api/web/buyer/seats/geometry.js';
import { coversSeats, nameBeforeRow, outlineOf, Plan, statusCodes } from '../../src/api/web/buyer/seats/plan.js';
import { seatPixels, Viewport } from '../../src/api/web/buyer/seats/viewport.js';

function rowThrough(id, points) {
  const steps = points.flatMap(([x, y], i) => [x - (points[i - 1]?.[0] ?? 0), y - (points[i - 1]?.[1] ?? 0)]);
  return { id, numbers: points.map((_, i) => `${i + 1}`), idPrefix: `${id}-`, category: 'all', steps };
}

const planOf = (...rows) => new Plan({ tag: '1', seatSize: 10, focalPoint: [0, 0], blocks: [{ id: 'A', name: 'A', rows }] });

function isInside(path, { x, y }) {
  const corners = path.slice(1, -1).split('L').map((corner) => corner.split(' ').map(Number));
  const crossings = corners.filter(([x1, y1], i) => {
    const [x2, y2] = corners[(i + 1) % corners.length];
    return y1 > y !== y2 > y && x < x1 + ((y - y1) * (x2 - x1)) / (y2 - y1);
  });
  return crossings.length % 2 === 1;
}

test('a label covers the seats under it, also when it is turned', () => {
  const { blocks } = planOf(rowThrough('1', [[0, 0], [10, 0], [20, 0]]));
  assert.equal(coversSeats(blocks, { x: 10, y: 4, angle: 0 }, 60, 6), true);
  assert.equal(coversSeats(blocks, { x: 10, y: 14, angle: 0 }, 60, 6), false);
  assert.equal(coversSeats(blocks, { x: 60, y: 0, angle: 0 }, 60, 6), false);
  assert.equal(coversSeats(blocks, { x: 34, y: 14, angle: Math.PI / 4 }, 60, 6), true);
  assert.equal(coversSeats(blocks, { x: 34, y: 14, angle: -Math.PI / 4 }, 60, 6), false);
});

test('a seat in a later part of a section names its row once', () => {
  const names = ['Second tier, from row J', 'Stalls, from row 3, seat 9', 'Stalls, left'];
  assert.deepEqual(names.map(nameBeforeRow), ['Second tier', 'Stalls', 'Stalls, left']);
});

test('a plan gives each seat its id, category, kind and position', () => {
  const plan = new Plan({
    tag: '1',
    seatSize: 50,
    focalPoint: [0, -200],
    blocks: [{ id: 'A', name: 'Stalls', rows: [
      { id: '1', numbers: ['7', '9'], idPrefix: 'A-1-', category: 'front', steps: [100, 0, 50, 5], wheelchair: [1] },
      { id: '2', numbers: ['1', '2'], ids: ['p', 'q'], categories: ['front', 'back'], steps: [100, 60, 50, 0] },
    ] }],
  });
  assert.deepEqual(plan.byId.get('A-1-9'), { id: 'A-1-9', row: '1', number: '9', category: 'front', block: 'A', kind: 'wheelchair', index: 1, x: 30, y: 1 });
  assert.deepEqual([plan.byId.get('q').category, plan.byId.get('q').index], ['back', 3]);
  assert.deepEqual(plan.categories, ['front', 'back']);
  assert.ok(plan.hasWheelchair);
  assert.deepEqual([...statusCodes('1b40')], [0, 1, 2, 3, 1, 0, 0, 0]);
});

test('an outline surrounds all seats of its block, and not what a curved block bends around', () => {
  const arc = (radius) => Array.from({ length: 30 }, (_, i) => [Math.cos, Math.sin].map((f) => radius * f((i * Math.PI) / 29)));
  const blocks = {
    seat: [rowThrough('1', [[5, 55]])],
    row: [rowThrough('1', [[0, 50], [10, 60], [20, 70]])],
    box: [rowThrough('1', [[0, 50], [10, 50]]), rowThrough('2', [[0, 62], [10, 62]])],
    curvedRow: [rowThrough('1', arc(100))],
    horseshoe: [rowThrough('1', arc(100)), rowThrough('2', arc(112).reverse()), rowThrough('3', arc(124))],
  };
  for (const [name, rows] of Object.entries(blocks)) {
    const plan = planOf(...rows);
    const outline = outlineOf(plan.blocks[0]);
    for (const { x, y } of plan.seats)
      for (const [dx, dy] of [[4, 0], [-4, 0], [0, 4], [0, -4]]) assert.ok(isInside(outline, { x: x + dx, y: y + dy }), name);
    assert.ok(!isInside(outline, { x: 0, y: 30 }), name);
  }
});

test('zooming keeps the point under the finger, and the view stays within the hall', () => {
  const view = new Viewport({ left: 0, top: 0, right: 2_000, bottom: 2_000 });
  view.resize(400, 400);
  assert.ok(view.showsAll && !view.showsSeats);
  const finger = { x: 100, y: 300 };
  const point = view.pointAt(finger);
  view.zoom(8, point);
  assert.ok(view.showsSeats);
  assert.ok(distance(view.pointAt(finger), point) < 1e-6);
  view.zoom(1_000);
  assert.equal(Math.round(view.seatPixels), seatPixels.most);
  view.pan(1e6, -1e6);
  assert.deepEqual([Math.round(view.box.left) + 0, Math.round(view.box.bottom)], [0, 2_000]);
  view.include({ x: 1_500, y: 40 });
  assert.ok(contains(view.box, { x: 1_500, y: 40 }));
  view.zoom(1e-6);
  view.resize(800, 300);
  assert.ok(view.showsAll && contains(view.box, { x: 1, y: 1 }) && contains(view.box, { x: 1_999, y: 1_999 }));
});

test('an arrow key leads to the nearest point in its direction', () => {
  const points = [{ x: 1, y: 5 }, { x: 20, y: 3 }, { x: 40, y: 0 }];
  assert.equal(nearestTowards(points, { x: 0, y: 0 }, { x: 1, y: 0 }), points[1]);
  assert.equal(nearestTowards(points, { x: 0, y: 0 }, { x: 0, y: -1 }), undefined);
});
