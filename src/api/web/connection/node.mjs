// The package's entry point in Node.js, which has Web Crypto as a global only from version 19.
import { webcrypto } from 'node:crypto';

if (!globalThis.crypto) Object.assign(globalThis, { crypto: webcrypto });

export * from './client.js';
