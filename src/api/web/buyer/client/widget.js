// The widget of a provider of challenges, in a box above whatever page it is called from.
import { noWidget } from '../../connection/work.js';

const providers = {
  turnstile: { script: 'https://challenges.cloudflare.com/turnstile/v0/api.js?render=explicit', name: 'turnstile' },
  hcaptcha: { script: 'https://js.hcaptcha.com/1/api.js?render=explicit', name: 'hcaptcha' },
};

/// The providers' codes for a frame or script that did not load.
const loadErrors = ['200500', 'network-error', 'script-error'];
const loadTimeoutMs = 10_000;

/// Loads the provider's script once. Undefined if it is blocked, or does not arrive in time.
async function load({ script, name }) {
  if (window[name]) return window[name];
  let deadline = performance.now() + loadTimeoutMs;
  const element = document.createElement('script');
  element.addEventListener('error', () => (deadline = 0));
  element.src = script;
  document.head.append(element);
  while (!window[name] && performance.now() < deadline) await new Promise((done) => setTimeout(done, 50));
  return window[name];
}

/// What to send as X-Challenge. Fails if the provider reports an error.
export async function ask({ kind, siteKey }, question, signal) {
  const provider = await load(providers[kind]);
  if (!provider) return noWidget;
  const box = document.createElement('div'); // iOS has <dialog> only from 15.4
  const title = document.createElement('h2');
  const place = document.createElement('div');
  box.className = 'card robot-check';
  title.textContent = question;
  box.tabIndex = -1;
  box.setAttribute('role', 'dialog');
  box.setAttribute('aria-label', question);
  box.append(title, place);
  document.body.append(box);
  // Not modal: some providers put pictures to choose from beside it, which could not be clicked.
  Object.assign(box.style, { position: 'fixed', inset: '0', margin: 'auto', width: 'fit-content', height: 'fit-content', zIndex: 1000 });
  // On another site's page there is no style for a card.
  if (!document.getElementById('alarm')) Object.assign(box.style, { padding: '1em', border: 'solid', background: 'white', color: 'black' });
  box.focus();
  try {
    return await new Promise((callback, failed) => {
      signal?.addEventListener('abort', () => failed(new DOMException('The challenge was cancelled', 'AbortError')));
      const onError = (code) => (loadErrors.includes(String(code)) ? callback(noWidget) : failed(new Error(kind)));
      provider.render(place, { sitekey: siteKey, callback, 'error-callback': onError });
    });
  } finally {
    box.remove();
  }
}
