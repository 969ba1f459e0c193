// Which tabs may hold a connection open. A browser keeps six HTTP/1.1 connections to a host for all its tabs together, so only
// the tabs that came into view last hold one. The others poll, and therefore never depend on another tab's health.

const holdersMax = 2;

/**
 * @typedef {object} StreamShare
 * @property {() => boolean} mayHold
 * @property {() => void} claim makes this tab the latest, if it is in view
 * @property {() => void} close
 */

/**
 * @param {Pick<BroadcastChannel, 'postMessage' | 'onmessage' | 'close'> | null} channel without one, only tabs in view hold a connection
 * @param {string} id of this tab
 * @param {() => boolean} isVisible
 * @param {() => void} onChange `mayHold` has changed
 * @returns {StreamShare}
 */
export function shareStreams(channel, id, isVisible, onChange) {
  if (!channel) return { mayHold: isVisible, claim() {}, close() {} };
  const later = new Set(); // the tabs that claimed after this one
  const mayHold = () => later.size < holdersMax;
  channel.onmessage = ({ data }) => {
    const before = mayHold();
    if (data.claims) later.add(data.id);
    else later.delete(data.id);
    if (mayHold() !== before) onChange();
  };
  channel.postMessage({ id, claims: true });
  return {
    mayHold,
    claim() {
      if (!isVisible()) return;
      later.clear();
      channel.postMessage({ id, claims: true });
    },
    close() {
      channel.postMessage({ id, claims: false });
      channel.close();
    },
  };
}
