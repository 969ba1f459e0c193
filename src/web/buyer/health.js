// The line at the foot of the page: does this page reach the sale? What is wrong with a node, its operator reads in /readyz.
import { setText } from './dom.js';
import { t, timeOfDay } from './format.js';

const every = 15_000;

async function look(line, text) {
  let state = 'bad';
  let words = t`Not connected`;
  try {
    const answer = await fetch('readyz', { cache: 'no-store', signal: AbortSignal.timeout(5_000) });
    const body = await answer.json();
    const away = body.paymentProviderAwaySince;
    state = body.ready && !away ? 'good' : 'poor';
    if (!body.ready) words = t`The server is busy. This page keeps trying.`;
    else words = away ? t`The payment provider has not answered since ${timeOfDay(away)}.` : t`Connected`;
  } catch {
    // Said as it is.
  }
  line.dataset.state = state;
  setText(text, words);
}

export function watchHealth(line, text) {
  const again = () => document.visibilityState === 'visible' && look(line, text);
  again();
  setInterval(again, every);
  document.addEventListener('visibilitychange', again);
  addEventListener('online', again);
  addEventListener('offline', () => ((line.dataset.state = 'bad'), setText(text, t`Not connected`)));
}
