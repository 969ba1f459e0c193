// What applying a file would do: differences, warnings and refusals.
import { badge, count, el, facts, moment, money, note, table } from '../frame/index.js';
import { t } from '../frame/words.js';

/** @typedef {{pointer: string, detail: string, kind?: string, area?: string, people?: number}} Warning */

export const wouldChange = (/** @type {any} */ plan) => !plan.exists || plan.changes.length > 0 || plan.leftOut > 0 || Boolean(plan.seatsChange);

/**
 * The node reports prices in minor units, and times in milliseconds.
 * @param {string} pointer
 * @param {string | undefined} value
 * @param {{currency?: string, timeZone?: string}} event
 */
function valueText(pointer, value, { currency, timeZone }) {
  if (pointer.endsWith('/codes')) return value?.replace(/ \(.*/, '') ?? '–'; // their number, without the hash
  if (!/^\d{1,15}$/.test(value ?? '')) return value ?? '–';
  if (/\/price$|\/prices\//.test(pointer) && /^[A-Z]{3}$/.test(currency ?? '')) return money(Number(value), currency);
  return /\/(startsAt|cancelUntil|opensAt|closesAt|until)$/.test(pointer) ? `${moment(Number(value), timeZone ?? 'UTC')} (${timeZone ?? 'UTC'})` : value;
}

/** "/categories/front/price" becomes "Front stalls · Price". */
function settingName(/** @type {string} */ pointer, /** @type {any} */ file) {
  /** @type {Record<string, string>} */
  const words = { startsAt: t('Start'), opensAt: t('Sale opens'), closesAt: t('Sale closes'), cancelUntil: t('Cancellation deadline'), name: t('Name'), venue: t('Venue'), price: t('Price'), prices: t('Price'), capacity: t('Capacity'), codes: t('Access codes') };
  const [list, ...steps] = pointer.slice(1).split('/');
  /** @type {{id?: string, name?: string}[]} */
  const parts = [list === 'sale' ? file.sale?.phases : file[list], file.categories].flat().filter(Boolean);
  const names = steps.length ? steps.map((step) => words[step] ?? parts.find(({ id }) => id === step)?.name ?? (step === 'phases' ? '' : step)) : [words[list]];
  return names.filter(Boolean).join(' · ');
}

/** @returns {HTMLElement | false} each warning once */
function warningNote(/** @type {Warning[]} */ warnings) {
  const distinct = [...new Map(warnings.map((w) => [w.pointer + w.detail, w])).values()];
  const lines = distinct.map(({ pointer, detail }) => el('li', {}, el('code', { text: pointer }), ` ${detail}`));
  return lines.length > 0 && el('div', { class: 'note warn' }, el('strong', { text: t('Warnings') }), el('ul', { lang: 'en' }, lines));
}

/** @type {() => Record<string, string>} gravest first */
const kindHeadings = () => ({
  CANCELLED: t('Cancelled: people lose their places for good'),
  MISSING: t('Not in the file, so cancelled: people lose their places for good'),
  CLASH: t('Moved into a clash: people keep both'),
  CUT: t('Fewer places than bookings: everybody stays'),
  UNDONE: t('The file contradicts an earlier change'),
  CHANGED: t('New times or credits'),
});

function consequenceNote(/** @type {{id: string, warnings?: Warning[]}} */ { id, warnings = [] }) {
  const parts = Object.entries(kindHeadings()).flatMap(([kind, heading]) => {
    const own = warnings.filter((w) => w.area && w.kind === kind);
    const people = own.reduce((sum, w) => sum + (w.people ?? 0), 0);
    const title = el('p', {}, el('strong', { text: heading }), ' ', people > 0 && badge(t('Bookings concerned: {count}', { count: count(people) }), 'bad'));
    return own.length ? [title, el('ul', { lang: 'en' }, own.map((w) => el('li', { text: w.detail })))] : [];
  });
  return parts.length > 0 && el('div', { class: 'note warn' }, el('p', { text: t('Consequences for people in {id}', { id }) }), parts);
}

/** @type {(plans: any[], warnings?: Warning[]) => (HTMLElement | false)[]} */
export const warningReport = (plans, warnings = []) => [
  ...plans.map(consequenceNote),
  warningNote([...warnings, ...plans.flatMap((plan) => (plan.warnings ?? []).map((/** @type {Warning} */ w) => (w.kind && plans.length > 1 ? { ...w, detail: `${w.detail} (${plan.id})` } : w)))].filter((w) => !w.area)),
];

/** @type {(text: string, detail: string, tone: string) => HTMLElement} */
const explained = (text, detail, tone) => el('p', { class: `note ${tone}` }, el('strong', { text }), ' ', el('span', { lang: 'en', text: detail }));

function outcomeBadge(/** @type {any} */ plan) {
  if (plan.refusal) return badge(t('Would be refused'), 'bad');
  if (plan.over && !wouldChange(plan)) return badge(t('Over, and left as it is'));
  if (!plan.exists) return badge(t('Would be created'), 'good');
  return wouldChange(plan) ? badge(t('Would change'), 'warn') : badge(t('No changes'));
}

/**
 * @param {any} plan of one event, with its `id`
 * @param {any} file
 */
function planDetails(plan, file) {
  const currencyBefore = plan.changes.find((/** @type {any} */ c) => c.pointer === '/currency')?.before ?? plan.currency;
  const columns = [
    { title: t('Setting'), cell: (/** @type {any} */ c) => [settingName(c.pointer, file), el('small', {}, el('code', { text: c.pointer }))] },
    { title: t('Now'), cell: (/** @type {any} */ c) => valueText(c.pointer, c.before, { ...plan, currency: currencyBefore }) },
    { title: t('New value'), cell: (/** @type {any} */ c) => valueText(c.pointer, c.after, plan) },
  ];
  return el(
    'div',
    { class: 'stack' },
    el('h3', {}, `${plan.name ?? plan.id} `, outcomeBadge(plan)),
    el('p', { class: 'muted small', text: [plan.startsAt && moment(plan.startsAt, plan.timeZone), plan.id, t('Capacity {count}', { count: count(plan.capacity) })].filter(Boolean).join(' · ') }),
    plan.refusal && explained(t('The event would refuse this file:'), plan.refusal.detail, 'bad'),
    plan.conflicts && explained(t('These seats stay with their owners:'), plan.conflicts, 'warn'),
    plan.changes.length > 0 && table(t('Changes to {id}', { id: plan.id }), columns, plan.changes),
    plan.leftOut > 0 && el('p', { class: 'muted', text: t('Changes not shown: {count}', { count: count(plan.leftOut) }) }),
    plan.seatsChange && !plan.changes.length && note(t('The file is unchanged, but some seats would go on or off sale.')),
  );
}

/**
 * @param {any} answer of the dry run of an event or a series
 * @param {any[]} plans of each event
 * @param {any} file the uploaded file, parsed
 * @param {Warning[]} warnings about its text
 */
export const dryRunReport = (answer, plans, file, warnings) => [
  facts([
    [t('Name'), String(file.name ?? '')],
    [t('Dates'), answer.dates && count(answer.dates.length)],
    [t('Admitted per minute, all dates together'), answer.dates && count(answer.usersPerMinute)],
    [t('Not in the file, and left as they are'), answer.dropped?.join(', ')],
  ]),
  ...warningReport(plans, warnings),
  ...plans.map((plan) => planDetails(plan, file)),
];
