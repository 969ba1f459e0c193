// The line inside a page of another site:
//
//     <script src="https://tickets.example/embed.js" async></script>
//     <sluice-line event="concert"></sluice-line>
//
// When the turn comes, the element fires "turn" with {admissionToken, expiresAt} as its detail, with which the page calls the API.
// Attributes: `event`; `lang`, one of the event's languages, by default the page's; `user-token`, where the event's identity is "signed"; `token`, a queue token from the site's
// own server, where it is "keyed". The event's file has to name the site among its `origins`. `gate`: the URL of a gate's /line/,
// which the turn then opens as well; by default the folder of this script, if that is a /line/.
// `needs-user`: a hidden page counts as away, and so gets its turn only when somebody looks.
// A changed attribute takes effect at once.
import { newKey, Sluice } from '../connection/client.js';
import { isWaiting, showsWaitLimit } from '../connection/deadlines.js';
import { shownMinutes } from '../connection/ticket.js';
import { pathOf, Transport } from '../connection/transport.js';
import { ask } from './client/widget.js';
import { isRightToLeft, translator, versionOf } from './ui/messages.js';

const closedPause = 15_000;

const home = new URL('.', document.currentScript.src);
const english = { language: 'en', languages: [], messages: {} };
const wordsWaitMax = 2_000;

/** @typedef {ReturnType<typeof translator>} Words */

/** @type {({t}: Words) => Record<string, string>} by the reason why a queue entry has ended */
const endings = ({ t }) => ({
  WAIT_LIMIT: t('The longest waiting time ended before you entered.'),
  AWAY: t('You were away when your turn came, and did not return in time.'),
  TURN_MISSED: t('You did not enter in time.'),
  VISIT_OVER: t('The time for your visit has ended.'),
  LISTED: t('You no longer need to wait in this line.'),
  REMOVED: t('Staff have removed everybody at your network address from the line.'),
});

/** @type {(words: Words, seconds: number) => string} */
const duration = ({ tn }, seconds) => (seconds < 120 ? tn('{count} second', '{count} seconds', seconds) : tn('{count} minute', '{count} minutes', Math.floor(seconds / 60)));

/** @type {(words: Words, entry: any) => string} */
function outlook({ t, tn }, { state, phase, estimatedWaitSeconds: wait }) {
  if (phase === 'SCHEDULED' || phase === 'PREQUEUE') return t('People are let in when entry begins.');
  if (phase === 'PAUSED') return t('Entry is paused. You keep your position.');
  if (state === 'STANDBY' || phase === 'SOLD_OUT') return t('You are on stand-by: everything may be sold when your turn comes.');
  if (wait.unknown) return t('The wait is not known yet.');
  const minutes = shownMinutes(wait);
  return minutes > 1 ? tn('about {count} minute', 'about {count} minutes', minutes) : minutes ? t('about a minute') : t('less than a minute');
}

const look = `
  :host { display: block; font: inherit; text-align: center; }
  :lang(ko), :lang(en) { word-break: keep-all; }
  p { margin: 0.4em 0; }
  .place { font-size: 1.4em; font-weight: 700; }
  .message { white-space: pre-line; overflow-wrap: break-word; font-weight: 600; }
  .small { opacity: 0.75; font-size: 0.9em; }
  button { font: inherit; font-weight: 600; padding: 0.6em 1.4em; min-height: 44px; cursor: pointer; }`;

/**
 * @param {string | null | undefined} token a JWT, which is not verified here
 * @returns {string} its `sub`; empty if there is none
 */
function subjectOf(token) {
  try {
    const bytes = atob((token ?? '').split('.')[1].replaceAll('-', '+').replaceAll('_', '/'));
    return String(JSON.parse(new TextDecoder().decode(Uint8Array.from(bytes, (c) => c.charCodeAt(0)))).sub ?? '');
  } catch {
    return '';
  }
}

/// What survives a reload; where storage is blocked, full or cleared, until the page is closed.
const memory = new Map();
const unsaved = new Set();
const kept = {
  stored(name) {
    try {
      return unsaved.has(name) ? null : localStorage.getItem(name);
    } catch {
      return null;
    }
  },
  isStored: (name) => Boolean(kept.stored(name)),
  get: (name) => kept.stored(name) ?? memory.get(name),
  set(name, value) {
    memory.set(name, value);
    try {
      localStorage.setItem(name, value);
      unsaved.delete(name);
    } catch {
      unsaved.add(name);
    }
  },
};

/**
 * A constructed sheet needs no exception in the site's Content-Security-Policy, but iOS has them only from 16.4.
 * @param {ShadowRoot} root
 * @returns {HTMLElement[]} what the root must contain
 */
function styleShadow(root) {
  if (!('adoptedStyleSheets' in root)) return [Object.assign(document.createElement('style'), { textContent: look })];
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(look);
  root.adoptedStyleSheets = [sheet];
  return [];
}

class SluiceLine extends HTMLElement {
  static observedAttributes = ['event', 'token', 'user-token', 'lang'];

  connectedCallback() {
    this.styles = styleShadow(this.shadowRoot ?? this.attachShadow({ mode: 'open' }));
    this.start();
  }

  disconnectedCallback() {
    this.running.abort();
  }

  /** Deferred, since a script may change `event` and `token` together. */
  attributeChangedCallback() {
    queueMicrotask(() => this.isConnected && this.running && (this.startedFor === this.identity() ? this.loadWords() : this.start()));
  }

  /** Whose place in which queue the attributes name. A renewed `user-token` names the same. */
  identity() {
    return JSON.stringify([this.getAttribute('event'), this.getAttribute('token'), subjectOf(this.getAttribute('user-token'))]);
  }

  start() {
    this.running?.abort();
    this.running = new AbortController();
    this.startedFor = this.identity();
    this.eventId = this.getAttribute('event');
    this.key = `sluice-line.${home.host}.${this.eventId}`;
    this.sluice = new Sluice(home.href, { retryForMs: Infinity, onRetry: (code) => this.showTrouble(code), showCaptcha: this.showCaptcha.bind(this) });
    this.loadWords();
    const token = this.getAttribute('token') ?? (this.isSameUser() ? kept.get(this.key) : null);
    if (!token) return this.offer();
    this.show(() => []);
    this.wait(token);
  }

  /** The node chooses among the event's languages. Nothing is shown for a moment, and then English until they arrive. */
  async loadWords() {
    const wished = (this.closest('[lang]')?.lang || navigator.language).replace(/[^a-z0-9]/gi, '-');
    const url = new URL(`pages/messages.embed.${wished}.0.${encodeURIComponent(this.eventId)}.json`, home).href;
    if (this.wordsUrl === url) return;
    this.wordsUrl = url;
    const use = (catalogue) => this.wordsUrl === url && ((this.catalogue = catalogue), this.view && this.show(this.view));
    setTimeout(() => this.catalogue || use(english), wordsWaitMax);
    for (let delay = 1_000; this.wordsUrl === url && delay < 60_000; delay *= 2) {
      const loaded = await fetch(url).then((response) => response.json()).catch(() => null);
      if (loaded?.messages) return use(loaded);
      if (!this.catalogue) use(english);
      await new Promise((resume) => setTimeout(resume, delay));
    }
  }

  /** @returns {Words} */
  get words() {
    const { language, messages } = this.catalogue ?? english;
    return translator((key) => messages[key], () => ({ language, locale: language }));
  }

  /** `view` takes the words of a language, and returns elements and pairs of a text and its class. Empty texts are left out. */
  show(view) {
    this.view = view;
    if (!this.catalogue) return;
    const { language } = this.catalogue;
    const nodes = view(this.words).flatMap((line) => {
      if (line instanceof Node) return line;
      if (!line[0]) return [];
      const p = document.createElement('p');
      [p.textContent, p.className] = line;
      p.setAttribute('role', 'status');
      return p;
    });
    this.shadowRoot.replaceChildren(...this.styles, ...nodes.map((node) => Object.assign(node, { lang: language, dir: isRightToLeft(language) ? 'rtl' : 'ltr' })));
  }

  /** @type {(text?: (words: Words) => string, label?: (words: Words) => string, onclick?: (e: Event) => unknown) => void} */
  offer(text, label = ({ t }) => t('Join the line'), onclick = () => this.join()) {
    this.show((words) => [[text?.(words), ''], Object.assign(document.createElement('button'), { textContent: label(words), onclick })]);
  }

  showTrouble(code) {
    const isAway = code === 'OFFLINE' || code === 'NODE_NOT_READY';
    this.show(({ t }) => [
      [code === 'CLIENT_BLOCKED' ? t('You are blocked for a while.') : isAway ? t('There is no connection. Trying again…') : t('Many people are here at once. Trying again…'), 'small'],
    ]);
  }

  async showCaptcha(challenge, signal) {
    const question = (/** @type {Words} */ { t }) => t('Are you a person?');
    for (;;) {
      const answer = await ask(challenge, question(this.words), signal).catch(() => '');
      if (answer || signal.aborted) return answer;
      await new Promise((done) => this.offer(question, ({ t }) => t('Go on'), done)); // the widget has failed
    }
  }

  /**
   * Whether the stored place belongs to the user whom the site has signed in. Where no user is stored with it, its token tells.
   * @returns {boolean}
   */
  isSameUser() {
    const user = subjectOf(this.getAttribute('user-token'));
    const stored = kept.get(`${this.key}.user`) ?? (user && subjectOf(kept.get(this.key)));
    return stored === user;
  }

  async join() {
    this.running.abort(); // an earlier click
    const { signal } = (this.running = new AbortController());
    const user = this.getAttribute('user-token');
    // The same key gives the same place, should the answer be lost.
    const key = (this.isSameUser() && kept.get(`${this.key}.key`)) || newKey();
    if (!this.isSameUser()) {
      kept.set(this.key, '');
      kept.set(`${this.key}.user`, subjectOf(user));
    }
    kept.set(`${this.key}.key`, key);
    const entry = await this.sluice.join(this.eventId, { userToken: user }, { key, signal }).catch(() => null);
    if (signal.aborted) return;
    if (!entry) return this.offer(({ t }) => t('Nobody can join at the moment.'));
    kept.set(this.key, entry.token);
    kept.set(`${this.key}.limit`, entry.expiresAt ?? '');
    this.wait(entry.token);
  }

  async wait(token) {
    const { signal } = this.running;
    try {
      const { admissionToken, expiresAt } = await this.sluice.waitForTurn(this.eventId, token, { signal, needsUser: this.hasAttribute('needs-user'), onProgress: (entry) => this.showEntry(entry) });
      await this.openGate(token, signal);
      if (signal.aborted) return;
      this.show(({ tc }) => [[tc('plain', 'It is your turn'), 'place']]);
      this.dispatchEvent(new CustomEvent('turn', { bubbles: true, detail: { admissionToken, expiresAt } }));
    } catch (error) {
      if (!signal.aborted) this.end(error.problem?.entry, () => signal.aborted || this.wait(token));
    }
  }

  showEntry(entry) {
    const { phase, position, inDraw, slowed, message } = entry;
    const toEnter = entry.keptAwaySeconds ?? entry.claimWindowSeconds;
    const waitLimit = Date.parse(this.hasAttribute('token') ? '' : kept.get(`${this.key}.limit`));
    if (!isWaiting(entry) && phase !== 'SCHEDULED' && phase !== 'PREQUEUE') return; // a turn waits while the sale is postponed
    const hasPosition = isWaiting(entry) && !slowed && !(inDraw ?? phase === 'PREQUEUE'); // places may still be drawn
    const isKept = this.hasAttribute('token') || kept.isStored(this.key);
    this.show((words) => {
      const { t } = words;
      const { language, languages } = this.catalogue;
      const limit = () => new Date(waitLimit).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
      return [
        [hasPosition ? t('You are number {position} in line', { position }) : t('You are in line'), 'place'],
        [outlook(words, entry), ''],
        [slowed && `${t('You wait in a slower line, because of many visits from your network or account. Another connection may be faster.')} ${t('Others go first, even if they join later.')}`, 'small'],
        [message && versionOf(message, languages, language), 'message'],
        [toEnter && t('When it is your turn, you have {duration} to enter.', { duration: duration(words, toEnter) }), 'small'],
        [showsWaitLimit(entry, { now: Date.now(), waitLimit }) && t('If you have not entered by {time}, you lose your position.', { time: limit() }), 'small'],
        [isKept ? t('Keep this page open. Your position is kept if you reload it.') : t('Keep this page open and do not reload it: this browser cannot store your position.'), 'small'],
      ];
    });
  }

  end(entry, waitAgain) {
    const why = (/** @type {Words} */ words) => endings(words)[entry?.endReason] ?? words.t('Your position in this line has ended.');
    const lookAgain = () => void setTimeout(() => (document.hidden ? lookAgain() : waitAgain()), closedPause);
    if (entry?.phase === 'CLOSED' && !entry.endReason) lookAgain(); // the position counts if entry opens again
    else kept.set(this.key, '');
    if (entry?.phase === 'CLOSED') return this.show(({ t }) => [[t('Entry is closed.'), '']]);
    if (this.hasAttribute('token')) return this.show((words) => [[why(words), '']]); // the site's server joins for people
    this.offer(why);
  }

  /// Claimed again through a gate, the turn gives the cookie that opens the site. The turn counts even if that fails.
  async openGate(token, signal) {
    const gate = this.getAttribute('gate') ?? (home.pathname.endsWith('/line/') ? home.href : null);
    if (!gate) return;
    try {
      const transport = new Transport([new URL(gate, location.origin + location.pathname).href], { showCaptcha: this.showCaptcha.bind(this) });
      const claim = { token, signal, expect: 'state', hedge: true, credentials: /** @type {const} */ ('include'), tries: 2 };
      await transport.request('POST', pathOf('events', this.eventId, 'queue', 'admission'), claim);
    } catch {
      // The gate then sends the visitor to its own waiting page.
    }
  }
}

customElements.define('sluice-line', SluiceLine);
