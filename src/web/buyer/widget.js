// The widget of a provider of challenges, in a box above whatever page it is called from.

const providers = {
  turnstile: { script: 'https://challenges.cloudflare.com/turnstile/v0/api.js?render=explicit', name: 'turnstile' },
  hcaptcha: { script: 'https://js.hcaptcha.com/1/api.js?render=explicit', name: 'hcaptcha' },
};

/// Loads the provider's script once.
async function load({ script, name }) {
  if (window[name]) return window[name];
  await new Promise((done, failed) => {
    const element = document.createElement('script');
    element.addEventListener('load', done);
    element.addEventListener('error', () => failed(new Error(script)));
    element.src = script;
    document.head.append(element);
  });
  while (!window[name]) await new Promise((done) => setTimeout(done, 50));
  return window[name];
}

/// The provider's word on whoever solved it. Fails if the box is closed.
export async function ask({ kind, siteKey }, question, signal) {
  const provider = await load(providers[kind]);
  const box = document.createElement('dialog');
  const title = document.createElement('h2');
  const place = document.createElement('div');
  box.className = 'card robot-check';
  title.textContent = question;
  box.setAttribute('aria-label', question);
  box.append(title, place);
  document.body.append(box);
  // Not modal: some providers put pictures to choose from beside it, which could not be clicked.
  Object.assign(box.style, { position: 'fixed', inset: '0', margin: 'auto', height: 'fit-content', zIndex: 1000 });
  box.show();
  try {
    return await new Promise((callback, failed) => {
      signal?.addEventListener('abort', () => failed(signal.reason));
      box.addEventListener('close', () => failed(new Error('closed')));
      provider.render(place, { sitekey: siteKey, callback, 'error-callback': () => failed(new Error(kind)) });
    });
  } finally {
    box.remove();
  }
}
