// Cashing up: the ledger of all events for a day or a period, with totals by payment and clerk, and by tax rate.
import { actionButton, actions, api, count, download, el, field, form, inform, language, money, table } from '../frame/index.js';
import { cellText, reportTable } from './tables.js';
import { t } from '../frame/words.js';

const target = '/reports/ledger';
const rowsShown = 100;

/** @returns {string} such as 2030-06-21 */
const today = (/** @type {string} */ timeZone) => new Date().toLocaleDateString('sv', { timeZone });

/**
 * Each page has only its own totals, so this adds them up. It keeps the latest rows.
 * @param {Record<string, string | number>} query
 * @param {AbortSignal} signal
 */
async function readPeriod(query, signal) {
  const sums = new Map();
  /** @type {any[]} */
  let rows = [];
  /** @type {any} */
  let page;
  do {
    page = await api('GET', target, { query: { ...query, after: page?.next }, timeout: 120_000, signal });
    rows = [...rows, ...page.rows].slice(-rowsShown);
    for (const total of page.totals ?? []) {
      const key = JSON.stringify([total.payment, total.by, total.currency]);
      const added = Object.entries(sums.get(key) ?? {}).filter(([, value]) => typeof value === 'number').map(([name, value]) => [name, value + (total[name] ?? 0)]);
      sums.set(key, { amount: 0, ...total, ...Object.fromEntries(added) });
    }
  } while (page.next);
  return { columns: /** @type {import('./tables.js').Column[]} */ (page.columns), rows, totals: [...sums.keys()].sort().map((key) => sums.get(key)) };
}

/** @type {(columns: import('./tables.js').Column[], totals: any[]) => HTMLElement | false} what open disputes have withdrawn changes no tax */
function taxTable(columns, totals) {
  const rates = columns.flatMap(({ key }) => (key.startsWith('amountAt') ? key.slice('amountAt'.length) : []));
  const rows = [...new Set(totals.map(({ currency }) => currency))].flatMap((currency) => {
    const sum = (/** @type {string} */ key) => totals.reduce((all, total) => all + (total.currency === currency && total.payment !== 'disputed' ? (total[key] ?? 0) : 0), 0);
    return ['0', ...rates].map((rate) => ({ currency, rate, amount: sum(rate === '0' ? 'untaxed' : `amountAt${rate}`), tax: sum(`taxAt${rate}`) })).filter(({ amount }) => amount);
  });
  /** @type {(key: string, minor: (row: any) => number) => {title: string, numeric: boolean, cell: (row: any) => string}} */
  const figure = (key, minor) => ({ title: columns.find((column) => column.key === key).title, numeric: true, cell: (row) => money(minor(row), row.currency) });
  const shown = [{ title: t('Tax rate'), cell: (/** @type {any} */ { rate }) => `${rate} %` }, figure('amount', (row) => row.amount), figure('net', (row) => row.amount - row.tax), figure('tax', (row) => row.tax)];
  return rates.length > 0 && table(t('Tax rate'), shown, rows);
}

/**
 * @param {string} timeZone
 * @param {string} separator of the CSV file
 * @param {AbortSignal} signal
 */
export async function cashUp(timeZone, separator, signal) {
  const content = el('div', { class: 'stack' });
  async function show(/** @type {Record<string, string>} */ { from, until }) {
    content.replaceChildren();
    /** @type {Record<string, string | number>} */
    const query = { from, until, lang: language, limit: 10_000, disputes: 'all' };
    const { columns, rows, totals } = await readPeriod(query, signal);
    if (!rows.length) return content.append(el('p', { text: t('No money was taken or paid out in this period.') }));
    const summed = ['payment', 'by', 'amount']
      .map((key) => columns.find((column) => column.key === key))
      .map((column) => ({ title: column.title, numeric: column.type === 'money', cell: (/** @type {any} */ row) => cellText(row, column, timeZone) || '–' }));
    const lines = reportTable(t('Ledger'), { report: 'ledger', columns, rows, timeZone }, { omitted: ['net', 'tax'] });
    lines.querySelector('table')?.classList.add('stacked');
    content.append(
      table(t('Total'), summed, totals),
      taxTable(columns, totals) || '',
      actions(actionButton(t('Download CSV'), () => download(target, `ledger-${from === until ? from : `${from}-${until}`}.csv`, { query: { ...query, format: 'csv', separator }, signal }))),
      el('p', { class: 'muted small', text: `${t('Latest rows: {count}.', { count: count(rows.length) })} ${t('Times are in {timeZone}.', { timeZone })}` }),
      lines,
    );
  }
  const day = today(timeZone);
  await show({ from: day, until: day });
  const days = [field(t('First day'), { name: 'from', type: 'date', required: true, value: day }), field(t('Last day'), { name: 'until', type: 'date', required: true, value: day })];
  await inform(t('Takings of all events'), form(days, t('Show'), show), content);
}
