// The line inside a page of another site:
//
//     <script src="https://tickets.example/embed.js" async></script>
//     <sluice-line event="concert"></sluice-line>
//
// When the turn comes, the element fires "turn" with {admissionToken, expiresAt} as its detail, with which the page calls the API.
// Attributes: `event`; `lang` (en, ko); `user-token`, where the event's identity is "signed"; `token`, a queue token from the site's
// own server, where it is "keyed". The event's file has to name the site among its `origins`.
(() => {
  const home = new URL('.', document.currentScript.src);
  const texts = {
    en: {
      join: 'Join the line',
      place: (n) => `You are number ${n} in line`,
      wait: (minutes) => (minutes > 1 ? `about ${minutes} minutes` : 'about a minute'),
      joined: 'You are in line',
      closed: 'The sale has ended.',
      early: 'People are let in when the sale opens.',
      paused: 'The sale is paused. You keep your place.',
      standby: 'You are on stand-by: the places may be gone when your turn comes.',
      stay: 'Keep this page open. Your place is kept if you reload it.',
      turn: 'It is your turn',
      over: 'Your place in this line has ended.',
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
      wait: (minutes) => `약 ${Math.max(minutes, 1)}분`,
      joined: '대기 중입니다',
      closed: '판매가 끝났습니다.',
      early: '판매가 시작되면 차례대로 입장합니다.',
      paused: '판매가 잠시 멈췄습니다. 내 순서는 유지됩니다.',
      standby: '예비 순번입니다. 차례가 왔을 때 좌석이 없을 수 있습니다.',
      stay: '이 페이지를 열어 두세요. 새로 고쳐도 순서는 유지됩니다.',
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

  /// What survives a reload; where storage is refused, until the page is closed.
  const memory = new Map();
  const kept = {
    get(name) {
      try {
        return localStorage.getItem(name) ?? memory.get(name);
      } catch {
        return memory.get(name);
      }
    },
    set(name, value) {
      memory.set(name, value);
      try {
        localStorage.setItem(name, value);
      } catch {
        // Memory has it.
      }
    },
  };

  /// Also where the page comes without TLS, and has no randomUUID.
  const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('');

  const hasEnded = (state) => ['COMPLETED', 'LEFT', 'EXPIRED'].includes(state);

  class SluiceLine extends HTMLElement {
    connectedCallback() {
      this.left = new AbortController();
      const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(look);
      root.adoptedStyleSheets = [sheet];
      this.t = texts[(this.lang || document.documentElement.lang || navigator.language).slice(0, 2)] ?? texts.en;
      this.key = `sluice-line.${home.host}.${this.getAttribute('event')}`;
      // Browsers keep a page that was left for their Back button, with its stream open: that would count as a sign of life.
      const { signal } = this.left;
      window.addEventListener('pagehide', () => this.source?.close(), { signal });
      window.addEventListener('pageshow', (e) => e.persisted && this.followed && !this.over && this.follow(this.followed), { signal });
      const token = this.getAttribute('token') ?? (this.isSameUser() ? kept.get(this.key) : null);
      if (token) this.follow(token);
      else this.offer();
    }

    disconnectedCallback() {
      this.left.abort();
      this.source?.close();
    }

    show(...lines) {
      this.shadowRoot.replaceChildren(
        ...lines.map((line) => {
          if (line instanceof Node) return line;
          const p = document.createElement('p');
          [p.textContent, p.className] = line;
          p.setAttribute('role', 'status');
          return p;
        }),
      );
    }

    async call(method, path, token, more = {}) {
      const headers = { Accept: 'application/json', ...more };
      if (token) headers.Authorization = `Bearer ${token}`;
      const address = new URL(`api/v1/events/${encodeURIComponent(this.getAttribute('event'))}/queue${path}`, home);
      const answer = await fetch(address, { method, headers, signal: this.left.signal, credentials: 'omit' });
      return { status: answer.status, body: await answer.json().catch(() => ({})) };
    }

    /// Answers a challenge of the node.
    async solve(challenge) {
      const load = (name) => import(new URL(`pages/${name}.js`, home).href);
      if (challenge.kind === 'work') return (await load('work')).solve(challenge, this.left.signal);
      const { ask } = await load('widget');
      while (!this.left.signal.aborted) {
        const answer = await ask(challenge, this.t.person, this.left.signal).catch(() => null);
        if (answer) return answer;
        await new Promise((done) => this.offer(this.t.person, this.t.on, done)); // the box was closed
      }
      throw this.left.signal.reason;
    }

    /// Tries again while there is no answer.
    async surely(method, path, token, more = {}) {
      let proof = {};
      for (;;) {
        let note = this.t.away;
        let wait = 2_000 + Math.random() * 2_000;
        try {
          const { status, body } = await this.call(method, path, token, { ...more, ...proof });
          if (body.challenge) {
            proof = { 'X-Challenge': await this.solve(body.challenge) };
            continue;
          }
          if (![429, 502, 503, 504].includes(status) && body.code !== 'CLIENT_BLOCKED') return { status, body };
          if (body.code === 'CLIENT_BLOCKED') note = this.t.blocked;
          else if (body.code && body.code !== 'NODE_NOT_READY') note = this.t.busy;
          wait = Math.max(wait, Math.min(body.retryAfterMs ?? 0, 60_000));
        } catch {
          if (this.left.signal.aborted) return { status: 0, body: {} };
        }
        this.show([note, 'small']);
        await new Promise((done) => setTimeout(done, wait));
      }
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
      const { status, body } = await this.surely('POST', '', null, { 'Idempotency-Key': key, ...(user ? { 'X-User-Token': user } : {}) });
      if (status === 0) return;
      if (!body.token) return this.offer(this.t.shut);
      kept.set(this.key, body.token);
      this.follow(body.token);
    }

    async follow(token) {
      this.followed = token;
      const { status, body } = await this.surely('GET', '', token);
      if (status === 0) return;
      if (status !== 200 || hasEnded(body.state)) return this.end(body.phase);
      this.tell(token, body);
      if (this.over) return;
      const address = new URL(`api/v1/events/${encodeURIComponent(this.getAttribute('event'))}/queue/stream`, home);
      address.searchParams.set('token', token);
      this.source?.close(); // a retry and a return to the page may meet
      this.source = new EventSource(address);
      // Where streams do not come through, it looks again and again.
      this.source.onerror = () => {
        if (this.source.readyState === EventSource.CLOSED && !this.left.signal.aborted) setTimeout(() => this.follow(token), 4_000);
      };
      for (const name of ['position', 'admitted', 'expired'])
        this.source.addEventListener(name, (e) => this.tell(token, JSON.parse(e.data)));
    }

    tell(token, { state, phase, position, estimatedWaitSeconds }) {
      if (['ADMITTED', 'ACTIVE'].includes(state)) return this.enter(token);
      if (hasEnded(state)) return this.end(phase);
      const minutes = Math.ceil((estimatedWaitSeconds?.max ?? 0) / 60);
      const halt = { SCHEDULED: this.t.early, PREQUEUE: this.t.early, PAUSED: this.t.paused }[phase];
      const outlook = halt ?? (state === 'STANDBY' || phase === 'SOLD_OUT' ? this.t.standby : this.t.wait(minutes));
      const place = phase === 'PREQUEUE' ? this.t.joined : this.t.place(position); // places may still be drawn
      this.show([place, 'place'], [outlook, ''], [this.t.stay, 'small']);
    }

    end(phase) {
      this.followed = null;
      this.over = true;
      this.source?.close();
      kept.set(this.key, '');
      if (phase === 'CLOSED') return this.show([this.t.closed, '']);
      if (this.hasAttribute('token')) return this.show([this.t.over, '']); // the site's server joins for people
      this.over = false;
      this.offer(this.t.over);
    }

    async enter(token) {
      if (this.over) return;
      this.over = true;
      this.source?.close();
      const { status, body } = await this.surely('POST', '/admission', token);
      if (status === 0) return;
      if (status !== 200) return this.end();
      this.show([this.t.turn, 'place']);
      this.dispatchEvent(new CustomEvent('turn', { bubbles: true, detail: { admissionToken: body.admissionToken, expiresAt: body.expiresAt } }));
    }
  }

  customElements.define('sluice-line', SluiceLine);
})();
