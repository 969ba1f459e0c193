// Reads QR codes with the phone's camera, where the browser has BarcodeDetector.
import { sleep } from '../buyer/ui/dom.js';

/** @type {any} */
const Detector = Reflect.get(window, 'BarcodeDetector');
const goneAfter = 2_000;

/** @returns {Promise<boolean>} */
export async function canReadCodes() {
  if (!Detector || !navigator.mediaDevices) return false;
  return (await Detector.getSupportedFormats().catch(() => [''])).includes('qr_code');
}

/**
 * Runs until `signal` ends it; rejects if the camera cannot be used. A code counts once for as long as it stays in view, and only
 * while it is the only one: a sheet of tickets must not be checked in by passing the camera over it.
 * @param {HTMLVideoElement} video
 * @param {(text: string) => void} onCode
 * @param {AbortSignal} signal
 */
export async function readCodes(video, onCode, signal) {
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  try {
    video.srcObject = stream;
    await video.play();
    const detector = new Detector({ formats: ['qr_code'] });
    /** @type {Map<string, number>} */
    const lastSeen = new Map();
    while (!signal.aborted) {
      /** @type {{rawValue: string}[]} */
      const found = document.hidden ? [] : await detector.detect(video).catch(() => /** @type {never[]} */ ([]));
      for (const { rawValue } of found) {
        const isNew = !lastSeen.has(rawValue);
        if (isNew && (found.length > 1 || signal.aborted)) continue;
        lastSeen.set(rawValue, performance.now());
        if (isNew) onCode(rawValue);
      }
      for (const [text, at] of lastSeen) if (performance.now() - at > goneAfter) lastSeen.delete(text);
      await sleep(150, signal);
    }
  } finally {
    stream.getTracks().forEach((track) => track.stop());
    video.srcObject = null;
  }
}
