import assert from 'node:assert/strict';
import test from 'node:test';

import { Orders } from '../../src/api/web/connection/orders.js';

test('an order with a goodwill refund is resent at the price that was paid', async () => {
  const orders = new Orders({ authorization: () => ({}), call: async (_method, _path, { body }) => body }, 'drop');
  const sent = await orders.resend({ state: 'CONFIRMED', area: 'shirt', quantity: 2, unitPrice: 2000, amount: 4000, refunds: [{ amount: 500 }] });
  assert.deepEqual([sent.prices, sent.amount, sent.extraAmount], [[2000], 3500, undefined]);
});

test('an order is resent with the items of the moves that the restore has lost', async () => {
  const call = async (_method, _path, { body }) => (body.items?.length > 1 ? Promise.reject({ code: 'ORDER_CONFLICT' }) : body);
  const refunds = [{ amount: 0, moved: 900, area: 'cap', quantity: 1 }, { amount: 2000, moved: 3000, area: 'shirt', quantity: 2 }];
  const sent = await new Orders({ authorization: () => ({}), call }, 'drop').resend({ state: 'CANCELLED', amount: 5900, refunds });
  assert.deepEqual([sent.items.map((item) => [item.area, item.quantity]), sent.prices, sent.amount], [[['shirt', 2]], [2500], 3900]);
});

test('a resent order keeps its fee if one of its seats was moved', async () => {
  const orders = new Orders({ authorization: () => ({}), call: async (_, __, { body }) => body }, 'show');
  const refunds = [{ amount: 0, moved: 3000, seats: [{ id: 'A-2', price: 3000 }] }];
  const sent = await orders.resend({ state: 'CONFIRMED', seats: [{ id: 'A-1', price: 3000 }], amount: 6200, refunds });
  assert.deepEqual([sent.prices, sent.extraAmount], [[3000, 3000], 200]);
});
