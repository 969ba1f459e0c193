// The hall map's plan and geometry, without a browser.
import assert from 'node:assert/strict';
import test from 'node:test';
import { contains, distance, nearestTowards } from '../../src/api/web/buyer/seats/geometry.js';
import { coversSeats, Plan, statusCodes } from '../../src/api/web/buyer/seats/plan.js';
import { seatPixels, Viewport } from '../../src/api/web/buyer/seats/viewport.js';

function rowThrough(id, points) {
  const steps = points.flatMap(([x, y], i) => [x - (points[i - 1]?.[0] ?? 0), y - (points[i - 1]?.[1] ?? 0)]);
  return { id, numbers: points.map((_, i) => `${i + 1}`), idPrefix: `${id}-`, category: 'all', steps };
}

const places = [{ id: 'A', name: 'A', blocks: ['A'] }];
const planOf = (...rows) => new Plan({ tag: '1', places, seatSize: 10, focalPoint: [0, 0], blocks: [{ id: 'A', name: 'A', rows }] });

test('a label covers the seats under it, also when it is turned', () => {
  const { places } = planOf(rowThrough('1', [[0, 0], [10, 0], [20, 0]]));
  assert.equal(coversSeats(places, { x: 10, y: 4, angle: 0 }, 60, 6), true);
  assert.equal(coversSeats(places, { x: 10, y: 14, angle: 0 }, 60, 6), false);
  assert.equal(coversSeats(places, { x: 60, y: 0, angle: 0 }, 60, 6), false);
  assert.equal(coversSeats(places, { x: 34, y: 14, angle: Math.PI / 4 }, 60, 6), true);
  assert.equal(coversSeats(places, { x: 34, y: 14, angle: -Math.PI / 4 }, 60, 6), false);
});

test('the blocks of a place are one, with whole rows from the front to the back', () => {
  const row = (id, y, from) => ({ ...rowThrough(id, [[from, y], [from + 10, y]]), idPrefix: `${id}${from}-` });
  const plan = new Plan({
    tag: '1',
    seatSize: 10,
    focalPoint: [0, -50],
    blocks: [{ id: 'a', rows: [row('A', 0, 0), row('C', 24, 0)] }, { id: 'b', rows: [row('C', 24, 20), row('B', 12, 0)] }],
    places: [{ id: 'a', name: 'Stalls', blocks: ['a', 'b'], outlines: [[-8, -8, 38, -8, 38, 32, -8, 32]] }],
  });
  assert.deepEqual(plan.places.map((place) => place.name), ['Stalls']);
  assert.deepEqual(plan.places[0].rows.map(({ id, seats }) => [id, seats.length]), [['A', 2], ['B', 2], ['C', 4]]);
  assert.equal(plan.placeOf(plan.byId.get('B0-1')), plan.places[0]);
  assert.ok(plan.front);
});

test('the whole hall includes its shapes, and a stage replaces the mark of the front', () => {
  const shapes = [
    { rectangle: [0, -100, 200, 20], rotation: 90, stage: true, at: [100, -90] },
    { polygon: [[0, 0], [-300, 0], [0, 400]], at: [0, 0] },
    { label: 'Bar', at: [500, 0] },
  ];
  const plan = new Plan({ tag: '1', places, seatSize: 10, focalPoint: [100, -90], blocks: [{ id: 'A', name: 'A', rows: [rowThrough('1', [[0, 0]])] }], shapes });
  for (const [x, y] of [[100, -190], [-300, 400], [508, 0]]) assert.ok(contains(plan.box, { x, y }), `${x} ${y}`);
  assert.equal(plan.front, null);
});

test('a plan gives each seat its id, category, kind and position', () => {
  const plan = new Plan({
    tag: '1',
    places: [{ ...places[0], name: 'Stalls' }],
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
