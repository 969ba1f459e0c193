// Amounts that an operator types into the console.
import assert from 'node:assert/strict';
import test from 'node:test';
import { parseAmount } from '../../src/api/web/console/frame/amounts.js';

test('thousands may be grouped, and either mark may precede the decimals', () => {
  for (const text of ['17000', '17,000', '17.000', '17 000', ' １７，０００ ', '17000.00']) assert.equal(parseAmount(text, 0), 17_000, text);
  for (const text of ['1234.5', '1234,50', '1,234.50', '1.234,50', '1\u202f234,50', '1’234.50']) assert.equal(parseAmount(text, 2), 123_450, text);
  assert.equal(parseAmount('1,234,567', 2), 123_456_700);
  assert.equal(parseAmount('1.234', 3), 1_234);
  assert.equal(parseAmount('0', 2), 0);
});

test('what is no amount, or could mean two, is refused', () => {
  for (const text of ['', 'ten', '-5', '1e3', '1,234', '1.234', '12.3456', '1,23,4', '1,234,50', '1 2', '.5', '1'.repeat(13)]) assert.ok(Number.isNaN(parseAmount(text, 2)), text);
  for (const text of ['17,5', '1,7000', '0,500', '1,234.567']) assert.ok(Number.isNaN(parseAmount(text, 0)), text);
});
