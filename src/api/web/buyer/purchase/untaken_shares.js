// How many reserved places are untaken. Only the event's availability has that, and it is large, so it is read when a count needs it.
import * as api from '../client/api.js';
import { sleep } from '../ui/dom.js';
import { byId } from '../items.js';

const readEvery = 5_000;

/**
 * @param {string} event its id
 * @param {AbortSignal} signal
 * @param {() => void} onRead
 * @returns {(counts: {id: string, available: number}) => import('../items.js').Share[] | undefined} an area's shares as last read,
 *   which it reads again if the area's count has changed since
 */
export function untakenShares(event, signal, onRead) {
  /** @type {{id: string, available: number, reserved?: import('../items.js').Share[]}[] | undefined} */
  let areas;
  let isReading = false;

  async function read() {
    isReading = true;
    areas = (await api.availability(event, { signal, tries: 2 }).catch(() => ({ areas }))).areas;
    if (!signal.aborted) onRead();
    await sleep(readEvery, signal);
    isReading = signal.aborted;
    if (!signal.aborted && !document.hidden) onRead(); // it asks again for a count that changed meanwhile
  }

  return ({ id, available }) => {
    const known = byId(areas, id);
    if (known?.available !== available && !isReading) read().catch(() => {});
    return known && (known.reserved ?? []);
  };
}
