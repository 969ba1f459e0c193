// A small server that lets in whoever shows an admission token of Sluice. It checks tokens by itself, with the public keys that
// any node gives out: Sluice is asked for those alone. Node.js 26 or later, and nothing else.
//
//     node server.mjs http://127.0.0.1:8080 shop 3000
import { createPublicKey, verify } from 'node:crypto';
import { createServer } from 'node:http';

const [sluice, event, port] = process.argv.slice(2);
const leeway = 30; // seconds between clocks
let keys = new Map();
let askedAt = 0;

async function readKeys() {
  askedAt = Date.now();
  const answer = await fetch(`${sluice}/.well-known/jwks.json`, { signal: AbortSignal.timeout(3_000) });
  const known = await answer.json();
  keys = new Map(known.keys.map((jwk) => [jwk.kid, createPublicKey({ key: jwk, format: 'jwk' })]));
}

// Drops retired keys. While no node answers, the known ones stay.
setInterval(() => readKeys().catch(() => {}), 60_000);

/// An unknown key may be a new one, which is worth a question every ten seconds.
async function keyNamed(kid) {
  if (!keys.has(kid) && Date.now() - askedAt > 10_000) await readKeys();
  return keys.get(kid);
}

/// What a token says of its owner: `sub` is the user, `tkt` the ticket. Null: it opens nothing here.
async function admission(token) {
  const [head, body, signature] = token.split('.');
  const read = (part) => JSON.parse(Buffer.from(part, 'base64url').toString());
  try {
    const { alg, typ, kid } = read(head);
    const key = alg === 'EdDSA' && typ === 'admission+jwt' ? await keyNamed(kid) : null;
    if (!key || !verify(null, Buffer.from(`${head}.${body}`), key, Buffer.from(signature, 'base64url'))) return null;
    const claims = read(body);
    const now = Date.now() / 1000;
    return claims.aud === event && claims.nbf < now + leeway && now < claims.exp + leeway ? claims : null;
  } catch {
    return null;
  }
}

createServer(async (request, answer) => {
  const visitor = await admission((request.headers.authorization ?? '').replace(/^Bearer /i, ''));
  answer.writeHead(visitor ? 200 : 401, { 'Content-Type': 'text/plain; charset=utf-8' });
  answer.end(visitor ? `Welcome, ${visitor.sub}\n` : 'Claim your turn first\n');
}).listen(Number(port), '127.0.0.1');
