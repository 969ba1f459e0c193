// The sale's state, what limits it, and its main figures.
import { timeText } from '../frame/format.js';
import { badge, count, el, figures, hasFreeCourses, money, percent, phaseBadge, say, update } from '../frame/index.js';
import { limitSentence } from './limit.js';
import { t } from '../frame/words.js';

/** @typedef {import('../frame/parts.js').Tone} Tone */

/**
 * @param {any} stats
 * @param {number | undefined} failures
 * @param {boolean} hasMoney
 * @returns {Parameters<typeof figures>[0]}
 */
function salesFigures(stats, failures, hasMoney) {
  const onSale = stats.available + stats.held + stats.confirmed;
  const share = percent(onSale ? Math.floor((100 * stats.sold) / onSale) / 100 : 0);
  const stock = [
    { label: t('Held'), value: count(stats.held), detail: t('{count} available', { count: count(stats.available) }) },
    { label: t('Sold'), value: count(stats.sold), detail: t('{share} of {total}', { share, total: count(onSale) }) },
  ];
  if (!hasMoney) return stock;
  return [
    ...stock,
    {
      label: t('Revenue'),
      value: money(stats.revenue, stats.currency),
      detail: stats.moneyOwed ? t('{amount} owed in refunds', { amount: money(stats.moneyOwed, stats.currency) }) : t('after refunds'),
    },
    {
      label: t('Failed payments'),
      value: failures === undefined ? '–' : count(failures),
      detail: stats.stuckPayments ? t('{count} stuck', { count: count(stats.stuckPayments) }) : t('{count} under way', { count: count(stats.unsettledPayments + (stats.checkoutsOpen ?? 0)) }),
      tone: stats.stuckPayments ? 'bad' : undefined,
    },
  ];
}

/** @param {{ttlSeconds: number, advisedTtlSeconds?: number}} visits */
function timeoutAdvice({ ttlSeconds, advisedTtlSeconds: advised }, /** @type {boolean} */ hasQueue) {
  if (advised && advised > ttlSeconds) return t('Visits are cut off: raise the timeout to {count} s', { count: count(advised) });
  if (advised && hasQueue && 2 * ttlSeconds > 3 * advised) return t('Places stand idle: lower the timeout to {count} s', { count: count(advised) });
  return t('in the last 30 s');
}

/** @type {(event: any, id: string | undefined) => HTMLElement | null} Between two phases, it names the next. */
function salePhaseBadge(event, id) {
  /** @type {{id: string, name?: string}[]} */
  const phases = event.sale?.phases ?? [];
  const at = phases.findIndex((phase) => phase.id === id);
  return at < 0 ? null : badge(t('Phase {number} of {total}: {name}', { number: at + 1, total: phases.length, name: phases[at].name || id }));
}

/**
 * @param {any} event
 * @param {boolean} sells
 */
export function headline(event, sells) {
  const status = el('div', { class: 'live-status' }, el('p', { class: 'lead', text: t('Loading…') }));
  const numbers = el('div', { class: 'live-figures' });
  const clock = (/** @type {number} */ time) => timeText(time, { timeStyle: 'medium', timeZone: event.timeZone });
  /** @type {any} */
  let stats = null;
  /** @type {number | undefined} */
  let failures;
  let heardAt = 0;
  let shownState = '';

  /**
   * Screen readers hear of a new state, but not of every new figure.
   * @param {string} state
   * @param {HTMLElement} label
   * @param {{text: string, tone?: Tone}} sentence
   */
  function showStatus(state, label, { text, tone = 'plain' }) {
    status.className = `live-status ${tone}`;
    update(status, label, salePhaseBadge(event, stats?.currentPhase), el('p', { class: 'lead', text }));
    if (shownState && shownState !== state) say(text);
    shownState = state;
  }

  /** @param {string} text */
  function showOutdated(text) {
    numbers.classList.add('live-outdated');
    showStatus('outdated', badge(t('Not live'), 'bad'), { text, tone: 'bad' });
  }

  function showFigures() {
    if (!stats) return;
    const waitingDetail = stats.awayUsers ? t('{count} of them away', { count: count(stats.awayUsers) }) : t('{count} admitted/min', { count: count(stats.admittedLastMinute) });
    const queue = [
      { label: t('Waiting'), value: count(stats.waitingUsers), detail: waitingDetail },
      { label: t('Admitted now'), value: count(stats.activeUsers), detail: t('of at most {count}', { count: count(stats.maxActiveUsers) }) },
    ];
    if (stats.visits) queue.push({ label: t('Using the site'), value: count(stats.visits.inUse), detail: timeoutAdvice(stats.visits, stats.waitingUsers > stats.awayUsers) });
    update(numbers, figures([...queue, ...(sells ? salesFigures(stats, failures, !hasFreeCourses(event)) : [])]));
  }

  return {
    node: el('div', { class: 'stack' }, status, numbers),
    show(/** @type {any} */ latest) {
      stats = latest;
      heardAt = Date.now();
      showFigures();
      if (stats.standsStill) return showOutdated(t('The sale stands still, because its partition has no leader. See the Cluster page.'));
      if (stats.stale) return showOutdated(t('This node has lost contact with the event’s leader, so these figures may be old. Open the console on another node.'));
      numbers.classList.remove('live-outdated');
      showStatus(stats.phase, phaseBadge(stats.cancellation ? 'CANCELLED' : stats.phase), limitSentence(stats.limitedBy, event.timeZone));
    },
    showFailures(/** @type {number} */ total) {
      failures = total;
      showFigures();
    },
    showSilence: () => showOutdated(stats ? t('The node gives no figures. These are from {time}.', { time: clock(heardAt) }) : t('The node gives no figures.')),
  };
}
