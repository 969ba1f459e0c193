// Which part of the hall is shown, and how large. It knows nothing of the DOM.
import { centreOf, clamp, seatSize } from './geometry.js';

/**
 * @typedef {import('./geometry.js').Box} Box
 * @typedef {import('./geometry.js').Point} Point
 */

/** Sizes of a seat on the screen, in CSS pixels. */
export const seatPixels = { drawn: 14, numbered: 20, touchable: 24, comfortable: 34, most: 56 };

export class Viewport {
  /** @param {Box} hall */
  constructor(hall) {
    this.hall = hall;
    this.width = 1; // pixels
    this.height = 1;
    this.scale = 0; // pixels for each unit
    this.centre = centreOf(hall);
  }

  get seatPixels() {
    return this.scale * seatSize;
  }

  /** Below this size, places are drawn instead of seats. */
  get showsSeats() {
    return this.seatPixels >= seatPixels.drawn;
  }

  get showsAll() {
    return this.scale <= this.scaleFor(this.hall);
  }

  get isClosest() {
    return this.scale >= seatPixels.most / seatSize;
  }

  /** @returns {Box} */
  get box() {
    const [dx, dy] = [this.width / 2 / this.scale, this.height / 2 / this.scale];
    return { left: this.centre.x - dx, top: this.centre.y - dy, right: this.centre.x + dx, bottom: this.centre.y + dy };
  }

  /** @param {Box} box */
  scaleFor(box) {
    return Math.min(this.width / (box.right - box.left), this.height / (box.bottom - box.top), seatPixels.comfortable / seatSize);
  }

  /**
   * @param {number} width
   * @param {number} height
   */
  resize(width, height) {
    const showedAll = this.showsAll;
    this.width = width;
    this.height = height;
    this.set(this.centre, showedAll ? 0 : this.scale);
  }

  /**
   * Never smaller than the whole hall, and never beyond its edges.
   * @param {Point} centre
   * @param {number} scale
   */
  set(centre, scale = this.scale) {
    this.scale = clamp(scale, this.scaleFor(this.hall), seatPixels.most / seatSize);
    this.centre = this.centreWithin(this.hall, centre);
  }

  /**
   * The nearest centre from which the view does not go beyond a box.
   * @param {Box} box
   * @param {Point} centre
   * @returns {Point}
   */
  centreWithin({ left, right, top, bottom }, centre) {
    /** @type {(value: number, from: number, to: number, pixels: number) => number} */
    const within = (value, from, to, pixels) => {
      const half = Math.min(pixels / this.scale, to - from) / 2;
      return clamp(value, from + half, to - half);
    };
    return { x: within(centre.x, left, right, this.width), y: within(centre.y, top, bottom, this.height) };
  }

  /**
   * @param {Box} box
   * @param {number} pixelsMin of a seat, even if the box does not fit then
   */
  fit(box, pixelsMin = 0) {
    this.set(centreOf(box), Math.max(this.scaleFor(box), pixelsMin / seatSize));
  }

  /**
   * @param {Point} pixel from the top left corner
   * @returns {Point}
   */
  pointAt(pixel) {
    const { left, top } = this.box;
    return { x: left + pixel.x / this.scale, y: top + pixel.y / this.scale };
  }

  /**
   * @param {number} dx pixels by which the hall moves
   * @param {number} dy
   */
  pan(dx, dy) {
    this.set({ x: this.centre.x - dx / this.scale, y: this.centre.y - dy / this.scale });
  }

  /**
   * @param {number} factor
   * @param {Point} around stays where it is on the screen
   */
  zoom(factor, around = this.centre) {
    const { centre, scale } = this;
    this.set(centre, scale * factor);
    const shrink = scale / this.scale;
    this.set({ x: around.x + (centre.x - around.x) * shrink, y: around.y + (centre.y - around.y) * shrink });
  }

  /**
   * Moves as little as possible to show a point, with some room around it.
   * @param {Point} point
   */
  include({ x, y }) {
    const [dx, dy] = [this.width, this.height].map((pixels) => Math.max(0, pixels / 2 / this.scale - 2 * seatSize));
    this.set({ x: clamp(this.centre.x, x - dx, x + dx), y: clamp(this.centre.y, y - dy, y + dy) });
  }
}
