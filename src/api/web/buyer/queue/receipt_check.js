// Checks a receipt against what the node has signed, in this browser: the way from the ticket up to the signed root.
import { call } from '../client/api.js';

const text = new TextEncoder();

function bytesOf(base64url) {
  const binary = atob(base64url.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (c) => c.charCodeAt(0));
}

const hex = (bytes) => Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('');
const unhex = (digits) => Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16));

async function sha(...parts) {
  const all = new Uint8Array(await new Blob(parts).arrayBuffer());
  return new Uint8Array(await crypto.subtle.digest('SHA-256', all));
}

/// What stands for the ticket in public: only whoever has the receipt can make it.
async function markOf(event, [ticket, nonce, user]) {
  const algorithm = { name: 'HMAC', hash: 'SHA-256' };
  const key = await crypto.subtle.importKey('raw', text.encode(nonce), algorithm, false, ['sign']);
  const name = new TextDecoder().decode(bytesOf(user));
  return new Uint8Array(await crypto.subtle.sign('HMAC', key, text.encode(`${event}/${ticket}/${name}`)));
}

/// As RFC 6962 has it.
async function rootFrom(mark, { entry, entries, path }) {
  const sides = [];
  for (let first = 0, count = entries; count > 1; ) {
    const left = 2 ** Math.floor(Math.log2(count - 1));
    const isLeft = entry < first + left;
    sides.push(isLeft);
    if (!isLeft) first += left;
    count = isLeft ? left : count - left;
  }
  let digest = await sha(Uint8Array.of(0), mark);
  for (const beside of path.map(unhex)) digest = await sha(Uint8Array.of(1), ...(sides.pop() ? [digest, beside] : [beside, digest]));
  return hex(digest);
}

/// Null: this browser has no Ed25519, as Safari before 17 and Chromium before 137.
async function isSigned(statement, signal) {
  const [head, body, signature] = statement.split('.');
  const { kid } = JSON.parse(new TextDecoder().decode(bytesOf(head)));
  const { keys, retiredKeys = [] } = (await call('GET', '.well-known/jwks.json', { signal, expect: 'keys' })).body;
  const jwk = [...keys, ...retiredKeys].find((k) => k.kid === kid);
  if (!jwk) return false;
  let key;
  try {
    key = await crypto.subtle.importKey('jwk', { kty: jwk.kty, crv: jwk.crv, x: jwk.x }, { name: 'Ed25519' }, false, ['verify']);
  } catch {
    return null;
  }
  try {
    return await crypto.subtle.verify({ name: 'Ed25519' }, key, bytesOf(signature), text.encode(`${head}.${body}`));
  } catch {
    return false; // not a signature at all
  }
}

/// "17.NONCE.USER"
export const isReceipt = (receipt) => /^\d+\.[\w-]+\.[\w-]+$/.test(receipt);

/// {isListed, isSigned, entry, tickets}: whether the receipt is in the last statement, whether that is signed (null: not checked),
/// as which entry, and how many it covers.
export async function checkReceipt(event, receipt, signal) {
  const parts = receipt.split('.');
  const { body } = await call('GET', `api/v1/events/${encodeURIComponent(event)}/order/proof?ticket=${parts[0]}`, { signal, expect: 'statement' });
  const said = JSON.parse(new TextDecoder().decode(bytesOf(body.statement.split('.')[1])));
  const root = await rootFrom(await markOf(event, parts), body);
  const isListed = root === said.root && said.event === event;
  return { isListed, isSigned: await isSigned(body.statement, signal), entry: body.entry + 1, tickets: said.tickets };
}

export const canCheck = () => Boolean(globalThis.crypto?.subtle);
