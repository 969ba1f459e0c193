// The line inside a page of another site:
//
//     <script src="https://tickets.example/embed.js" async></script>
//     <sluice-line event="concert"></sluice-line>
//
// When the turn comes, the element fires "turn" with {admissionToken, expiresAt} as its detail, with which the page calls the API.
// Attributes: `event`; `lang` (en, ko); `user-token`, where the event's identity is "signed"; `token`, a queue token from the site's
// own server, where it is "keyed". The event's file has to name the site among its `origins`. `gate`: the URL of a gate's /line/,
// which the turn then opens as well; by default the folder of this script, if that is a /line/.
import { follow } from '../connection/follower.js';
import { browser, whileShown } from '../connection/platform.js';
import { pause, Problem, request } from '../connection/request.js';
import { shownMinutes, ticketSubject } from '../connection/ticket.js';
import { ask } from './client/widget.js';
import { solve } from './client/work.js';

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
    stay: 'Keep this page open. Your position is kept if you reload it.',
    stayHere: 'Keep this page open and do not reload it: this browser cannot store your position.',
    turn: 'It is your turn',
    over: 'Your position in this line has ended.',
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
    stay: '이 페이지를 열어 두세요. 새로 고쳐도 순서는 유지됩니다.',
    stayHere: '이 페이지를 닫거나 새로 고치지 마세요. 이 브라우저에는 순서를 저장할 수 없습니다.',
    turn: '내 차례입니다',
    over: '대기가 종료되었습니다.',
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

/// Also where the page comes without TLS, and has no randomUUID.
const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('');

const hasEnded = (state) => ['COMPLETED', 'LEFT', 'EXPIRED'].includes(state);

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
  connectedCallback() {
    this.left = new AbortController();
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
    this.styles = styleShadow(root);
    this.t = texts[(this.lang || document.documentElement.lang || navigator.language).slice(0, 2)] ?? texts.en;
    this.key = `sluice-line.${home.host}.${this.getAttribute('event')}`;
    const token = this.getAttribute('token') ?? (this.isSameUser() ? kept.get(this.key) : null);
    if (token) this.follow(token);
    else this.offer();
  }

  disconnectedCallback() {
    this.left.abort();
    this.following?.abort();
  }

  show(...lines) {
    this.shadowRoot.replaceChildren(
      ...this.styles,
      ...lines.map((line) => {
        if (line instanceof Node) return line;
        const p = document.createElement('p');
        [p.textContent, p.className] = line;
        p.setAttribute('role', 'status');
        return p;
      }),
    );
  }

  queueUrl(base = home) {
    return new URL(`api/v1/events/${encodeURIComponent(this.getAttribute('event'))}/queue`, base).href;
  }

  /// Answers a challenge of the node.
  async solve(challenge) {
    const { signal } = this.left;
    if (challenge.kind === 'work') return solve(challenge, signal);
    while (!signal.aborted) {
      const answer = await ask(challenge, this.t.person, signal).catch(() => null);
      if (answer) return answer;
      await new Promise((done) => this.offer(this.t.person, this.t.on, done)); // the widget has failed
    }
    return '';
  }

  showTrouble(problem) {
    if (!problem || problem.challenge) return;
    const isAway = ['OFFLINE', 'NODE_NOT_READY'].includes(problem.code);
    this.show([problem.code === 'CLIENT_BLOCKED' ? this.t.blocked : isAway ? this.t.away : this.t.busy, 'small']);
  }

  /// Posts until Sluice has decided. Status 0: the element was removed meanwhile.
  async surely(url, options) {
    const { signal } = this.left;
    const how = { ...options, signal, solve: (challenge) => this.solve(challenge), onTrouble: (problem) => this.showTrouble(problem) };
    while (!signal.aborted) {
      try {
        return await request(browser, 'POST', url, how);
      } catch (problem) {
        if (!(problem instanceof Problem)) break;
        if (problem.final) return { status: problem.status, body: { code: problem.code } };
        this.showTrouble(problem);
        await pause(browser, Math.min(problem.retryAfterMs ?? 4_000, 60_000), signal);
      }
    }
    return { status: 0, body: {} };
  }

  offer(text, label = this.t.join, call = () => this.join()) {
    const button = document.createElement('button');
    button.textContent = label;
    button.addEventListener('click', call);
    this.show(...(text ? [[text, '']] : []), button);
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
    const user = this.getAttribute('user-token');
    // The same key gives the same place, should the answer be lost.
    const key = (this.isSameUser() && kept.get(`${this.key}.key`)) || newKey();
    if (!this.isSameUser()) {
      kept.set(this.key, '');
      kept.set(`${this.key}.user`, subjectOf(user));
    }
    kept.set(`${this.key}.key`, key);
    const { status, body } = await this.surely(this.queueUrl(), { key, headers: { 'X-User-Token': user }, expect: 'token' });
    if (status === 0) return;
    if (!body.token) return this.offer(this.t.shut);
    kept.set(this.key, body.token);
    this.follow(body.token);
  }

  follow(token) {
    this.following?.abort();
    this.following = new AbortController();
    const get = (url, options) => request(browser, 'GET', url, options);
    const subject = {
      ...ticketSubject(this.queueUrl(), token, get, { onTicket: (ticket) => this.tell(token, ticket) }),
      onConnection: (isConnected) => isConnected || this.show([this.t.away, 'small']),
      onEnd: () => this.end(),
    };
    whileShown(this.following.signal, () => follow(browser, subject));
  }

  tell(token, { state, phase, position, inDraw, estimatedWaitSeconds: wait }) {
    if (['ADMITTED', 'ACTIVE'].includes(state)) return this.enter(token);
    if (hasEnded(state)) return this.end(phase);
    const minutes = shownMinutes(wait);
    const halt = { SCHEDULED: this.t.early, PREQUEUE: this.t.early, PAUSED: this.t.paused }[phase];
    const outlook = halt ?? (state === 'STANDBY' || phase === 'SOLD_OUT' ? this.t.standby : wait.unknown ? this.t.unknown : this.t.wait(minutes));
    const place = (inDraw ?? phase === 'PREQUEUE') ? this.t.joined : this.t.place(position); // places may still be drawn
    this.show([place, 'place'], [outlook, ''], [this.hasAttribute('token') || kept.isStored(this.key) ? this.t.stay : this.t.stayHere, 'small']);
  }

  end(phase) {
    this.following?.abort();
    kept.set(this.key, '');
    if (phase === 'CLOSED') return this.show([this.t.closed, '']);
    if (this.hasAttribute('token')) return this.show([this.t.over, '']); // the site's server joins for people
    this.offer(this.t.over);
  }

  async enter(token) {
    this.following.abort();
    const { signal } = this.left;
    const claim = { token, expect: 'state', hedge: true };
    const { status, body } = await this.surely(`${this.queueUrl()}/admission`, claim);
    if (status === 0) return;
    if (status === 202 || body.code === 'EVENT_NOT_OPEN') {
      // The turn has been put off, as when the sale is postponed.
      this.show([this.t.joined, 'place'], [this.t.early, '']);
      await pause(browser, 4_000, signal);
      return signal.aborted || this.follow(token);
    }
    if (status !== 200) return this.end();
    await this.openGate(claim);
    if (signal.aborted) return;
    this.show([this.t.turn, 'place']);
    this.dispatchEvent(new CustomEvent('turn', { bubbles: true, detail: { admissionToken: body.admissionToken, expiresAt: body.expiresAt } }));
  }

  /// Claimed again through a gate, the turn gives the cookie that opens the site. The turn counts even if that fails.
  async openGate(claim) {
    const gate = this.getAttribute('gate') ?? (home.pathname.endsWith('/line/') ? home.href : null);
    if (!gate) return;
    const how = { ...claim, credentials: 'include', tries: 2, signal: this.left.signal, solve: (challenge) => this.solve(challenge) };
    try {
      await request(browser, 'POST', `${this.queueUrl(new URL(gate.replace(/\/?$/, '/'), location.origin + location.pathname))}/admission`, how);
    } catch {
      // The gate then sends the visitor to its own waiting page.
    }
  }
}

customElements.define('sluice-line', SluiceLine);
