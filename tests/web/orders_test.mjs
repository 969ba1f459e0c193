import assert from 'node:assert/strict';
import test from 'node:test';

import { Orders } from '../../src/api/web/connection/orders.js';

test('an order with a goodwill refund is resent at the price that was paid', async () => {
  const orders = new Orders({ authorization: () => ({}), call: async (_method, _path, { body }) => body }, 'drop');
  const sent = await orders.resend({ state: 'CONFIRMED', area: 'shirt', quantity: 2, unitPrice: 2000, amount: 4000, refunds: [{ amount: 500 }] });
  assert.deepEqual([sent.prices, sent.amount, sent.extraAmount], [[2000], 3500, undefined]);
});
