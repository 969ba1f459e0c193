// The status of every seat and the counts of blocks and areas, kept up to date by a stream or by polling.
import * as api from '../client/api.js';
import { sleep } from '../ui/dom.js';
import { Plan, statusCodes } from './plan.js';
import { follow } from '../client/stream.js';

/** @typedef {{id: string, capacity: number, available: number, held: number, confirmed: number, blocked: number}} Counts */

const pollEvery = 3_000;
const streamedAreasMax = 500;
const statuses = ['AVAILABLE', 'HELD', 'CONFIRMED', 'BLOCKED']; // by code
const offSale = statuses.indexOf('BLOCKED');

/** @type {Plan | null} the last one that was loaded; the views of a purchase share it */
let lastPlan = null;
let lastEvent = ''; // of that plan

/** @type {(path: string, how: object) => Promise<any>} */
const read = async (path, how) => (await api.call('GET', path, how)).body;

/**
 * @param {string} event its id
 * @param {object} how
 * @param {string} [tag] of the plan that is wanted; a node that lags behind may answer with another
 */
export async function loadPlan(event, how, tag) {
  if (lastPlan && lastPlan.tag === tag) return lastPlan;
  const written = await read(`${api.at(event)}/plan${tag ? `?tag=${tag}` : ''}`, { ...how, expect: 'blocks' });
  lastEvent = event;
  return (lastPlan = lastPlan && lastPlan.tag === written.tag ? lastPlan : new Plan(written));
}

/** @param {string} event its id */
export const loadedPlan = (event) => (event === lastEvent ? lastPlan : null);

export class Stock {
  /**
   * @param {{id: string, areas?: object[], blocks?: object[]}} event
   * @param {object} options
   * @param {AbortSignal} options.signal
   * @param {(ids?: string[]) => void} [options.onSeats] these seats changed; without ids, any may have
   * @param {() => void} [options.onPlaces] the counts of blocks or areas changed
   */
  constructor(event, options) {
    this.event = event;
    this.options = options;
    /** @type {Plan | null} null: the event has no seats */
    this.plan = null;
    this.codes = new Uint8Array(); // of the seats of `plan`
    /** The newest state. Its plan may still be loading. */
    this.latest = { tag: '', codes: this.codes };
    /** @type {Map<string, Counts>} */
    this.places = new Map();
    this.live = false; // by the stream, so never seconds behind
    /** @type {Set<() => void>} */
    this.watchers = new Set();
  }

  /** Resolves once the plan and the state are known. */
  start() {
    const { id, areas, blocks } = this.event;
    if (areas?.length > streamedAreasMax && !blocks?.length) return this.poll();
    return new Promise((resolve, reject) =>
      follow(
        {
          stream: `${api.at(id)}/plan/stream`,
          events: ['state', 'changes'],
          pollEvery,
          ask: async (how) => {
            const state = await read(`${api.at(id)}/plan/state`, { ...how, expect: 'places' });
            const plan = state.statuses ? await loadPlan(id, how, state.plan) : null;
            if (plan && plan.tag !== state.plan) throw new api.Problem(0);
            return { state, plan };
          },
          onAnswer: ({ state, plan }) => {
            this.live = false;
            this.takeState(state, plan);
            resolve(undefined);
          },
          onEvent: (name, data) => {
            this.live = true;
            if (name === 'changes') this.takeChanges(data);
            else this.takeState(data, this.plan);
          },
          onEnd: reject,
        },
        this.options.signal,
      ),
    );
  }

  /** A stream begins with all counts, uncompressed: 385 kB for 4 500 areas. A poll is compressed, and empty while nothing changes. */
  async poll() {
    const { signal } = this.options;
    /** @type {string | null} */
    let etag = null;
    const look = async (/** @type {number | undefined} */ tries) => {
      const answer = await api.call('GET', `${api.at(this.event.id)}/plan/state`, { signal, tries, etag, expect: 'places' });
      if (answer.status !== 200) return;
      etag = answer.etag;
      this.takeState(answer.body, null);
    };
    const repeat = async () => {
      while (!signal.aborted) {
        await sleep(pollEvery, signal);
        if (!document.hidden && !signal.aborted) await look(1).catch(() => {});
      }
    };
    await look(undefined);
    repeat();
  }

  /** @param {string} id */
  seat(id) {
    return this.plan?.byId.get(id);
  }

  /** @param {{id: string}} seat */
  status({ id }) {
    const seat = this.seat(id);
    return seat ? statuses[this.codes[seat.index]] : 'BLOCKED';
  }

  /** @param {number} index of a seat in the plan */
  isAvailableAt(index) {
    return this.codes[index] === 0;
  }

  /** @param {number} index of a seat in the plan */
  isOffSaleAt(index) {
    return this.codes[index] === offSale;
  }

  /** A category of which no seat is on sale, such as the fire brigade's, is no offer. */
  categoriesOnSale() {
    if (!this.codes.includes(offSale)) return this.plan.categories;
    const ids = new Set();
    for (const seat of this.plan.seats) if (!this.isOffSaleAt(seat.index)) ids.add(seat.category);
    return [...ids];
  }

  /**
   * @param {AbortSignal} signal
   * @param {() => void} watcher called when seats or the plan changed
   */
  watch(signal, watcher) {
    this.watchers.add(watcher);
    signal.addEventListener('abort', () => this.watchers.delete(watcher));
  }

  /**
   * @param {{plan: string, statuses: string, places: Counts[]}} state
   * @param {Plan | null} plan
   */
  takeState(state, plan) {
    this.latest = { tag: state.plan, codes: statusCodes(state.statuses) };
    this.places = new Map(state.places.map((place) => [place.id, place]));
    if (!state.statuses) this.usePlan(null);
    else if (plan?.tag === state.plan) this.usePlan(plan);
    else this.awaitPlan(this.latest).catch(() => {}); // it ends only with the view
    this.options.onPlaces?.();
  }

  /** @param {{tag: string}} state */
  async awaitPlan(state) {
    const { signal } = this.options;
    while (this.latest === state) {
      const plan = await loadPlan(this.event.id, { signal, tries: 1 }, state.tag).catch(() => null);
      if (this.latest === state && plan?.tag === state.tag) return this.usePlan(plan);
      await sleep(pollEvery, signal);
    }
  }

  /** @param {Plan | null} plan that of the newest state */
  usePlan(plan) {
    this.plan = plan;
    this.codes = this.latest.codes;
    this.tell();
  }

  /** @param {{places: Counts[]} & Record<string, any>} changes */
  takeChanges(changes) {
    /** @type {number[][]} */
    const byCode = statuses.map((status) => changes[status.toLowerCase()]);
    byCode.forEach((indexes, code) => indexes.forEach((index) => (this.latest.codes[index] = code)));
    for (const place of changes.places) this.places.set(place.id, place);
    const { plan } = this;
    const changed = byCode.flat();
    if (changed.length && plan?.tag === this.latest.tag) this.tell(changed.map((index) => plan.seats[index].id));
    if (changes.places.length) this.options.onPlaces?.();
  }

  /** @param {string[]} [ids] */
  tell(ids) {
    this.options.onSeats?.(ids);
    this.watchers.forEach((watcher) => watcher());
  }
}
