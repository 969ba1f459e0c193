// One entry of the list of areas: an area with its quantity, or a product with its sizes.
import { now as nodeTime } from '../client/api.js';
import { button, el, setText } from '../ui/dom.js';
import { count, eventMoment, money, priceRange, t, tc, tn } from '../ui/format.js';
import { byId, groupNames, hasCourses, isFree, nameOf } from '../items.js';
import { priceOf, sizeName, typesFor, waitingAddress, waitingListOf } from './catalogue.js';
import { partners } from './partners.js';
import { ruleWords } from './refusals.js';
import { groupsOf } from './requirements.js';
import { sharesAt } from './shares.js';
import { slotText } from './timetable.js';

/**
 * @typedef {import('./chooser.js').Selection} Selection
 * @typedef {import('../items.js').Area} Area
 * @typedef {{node: HTMLElement, show: () => void}} Row
 */

/**
 * @param {Selection} selection
 * @param {Area} area
 * @param {string} [ticketType] by default the first that the buyer may use
 * @returns {import('../items.js').Item}
 */
export function oneOf({ event, buyer }, area, ticketType) {
  return { area: area.id, quantity: 1, category: area.category, ticketType: ticketType ?? typesFor(event, [area.category], buyer().groups)[0]?.id };
}

/** @param {import('../items.js').Item} item */
const ownText = (item) => (item.isOffered ? t('You have an offer from a waiting list. It is not booked yet.') : t('You have booked this.'));

/**
 * @param {import('../items.js').Sale} event
 * @param {import('../items.js').Share} share
 */
function shareText(event, share) {
  const groups = groupNames(event, share.for);
  if (!share.until) return tn('{count} reserved for {groups}', '{count} reserved for {groups}', share.places, { groups });
  return tn('{count} reserved for {groups} until {time}', '{count} reserved for {groups} until {time}', share.places, { groups, time: eventMoment(event, share.until, 'medium') });
}

/**
 * @param {Area} area
 * @param {string} [price]
 * @returns {string[]}
 */
export function areaFacts(area, price) {
  const code = area.credits && area.name && !area.name.includes(area.id) && area.id; // students know a course by it
  return [code, price, area.credits && creditText(area.credits), ...(area.slots ?? []).map(slotText)].filter(Boolean);
}

/** @param {number} credits */
export const creditText = (credits) => (tn('{count} credit', '{count} credits', credits));

/** @param {import('../items.js').Sale} event */
const offerLink = (event) => el('a', { class: 'button main', href: waitingAddress(event), text: t('Accept or decline'), hidden: true });

/**
 * Whether a buyer can have only one, so that there is no quantity to choose.
 * @param {import('../items.js').Sale} event
 * @param {Area} area
 */
const isSingle = (event, area) =>
  [area, byId(event.categories, area.category), ...(area.groups ?? []).map((id) => byId(event.groups, id))].some((of) => of?.limitPerUser === 1);

/**
 * @param {Selection} selection
 * @param {Area} area
 * @param {import('../items.js').TicketType} [type] named if there are several
 * @returns {Row}
 */
function stepper(selection, area, type) {
  const { event, choice } = selection;
  const name = [area.name || area.id, type && (type.name || type.id)].filter(Boolean).join(', ');
  const now = () => choice.quantityOf(area.id, type?.id);
  const input = el('input', { type: 'number', min: 0, step: 1, inputmode: 'numeric', 'aria-label': name });
  const set = (/** @type {number} */ quantity) => {
    const by = Math.max(0, Math.min(Math.round(quantity) || 0, 1_000)) - now();
    selection.add({ ...oneOf(selection, area, type?.id), quantity: by });
  };
  // At once: a change on leaving the field would move the button that is being clicked.
  input.addEventListener('input', () => input.value && set(Number(input.value)));
  input.addEventListener('change', () => input.value || set(0));
  const price = type && !isFree(event) ? ` ${money(type.prices[area.category], event.currency)}` : '';
  return {
    node: el(
      'div',
      { class: 'stepper' },
      type && el('span', { text: `${type.name || type.id}${price}` }),
      button('−', () => set(now() - 1), { class: 'step', 'aria-label': t('One fewer: {name}', { name }) }),
      input,
      button('+', () => set(now() + 1), { class: 'step', 'aria-label': t('One more: {name}', { name }) }),
    ),
    show: () => void (input.value = now()),
  };
}

/**
 * @param {Selection} selection
 * @param {Area} area
 * @returns {Row}
 */
function toggle(selection, area) {
  const isChosen = () => selection.choice.quantityOf(area.id) > 0;
  const node = button('', () => (isChosen() ? selection.drop((item) => item.area === area.id) : selection.add(oneOf(selection, area))), { class: 'pick' });
  return {
    node,
    show() {
      const name = area.name || area.id;
      setText(node, isChosen() ? t('Remove') : t('Add'));
      node.setAttribute('aria-label', isChosen() ? t('Remove {name}', { name }) : t('Add {name}', { name }));
      node.setAttribute('aria-disabled', String(!isChosen() && Boolean(selection.whyNot(oneOf(selection, area)))));
    },
  };
}

/**
 * @param {Selection} selection
 * @param {Area[]} areas
 */
function priceText({ event, buyer }, areas) {
  const pricesOf = (/** @type {Area} */ { category }) => {
    const types = typesFor(event, [category], buyer().groups);
    return types.length ? types.map((type) => type.prices[category]) : [priceOf(event, { category })];
  };
  return isFree(event) ? '' : priceRange(areas.flatMap(pricesOf), event.currency);
}

/**
 * @param {Selection} selection
 * @param {Area} area
 * @returns {Row}
 */
function areaRow(selection, area) {
  const { event, choice } = selection;
  const types = typesFor(event, [area.category], selection.buyer().groups);
  const controls = isSingle(event, area) ? [toggle(selection, area)] : (types.length > 1 ? types : [undefined]).map((type) => stepper(selection, area, type));
  const facts = areaFacts(area, priceText(selection, [area]));
  for (const { eligible } of hasCourses(event) ? [area, ...groupsOf(event, { area: area.id })] : [])
    if (eligible) facts.push(t('for {groups} only', { groups: groupNames(event, eligible) })); // a student's groups are unknown before a join
  const required = partners(selection, area, { itemOf: (other) => oneOf(selection, other), factsOf: (other) => areaFacts(other, priceText(selection, [other])) });
  const shares = el('p', { class: 'muted small shares' });
  const list = waitingListOf(event, area);
  const left = el('span', {});
  const why = el('p', { class: 'small conflict' });
  const wait = el('a', { class: 'button', href: list, text: t('Waiting list'), 'aria-label': t('Waiting list: {name}', { name: area.name || area.id }) });
  const offer = offerLink(event);
  const choose = el('div', { class: 'quantities' }, controls.map((control) => control.node));
  const node = el(
    'div',
    { class: 'area', 'data-area': area.id },
    el(
      'div',
      { class: 'about' },
      el('h3', { text: area.name || area.id }),
      el('p', { class: 'muted small' }, facts.flatMap((text) => [el('span', { text }), ' · ']), left),
      shares,
      why,
    ),
    choose,
    wait,
    offer,
    required.node,
    area.description && el('p', { class: 'muted small description', text: area.description }),
  );
  return {
    node,
    show() {
      const available = selection.available(area.id);
      const isChosen = choice.quantityOf(area.id) > 0;
      const booked = selection.buyer().booked.find((item) => item.area === area.id);
      const broken = isChosen ? null : selection.brokenRule(oneOf(selection, area));
      const isDone = Boolean(booked && broken);
      const isExcluded = hasCourses(event) && broken?.code === 'NOT_ELIGIBLE';
      const none = selection.isReserved(area.id) ? t('only reserved places left') : t('sold out');
      setText(left, area.cancelled ? tc('event', 'Cancelled') : isExcluded ? t('not open to you') : available === undefined ? '…' : available ? tn('{count} available', '{count} available', available) : none);
      setText(shares, sharesAt(area.reserved, nodeTime()).map((share) => shareText(event, share)).join('\n'));
      shares.hidden = !shares.textContent;
      setText(why, isDone ? ownText(booked) : broken && broken.rule.kind !== 'event' ? ruleWords(event, broken).text : '');
      why.hidden = !why.textContent;
      choose.hidden = isDone || (available === 0 && !isChosen);
      wait.hidden = !list || area.cancelled || isDone || available !== 0 || !selection.mayWait;
      offer.hidden = !selection.buyer().booked.some((item) => item.area === area.id && item.isOffered);
      node.classList.toggle('picked', isChosen);
      [...controls, required].forEach((control) => control.show());
    },
  };
}

/**
 * With a limit of one, pressing a size chooses it. Otherwise it opens that size's quantity.
 * @param {Selection} selection
 * @param {import('./catalogue.js').Entry} product
 * @returns {Row}
 */
function productRow(selection, { group, areas }) {
  const { event, choice } = selection;
  const isOne = group.limitPerUser === 1;
  const name = nameOf(event.groups, group.id);
  const isOwn = (/** @type {import('../items.js').Item} */ item) => Boolean(byId(areas, item.area));
  const description = areas.every((area) => area.description === areas[0].description) && areas[0].description;
  const details = el('div', {});
  const why = el('p', { class: 'small conflict' });
  const offer = offerLink(event);
  /** @type {{area: Area, row: Row} | null} */
  let open = null;

  /** @param {Area} area */
  function press(area) {
    const isDirect = isOne && (selection.available(area.id) !== 0 || choice.quantityOf(area.id));
    open = isDirect ? null : { area, row: areaRow(selection, area) };
    details.replaceChildren(...(open ? [open.row.node] : []));
    if (!isDirect) show();
    else if (choice.quantityOf(area.id)) selection.drop(isOwn);
    else selection.add(oneOf(selection, area), isOwn);
  }

  const sizes = areas.map((area) => {
    const note = el('small', {});
    const node = button(sizeName(area, group), () => press(area), { class: 'size', 'data-area': area.id });
    node.append(note);
    return { area, node, note };
  });

  function show() {
    for (const { area, node, note } of sizes) {
      const [chosen, available] = [choice.quantityOf(area.id), selection.available(area.id)];
      node.setAttribute('aria-pressed', String(chosen > 0 || (!isOne && open?.area === area)));
      node.classList.toggle('out', available === 0);
      setText(note, chosen && !isOne ? ` × ${count(chosen)}` : available === 0 ? ` ${area.cancelled ? tc('event', 'Cancelled') : t('sold out')}` : available ? ` ${tn('{count} available', '{count} available', available)}` : '');
    }
    const booked = isOne && selection.buyer().booked.find(isOwn);
    setText(why, booked ? ownText(booked) : '');
    why.hidden = !booked;
    offer.hidden = !booked || !booked.isOffered;
    open?.row.show();
  }

  const limit = group.limitPerUser && t('At most {count} per person.', { count: count(group.limitPerUser) });
  return {
    node: el(
      'div',
      { class: 'product', role: 'group', 'aria-label': name },
      el('h3', { text: name }),
      description && el('p', { class: 'muted small', text: description }),
      el('p', { class: 'muted small', text: [priceText(selection, areas), limit].filter(Boolean).join(' · ') }),
      el('div', { class: 'sizes' }, sizes.map((size) => size.node)),
      why,
      offer,
      details,
    ),
    show,
  };
}

/**
 * @param {Selection} selection
 * @param {import('./catalogue.js').Entry} entry
 * @returns {Row}
 */
export const entryRow = (selection, entry) => (entry.group ? productRow(selection, entry) : areaRow(selection, entry.areas[0]));
