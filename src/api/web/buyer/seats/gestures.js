// Drag, pinch, wheel and tap on an element, in pixels from its top left corner.
import { clamp, distance } from './geometry.js';

/** @typedef {import('./geometry.js').Point} Point */

const tapSlack = 6; // pixels that a tap may move

/**
 * @param {HTMLElement} node
 * @param {object} on
 * @param {(dx: number, dy: number) => void} on.pan
 * @param {(factor: number, at: Point) => boolean} on.zoom false: nothing changed, so the wheel may scroll the page
 * @param {(at: Point, target: Element, isTouch: boolean) => void} on.tap
 * @param {(at: Point | null, target: Element) => void} on.hover
 */
export function listenForGestures(node, on) {
  /** @type {Map<number, Point>} */
  const pointers = new Map();
  let isDragging = false;
  let isTouch = false;
  const targetOf = (/** @type {Event} */ e) => /** @type {Element} */ (e.target);
  const pointOf = (/** @type {MouseEvent} */ e) => {
    const { left, top } = node.getBoundingClientRect();
    return { x: e.clientX - left, y: e.clientY - top };
  };

  node.addEventListener('pointerdown', (e) => {
    if (e.button) return;
    if (e.isPrimary) pointers.clear(); // a release may have happened elsewhere
    pointers.set(e.pointerId, pointOf(e));
    isDragging = pointers.size > 1;
    isTouch = e.pointerType === 'touch';
  });

  node.addEventListener('pointermove', (e) => {
    const [from, to] = [pointers.get(e.pointerId), pointOf(e)];
    if (!from || !e.buttons) return on.hover(to, targetOf(e));
    if (!isDragging && distance(from, to) < tapSlack) return;
    isDragging = true;
    node.setPointerCapture(e.pointerId); // the seat under the finger may leave the page
    const other = [...pointers.values()].find((point) => point !== from);
    pointers.set(e.pointerId, to);
    if (!other) return on.pan(to.x - from.x, to.y - from.y);
    on.pan((to.x - from.x) / 2, (to.y - from.y) / 2);
    on.zoom(distance(to, other) / Math.max(distance(from, other), 1), { x: (to.x + other.x) / 2, y: (to.y + other.y) / 2 });
  });

  // Chromium turns a quick drag into a fling although nothing scrolls, and then ignores the next tap.
  const isOwnDrag = () => isDragging && getComputedStyle(node).touchAction === 'none';
  node.addEventListener('touchmove', (e) => e.cancelable && isOwnDrag() && e.preventDefault(), { passive: false });

  /** @param {PointerEvent} e */
  function release(e) {
    pointers.delete(e.pointerId);
    // A drag by mouse ends with a click. A screen reader's click, which may come later, has no pointer events before it.
    if (!pointers.size) setTimeout(() => pointers.size || (isDragging = false));
  }
  node.addEventListener('pointerup', release);
  node.addEventListener('pointercancel', release);
  node.addEventListener('pointerleave', (e) => e.pointerType === 'touch' || on.hover(null, node));
  node.addEventListener('click', (e) => isDragging || on.tap(pointOf(e), targetOf(e), isTouch));

  node.addEventListener(
    'wheel',
    (e) => {
      const pixels = e.deltaMode ? e.deltaY * 30 : e.deltaY;
      const speed = e.ctrlKey ? 100 : 300; // a touchpad's pinch comes as small steps with the control key
      if (on.zoom(2 ** clamp(-pixels / speed, -0.5, 0.5), pointOf(e)) || e.ctrlKey) e.preventDefault();
    },
    { passive: false },
  );
}
