// Verifies webhooks as Standard Webhooks specifies, with the platform's Web Crypto.

const toleranceSeconds = 300;

/** @param {string} text */
const fromBase64 = (text) => Uint8Array.from(atob(text), (c) => c.charCodeAt(0));

/**
 * Rejects unless the request was signed with the secret within five minutes of now.
 * @param {string | Uint8Array | ArrayBuffer} body exactly as it was received
 * @param {{get(name: string): string | null} | Record<string, string | string[] | undefined>} headers
 * @param {string} secret whsec_…
 * @returns {Promise<{id: string, type: string, [field: string]: any}>} the record. It can arrive twice, with the same `id`
 */
export async function verifyWebhook(body, headers, secret) {
  if (!/^whsec_[A-Za-z0-9+/]{32,}=*\s*$/.test(secret)) throw new TypeError("A webhook's secret is whsec_ and at least 24 bytes in base64");
  if (typeof body !== 'string' && body?.byteLength === undefined) throw new TypeError('verifyWebhook needs the raw body, not parsed JSON');
  if (typeof headers !== 'object') throw new TypeError("verifyWebhook needs all of the request's headers");
  const [id, timestamp, signatures] = ['webhook-id', 'webhook-timestamp', 'webhook-signature'].map((name) =>
    String((typeof headers.get === 'function' ? headers.get(name) : Object.entries(headers).find(([one]) => one.toLowerCase() === name)?.[1]) ?? ''),
  );
  if (!(Math.abs(Date.now() / 1000 - Number(timestamp)) <= toleranceSeconds)) throw new Error("The webhook's timestamp is missing, or not within five minutes of now");

  const text = typeof body === 'string' ? body : new TextDecoder().decode(body);
  const signed = new TextEncoder().encode(`${id}.${timestamp}.${text}`);
  const key = await crypto.subtle.importKey('raw', fromBase64(String(secret).trim().slice('whsec_'.length)), { name: 'HMAC', hash: 'SHA-256' }, false, ['verify']);
  // There are two while a secret is being replaced.
  for (const [, signature] of signatures.matchAll(/\bv1,([A-Za-z0-9+/]{43}=)/g))
    if (await crypto.subtle.verify('HMAC', key, fromBase64(signature), signed)) return JSON.parse(text);
  throw new Error("The webhook's signature is wrong");
}
