// People who sign in, and their identity provider, for login_bench.py. The provider shows no page: a code names the user and the nonce.
//   node login_crowd.mjs NODE-PORT PROVIDER-PORT
// Each line of the standard input, "book PEOPLE" or "visit PEOPLE PER-SECOND", is answered with one line of JSON.
import { generateKeyPairSync, sign } from 'node:crypto';
import { Agent, createServer, request } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [port, providerPort] = process.argv.slice(2).map(Number);
const issuer = `http://127.0.0.1:${providerPort}`;
const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048, publicKeyEncoding: { format: 'jwk' } });
const encoded = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
const OPEN_MAX = 128; // people at a time: with more, a slow machine's provider would time out
const agent = new Agent({ keepAlive: true, maxSockets: 256 });

function idToken(code) {
  const [sub, nonce] = code.split(' ');
  const iat = Math.floor(Date.now() / 1000);
  const signed = `${encoded({ alg: 'RS256' })}.${encoded({ iss: issuer, aud: 'sluice', sub, nonce, iat, exp: iat + 300 })}`;
  return { token_type: 'Bearer', access_token: sub, id_token: `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}` };
}

const endpoints = {
  '/.well-known/openid-configuration': () => ({ issuer, authorization_endpoint: `${issuer}/auth`, token_endpoint: `${issuer}/token`, userinfo_endpoint: `${issuer}/me`, jwks_uri: `${issuer}/keys` }),
  '/keys': () => ({ keys: [publicKey] }),
  '/token': async (asked) => idToken(new URLSearchParams(await text(asked)).get('code')),
  '/me': ({ headers }) => ({ sub: headers.authorization.slice(7), name: 'A Student', email: 'student@example.edu', groups: ['students', 'year-2'] }),
};
createServer(async (asked, response) => response.end(JSON.stringify(await endpoints[asked.url](asked)))).listen(providerPort, '127.0.0.1');

function call(method, path, headers, body) {
  return new Promise((resolve, reject) => {
    const read = async (response) => {
      const content = await text(response);
      if (response.statusCode >= 400) return reject(new Error(`${path}: ${content}`));
      resolve({ ...(content && JSON.parse(content)), location: response.headers.location, cookie: response.headers['set-cookie']?.map((one) => one.split(';')[0]).join('; ') });
    };
    request({ host: '127.0.0.1', port, agent, method, path: `/api/v1${path}`, headers: { ...headers, ...(body && { 'Content-Type': 'application/json' }) } }, read)
      .on('error', reject)
      .end(body && JSON.stringify(body));
  });
}

async function signIn(user) {
  const started = await call('GET', '/logins/bench/start?to=/my');
  const asked = new URL(started.location).searchParams;
  const { cookie, location } = await call('GET', `/logins/bench/callback?state=${asked.get('state')}&code=${user}%20${asked.get('nonce')}`, { cookie: started.cookie });
  if (!location.includes('#/signed-in/')) throw new Error(location);
  return { cookie, 'X-CSRF-Token': (await call('GET', '/me', { cookie })).id };
}

async function book(user) {
  const { admissionToken } = await call('POST', '/events/term/queue', { ...(await signIn(user)), Prefer: 'wait=10' }, { claim: true });
  const items = ['a', 'b', 'c', 'd', 'e', 'f'].map((area) => ({ area, quantity: 1 }));
  await call('POST', '/events/term/reservations', { Authorization: `Bearer ${admissionToken}`, 'Idempotency-Key': `purchase-of-${user}`, Prefer: 'wait=10' }, { items, payment: { method: 'free' } });
}

async function visit(user) {
  const began = performance.now();
  const { events } = await call('POST', '/me/bookings', await signIn(user), {});
  if (events[0]?.reservations.length !== 1) throw new Error(`${user} has no booking`);
  return performance.now() - began;
}

for await (const line of createInterface({ input: process.stdin })) {
  const [what, people, perSecond] = line.split(' ');
  const began = performance.now();
  const visits = [];
  let next = 0;
  let finished = 0;
  if (what === 'book') await Promise.all(Array.from({ length: OPEN_MAX }, async () => { while (next < people) await book(`u${next++}`); }));
  for (; next < people; await sleep(10)) {
    const due = Math.min(people, ((performance.now() - began) * perSecond) / 1000, finished + OPEN_MAX);
    while (next < due) visits.push(visit(`u${next++}`).finally(() => finished++));
  }
  const ms = (await Promise.all(visits)).sort((a, b) => a - b);
  console.log(JSON.stringify({ seconds: (performance.now() - began) / 1000, medianMs: ms[ms.length >> 1], p99Ms: ms[Math.floor(ms.length * 0.99)] }));
}
process.exit(0);
