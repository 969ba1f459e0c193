// The line inside a page of another site:
//
//     <script src="https://tickets.example/embed.js" async></script>
//     <sluice-line event="concert"></sluice-line>
//
// When the turn comes, the element fires "turn" with {admissionToken, expiresAt} as its detail, with which the page calls the API.
// Attributes: `event`; `lang` (en, ko); `user-token`, where the event's identity is "signed"; `token`, a queue token from the site's
// own server, where it is "keyed". The event's file has to name the site among its `origins`. `gate`: the URL of a gate's /line/,
// which the turn then opens as well; by default the folder of this script, if that is a /line/.
// `needs-user`: a hidden page counts as away, and so gets its turn only when somebody looks.
// A changed attribute takes effect at once.
import { newKey, Sluice } from '../connection/client.js';
import { isWaiting, showsWaitLimit } from '../connection/deadlines.js';
import { shownMinutes } from '../connection/ticket.js';
import { pathOf, Transport } from '../connection/transport.js';
import { ask } from './client/widget.js';

const home = new URL('.', document.currentScript.src);
const texts = {
  en: {
    join: 'Join the line',
    place: (n) => `You are number ${n} in line`,
    wait: (minutes) => (minutes > 1 ? `about ${minutes} minutes` : minutes ? 'about a minute' : 'less than a minute'),
    unknown: 'The wait is not known yet.',
    joined: 'You are in line',
    closed: 'Entry is closed.',
    early: 'People are let in when entry begins.',
    paused: 'Entry is paused. You keep your position.',
    standby: 'You are on stand-by: everything may be sold when your turn comes.',
    slowed: 'You wait in a slower line, because of many visits from your network or account. Another connection may be faster.',
    stay: 'Keep this page open. Your position is kept if you reload it.',
    stayHere: 'Keep this page open and do not reload it: this browser cannot store your position.',
    turn: 'It is your turn',
    over: 'Your position in this line has ended.',
    toEnter: (time) => `When it is your turn, you have ${time} to enter.`,
    keptAway: (time) => `If you have been away for a while by then, your turn is kept for ${time}.`,
    limit: (time) => `If you have not entered by ${time}, you lose your position.`,
    duration: (seconds) => (seconds < 120 ? `${seconds} seconds` : `${Math.floor(seconds / 60)} minutes`),
    WAIT_LIMIT: 'The longest waiting time ended before you entered.',
    AWAY: 'You were away when your turn came, and did not return in time.',
    TURN_MISSED: 'You did not enter in time.',
    VISIT_OVER: 'The time for your visit has ended.',
    REMOVED: 'Staff have removed everybody at your network address from the line.',
    shut: 'Nobody can join at the moment.',
    away: 'There is no connection. Trying again…',
    busy: 'Many people are here at once. Trying again…',
    blocked: 'You are blocked for a while.',
    person: 'Are you a person?',
    on: 'Go on',
  },
  ko: {
    join: '줄 서기',
    place: (n) => `대기 순서 ${n}번째`,
    wait: (minutes) => (minutes ? `약 ${minutes}분` : '1분 미만'),
    unknown: '아직 대기 시간을 알 수 없습니다.',
    joined: '대기 중입니다',
    closed: '입장이 마감되었습니다.',
    early: '입장이 시작되면 차례대로 들어갑니다.',
    paused: '입장이 잠시 멈췄습니다. 내 순서는 유지됩니다.',
    standby: '예비 순번입니다. 차례가 왔을 때 좌석이 없을 수 있습니다.',
    slowed: '같은 네트워크나 계정에서 접속이 많아 더 느린 줄에서 대기합니다. 다른 연결을 쓰면 더 빠를 수 있습니다.',
    stay: '이 페이지를 열어 두세요. 새로 고쳐도 순서는 유지됩니다.',
    stayHere: '이 페이지를 닫거나 새로 고치지 마세요. 이 브라우저에는 순서를 저장할 수 없습니다.',
    turn: '내 차례입니다',
    over: '대기가 종료되었습니다.',
    toEnter: (time) => `차례가 되면 ${time} 안에 입장해야 합니다.`,
    keptAway: (time) => `그 전부터 자리를 비운 경우에는 차례가 ${time} 동안 유지됩니다.`,
    limit: (time) => `${time}까지 입장하지 않으면 순서가 사라집니다.`,
    duration: (seconds) => (seconds < 120 ? `${seconds}초` : `${Math.floor(seconds / 60)}분`),
    WAIT_LIMIT: '입장하기 전에 최대 대기 시간이 지났습니다.',
    AWAY: '차례가 왔을 때 자리를 비우셨고, 정해진 시간 안에 돌아오지 않으셨습니다.',
    TURN_MISSED: '제때 입장하지 않아 차례가 지났습니다.',
    VISIT_OVER: '이용 시간이 지났습니다.',
    REMOVED: '운영자가 같은 네트워크 주소의 접속을 모두 대기열에서 제외했습니다.',
    shut: '지금은 줄을 설 수 없습니다.',
    away: '연결이 끊겼습니다. 다시 시도하고 있습니다…',
    busy: '지금 접속한 사람이 많습니다. 다시 시도하고 있습니다…',
    blocked: '잠시 이용이 제한되었습니다.',
    person: '사람이 맞나요?',
    on: '계속하기',
  },
};
const look = `
  :host { display: block; font: inherit; text-align: center; word-break: keep-all; }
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
    queueMicrotask(() => this.isConnected && this.running && (this.startedFor === this.identity() ? this.show(this.view) : this.start()));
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
    const token = this.getAttribute('token') ?? (this.isSameUser() ? kept.get(this.key) : null);
    if (!token) return this.offer();
    this.show(() => []);
    this.wait(token);
  }

  get t() {
    return texts[(this.lang || document.documentElement.lang || navigator.language).slice(0, 2)] ?? texts.en;
  }

  /** `view` takes the texts of a language, and returns elements and pairs of a text and its class. Empty texts are left out. */
  show(view) {
    this.view = view;
    this.shadowRoot.replaceChildren(
      ...this.styles,
      ...view(this.t).flatMap((line) => {
        if (line instanceof Node) return line;
        if (!line[0]) return [];
        const p = document.createElement('p');
        [p.textContent, p.className] = line;
        p.setAttribute('role', 'status');
        return p;
      }),
    );
  }

  /** `text` and `label` are names in `texts`. */
  offer(text, label = 'join', onclick = () => this.join()) {
    this.show((t) => [[t[text], ''], Object.assign(document.createElement('button'), { textContent: t[label], onclick })]);
  }

  showTrouble(code) {
    this.show((t) => [[{ CLIENT_BLOCKED: t.blocked, OFFLINE: t.away, NODE_NOT_READY: t.away }[code] ?? t.busy, 'small']]);
  }

  async showCaptcha(challenge, signal) {
    for (;;) {
      const answer = await ask(challenge, this.t.person, signal).catch(() => '');
      if (answer || signal.aborted) return answer;
      await new Promise((done) => this.offer('person', 'on', done)); // the widget has failed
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
    if (!entry) return this.offer('shut');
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
      this.show((t) => [[t.turn, 'place']]);
      this.dispatchEvent(new CustomEvent('turn', { bubbles: true, detail: { admissionToken, expiresAt } }));
    } catch (error) {
      if (!signal.aborted) this.end(error.problem?.entry);
    }
  }

  showEntry(entry) {
    const { state, phase, position, inDraw, slowed, message, estimatedWaitSeconds: wait, claimWindowSeconds: toEnter, keptAwaySeconds: keptAway } = entry;
    const waitLimit = Date.parse(this.hasAttribute('token') ? '' : kept.get(`${this.key}.limit`));
    const halt = { SCHEDULED: 'early', PREQUEUE: 'early', PAUSED: 'paused' }[phase];
    if (!isWaiting(entry) && halt !== 'early') return; // a turn waits while the sale is postponed
    const hasPosition = isWaiting(entry) && !(inDraw ?? phase === 'PREQUEUE'); // places may still be drawn
    this.show((t) => [
      [hasPosition ? t.place(position) : t.joined, 'place'],
      [t[halt] ?? (state === 'STANDBY' || phase === 'SOLD_OUT' ? t.standby : wait.unknown ? t.unknown : t.wait(shownMinutes(wait))), ''],
      [slowed && t.slowed, 'small'],
      [message, 'message'],
      [toEnter && t.toEnter(t.duration(toEnter)) + (keptAway > toEnter ? ` ${t.keptAway(t.duration(keptAway))}` : ''), 'small'],
      [showsWaitLimit(entry, { now: Date.now(), waitLimit }) && t.limit(new Date(waitLimit).toLocaleString(t === texts.ko ? 'ko' : 'en', { dateStyle: 'medium', timeStyle: 'short' })), 'small'],
      [this.hasAttribute('token') || kept.isStored(this.key) ? t.stay : t.stayHere, 'small'],
    ]);
  }

  end(entry) {
    const why = entry?.endReason in texts.en ? entry.endReason : 'over';
    kept.set(this.key, '');
    if (entry?.phase === 'CLOSED') return this.show((t) => [[t.closed, '']]);
    if (this.hasAttribute('token')) return this.show((t) => [[t[why], '']]); // the site's server joins for people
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
