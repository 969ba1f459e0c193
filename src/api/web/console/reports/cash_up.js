// Cashing up: one day's ledger of all events, with totals by payment and clerk.
import { actionButton, actions, api, count, download, el, field, form, inform, language, table } from '../frame/index.js';
import { cellText, reportTable } from './tables.js';
import { t } from './words.js';

const target = '/reports/ledger';
const rowsShown = 100;

/** @returns {string} such as 2030-06-21 */
const today = (/** @type {string} */ timeZone) => new Date().toLocaleDateString('sv', { timeZone });

/**
 * Each page has only its own totals, so this adds them up. It keeps the latest rows.
 * @param {Record<string, string | number>} query
 * @param {AbortSignal} signal
 */
async function readDay(query, signal) {
  const sums = new Map();
  /** @type {any[]} */
  let rows = [];
  /** @type {any} */
  let page;
  do {
    page = await api('GET', target, { query: { ...query, after: page?.next }, timeout: 120_000, signal });
    rows = [...rows, ...page.rows].slice(-rowsShown);
    for (const { payment, by, currency, amount = 0 } of page.totals ?? []) {
      const key = JSON.stringify([payment, by, currency]);
      sums.set(key, { payment, by, currency, amount: amount + (sums.get(key)?.amount ?? 0) });
    }
  } while (page.next);
  return { columns: /** @type {import('./tables.js').Column[]} */ (page.columns), rows, totals: [...sums.keys()].sort().map((key) => sums.get(key)) };
}

/**
 * @param {string} timeZone
 * @param {string} separator of the CSV file
 * @param {AbortSignal} signal
 */
export async function cashUp(timeZone, separator, signal) {
  const content = el('div', { class: 'stack' });
  async function show(/** @type {Record<string, string>} */ { day }) {
    content.replaceChildren();
    const query = { from: day, until: day, lang: language, limit: 10_000 };
    const { columns, rows, totals } = await readDay(query, signal);
    if (!rows.length) return content.append(el('p', { text: t`No money was taken or paid out on this day.` }));
    const summed = ['payment', 'by', 'amount']
      .map((key) => columns.find((column) => column.key === key))
      .map((column) => ({ title: column.title, numeric: column.type === 'money', cell: (/** @type {any} */ row) => cellText(row, column, timeZone) || '–' }));
    const lines = reportTable(t`Ledger`, { report: 'ledger', columns, rows, timeZone }, { omitted: ['net', 'tax'] });
    lines.querySelector('table')?.classList.add('stacked');
    content.append(
      table(t`Total`, summed, totals),
      actions(actionButton(t`Download CSV`, () => download(target, `ledger-${day}.csv`, { query: { ...query, format: 'csv', separator }, signal }))),
      el('p', { class: 'muted small', text: `${t`Latest rows: ${count(rows.length)}.`} ${t`Times are in ${timeZone}.`}` }),
      lines,
    );
  }
  const day = today(timeZone);
  await show({ day });
  await inform(t`Takings of all events`, form([field(t`Date`, { name: 'day', type: 'date', required: true, value: day })], t`Show`, show), content);
}
