// Changes one price, date, capacity or list of access codes, through the same dry run as a file.
import { actionButton, api, card, confirmAction, count, el, field, forgetEvent, moment, money, note, path, redraw, table, toMinor } from '../frame/index.js';
import { dryRunReport } from './dry_run.js';
import { t } from '../frame/words.js';

/**
 * @typedef {object} Setting
 * @property {string} id names can repeat
 * @property {string} name
 * @property {boolean} [hasSaleEnd] of the start
 * @property {string} shown
 * @property {Parameters<typeof field>[1]} input
 * @property {(typed: string) => void} set changes the file that it came from
 */

const rowsShown = 100;

/** As a field of type datetime-local has it, in the event's zone. */
function localInput(/** @type {string} */ time, /** @type {string} */ timeZone) {
  return new Date(time).toLocaleString('sv', { timeZone }).slice(0, 16).replace(' ', 'T');
}

/** Or the sale itself, if it has no phases. */
const lastPhase = (/** @type {any} */ { sale = {} }) => sale.phases?.[sale.phases.length - 1] ?? sale;

/** @returns {Setting[]} */
function settingsOf(/** @type {any} */ file) {
  const { currency, timeZone } = file;
  const nameOf = (/** @type {{id: string, name?: string}} */ part) => part.name || part.id;
  /** @type {(list: string, name: string, owner: any, key: string) => Setting} */
  const price = (list, name, owner, key) => ({
    id: `${list}/${owner.id}/${key}`,
    name: t('Price of {name}', { name }),
    shown: money(owner[key], currency),
    input: { name: 'value', inputmode: 'decimal', required: true, hint: t('In {currency}. Existing bookings keep their price.', { currency }) },
    set(typed) {
      owner[key] = toMinor(typed, currency);
      if (!Number.isInteger(owner[key])) throw new Error(t('Enter an amount, such as {example}.', { example: money(1250, currency) }));
    },
  });
  /** @type {(name: string, owner: any, key: string) => Setting | false} */
  const time = (name, owner, key) =>
    /^\d{4}-/.test(owner?.[key] ?? '') && {
      id: owner === file ? key : `sale/${owner.id}/${key}`,
      name,
      hasSaleEnd: /^\d{4}-/.test(lastPhase(file).closesAt ?? ''),
      shown: moment(owner[key], timeZone),
      input: { name: 'value', type: 'datetime-local', required: true, value: localInput(owner[key], timeZone), hint: timeZone },
      set: (typed) => void (owner[key] = typed),
    };
  /** @type {(owner: any) => Setting} */
  const capacity = (owner) => ({
    id: `${groups.includes(owner) ? 'groups' : 'areas'}/${owner.id}`,
    name: t('Capacity of {name}', { name: nameOf(owner) }),
    shown: count(owner.capacity),
    input: { name: 'value', type: 'number', min: 0, required: true, value: owner.capacity },
    set: (typed) => void (owner.capacity = Number(typed)),
  });
  /** @type {(owner: any) => Setting} */
  const codes = (owner) => ({
    id: `${lanes.includes(owner) ? 'lanes' : 'buyerGroups'}/${owner.id}`,
    name: t('Access codes of {name}', { name: nameOf(owner) }),
    shown: owner.codes.length > 3 ? count(owner.codes.length) : owner.codes.join(', '),
    input: { name: 'value', multiline: true, required: true, value: owner.codes.join('\n'), spellcheck: 'false', hint: t('One in each line.') },
    set: (typed) => void (owner.codes = typed.split('\n').map((code) => code.trim()).filter(Boolean)),
  });
  /** @type {Record<string, any[]>} */
  const { categories = [], ticketTypes = [], areas = [], groups = [], buyerGroups = [], lanes = [] } = file;
  const categoryName = (/** @type {string} */ id) => nameOf(categories.find((one) => one.id === id) ?? { id });
  return [
    time(t('Start'), file, 'startsAt'),
    time(t('Sale opens'), file.sale, 'opensAt'),
    time(t('Sale closes'), file.sale, 'closesAt'),
    (file.sale?.phases ?? []).flatMap((/** @type {any} */ phase) => [time(t('{name} opens', { name: nameOf(phase) }), phase, 'opensAt'), time(t('{name} closes', { name: nameOf(phase) }), phase, 'closesAt')]),
    categories.map((one) => price('categories', nameOf(one), one, 'price')),
    ticketTypes.flatMap((type) => [type.price !== undefined && price('ticketTypes', nameOf(type), type, 'price'), ...Object.keys(type.prices ?? {}).map((id) => price(`ticketTypes/${type.id}`, `${nameOf(type)} · ${categoryName(id)}`, type.prices, id))]),
    [...buyerGroups, ...lanes].filter((one) => one.codes?.length).map(codes),
    [...groups, ...areas].filter((one) => one.capacity !== undefined && !one.cancelled).map(capacity),
  ].flat().filter(Boolean);
}

/** @type {(eventId: string, shown: Setting) => Promise<void>} */
async function change(eventId, shown) {
  const target = path`/events/${eventId}`;
  const query = { confirm: true, live: true };
  const movesEnd = shown.id === 'startsAt' && shown.hasSaleEnd && field(t('Move the end of the sale with it'), { name: 'movesEnd', type: 'checkbox', checked: true });
  /** @type {any} */
  let file = null;
  /** @type {any} */
  let plan = null;
  async function dryRun(/** @type {Record<string, string>} */ values) {
    file = await api('GET', target); // now, or the edit would undo what a colleague has changed meanwhile
    const { startsAt } = file;
    const setting = settingsOf(file).find(({ id }) => id === shown.id);
    if (setting?.shown !== shown.shown) throw new Error(t('The event has changed. Reload the page.'));
    setting.set(values.value);
    if (values.movesEnd && setting.hasSaleEnd) {
      // Only the node knows which moment the typed time is in the event's zone.
      const moved = await api('POST', `${target}/plan`, { body: { ...file, sale: { closesAt: 'never' } }, query });
      lastPhase(file).closesAt = new Date(Date.parse(lastPhase(file).closesAt) + Date.parse(moved.startsAt) - Date.parse(startsAt)).toISOString();
    }
    plan = { ...(await api('POST', `${target}/plan`, { body: file, query })), id: eventId };
    if (plan.refusal) throw new Error(plan.refusal.detail);
  }
  if (!(await confirmAction({ title: shown.name, text: t('Now: {value}', { value: shown.shown }), confirm: t('Preview…'), fields: [field(t('New value'), shown.input), movesEnd], run: dryRun }))) return;
  const text = el('div', { class: 'stack' }, dryRunReport(plan, [plan], file, []), note(t('Change your own event file too, or applying it will undo this.')));
  const run = () => api('PUT', target, { body: file, query: { ...query, expect: plan.expect } });
  if (!(await confirmAction({ title: t('Apply this change?'), text, confirm: t('Apply'), run, done: t('Done.') }))) return;
  forgetEvent();
  redraw();
}

export function editCard(/** @type {any} */ event) {
  const columns = [
    { title: t('Setting'), cell: (/** @type {Setting} */ one) => one.name },
    { title: t('Now'), cell: (/** @type {Setting} */ one) => one.shown },
    { title: t('Actions'), cell: (/** @type {Setting} */ one) => actionButton(t('Change…'), () => change(event.id, one), { class: 'small', 'aria-label': t('Change: {name}', { name: one.name }) }) },
  ];
  const all = settingsOf(event);
  const rest = all.length > rowsShown && el('p', { class: 'muted', text: t('The first {count} of {total} are shown. Change other capacities under Stock.', { count: rowsShown, total: count(all.length) }) });
  const title = t('Dates, prices, access codes and capacities');
  return card(title, event.series && note(t('A change here applies only to this date.')), table(title, columns, all.slice(0, rowsShown)), rest);
}
