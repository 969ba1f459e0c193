// Amounts of money as operators type them. The rules for digits are those of amount_from in src/domain/model/money.hpp.

/**
 * '1,234.50', '1.234,50' or '1 234,5' with 2 decimals → 123450; '17,000' with none → 17000.
 * @param {string} text
 * @param {number} decimals of the currency
 * @returns {number} minor units; NaN if the text is no amount, or could mean two, as '1.234' can with 2 decimals
 */
export function parseAmount(text, decimals) {
  const typed = text.normalize('NFKC').trim().replace(/[\s'’]/g, ' ');
  const [, before, mark, after] = /^(.*)([.,])(\d+)$/.exec(typed) ?? [];
  const hasFraction = Boolean(mark) && !before.includes(mark) && (after.length <= decimals || /^00?$/.test(after));
  const whole = hasFraction ? before : typed;
  const isGrouped = /^[1-9]\d{0,2}([., ])\d{3}(\1\d{3})*$/.test(whole);
  const isAmbiguous = decimals > 0 && !hasFraction && /^\d+[.,]\d+$/.test(typed);
  const digits = isGrouped ? whole.replace(/\D/g, '') : whole;
  if (isAmbiguous || !/^\d{1,12}$/.test(digits)) return NaN;
  return Number(digits + (hasFraction ? after : '').padEnd(decimals, '0').slice(0, decimals));
}
