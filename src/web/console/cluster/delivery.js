// Webhooks, mail, feed consumers and their dead letters.
import { actions, api, badge, count, duration, el, field, href, path, table } from '../frame/index.js';
import { liveCard, twoLines } from './live_card.js';
import { t } from './words.js';

/** @typedef {import('./live_card.js').Offer} Offer */

const lettersShown = 100;

/** @type {Record<string, Parameters<typeof badge>>} */
const states = {
  ACTIVE: [t`Active`, 'good'],
  FAILING: [t`Failing`, 'bad'],
  PAUSED: [t`Paused`, 'warn'],
  OFF: [t`Switched off`, 'bad'],
  NEEDS_SECRET: [t`Needs a new secret`, 'bad'],
  RETRYING: [t`Retrying`, 'warn'],
  DEAD: [t`Given up`, 'bad'],
};
const stateCell = (/** @type {string} */ state, /** @type {string} */ reason) => [
  badge(...(states[state] ?? [state])),
  reason ? el('small', { lang: 'en', text: reason }) : null,
];

const progressColumns = [
  { title: t`Lag`, numeric: true, cell: (/** @type {any} */ reader) => duration(reader.lagMs ?? 0) },
  { title: t`Retrying`, numeric: true, cell: (/** @type {any} */ reader) => count(reader.retrying ?? 0) },
  { title: t`Dead letters`, numeric: true, cell: (/** @type {any} */ reader) => count(reader.deadLetters ?? 0) },
];

/** @type {(name: string, resource: string, offer: Offer) => HTMLElement | false} */
const rewindButton = (name, resource, offer) =>
  offer('operator', t`Rewind…`, () => ({
    title: t`Rewind ${name}?`,
    text: t`Records from that time on are delivered again. Mail is sent again too.`,
    fields: [field(t`From (your local time)`, { name: 'from', type: 'datetime-local', required: true })],
    confirm: t`Rewind`,
    danger: true,
    run: ({ from }) => api('POST', `${resource}/actions/rewind`, { body: { from: new Date(from).toISOString() } }),
    done: t`Done.`,
  }));

/** @type {(webhook: any, offer: Offer) => HTMLElement} */
function webhookActions({ name, state }, offer) {
  const resource = path`/webhooks/${name}`;
  /** @type {(action: string, confirm: string, title: string, text: string) => HTMLElement | false} */
  const change = (action, confirm, title, text) =>
    offer('operator', `${confirm}…`, () => ({ title, text, confirm, run: () => api('POST', `${resource}/actions/${action}`), done: t`Done.` }));
  return actions(
    ['ACTIVE', 'FAILING'].includes(state) && change('pause', t`Pause`, t`Pause ${name}?`, t`Records wait in the feed until you resume it.`),
    ['PAUSED', 'FAILING', 'OFF'].includes(state) && change('resume', t`Resume`, t`Resume ${name}?`, t`Waiting records are delivered at once.`),
    rewindButton(name, resource, offer),
  );
}

export const webhooksCard = (/** @type {AbortSignal} */ signal) =>
  liveCard(t`Webhooks and mail`, '/webhooks', signal, ({ webhooks }, offer) => [
    table(
      t`Webhooks and mail`,
      [
        { title: t`Name`, cell: (/** @type {any} */ w) => twoLines(w.name, w.url) },
        { title: t`State`, cell: (w) => stateCell(w.state, w.state === 'ACTIVE' ? '' : w.lastFailure) },
        ...progressColumns,
        { title: t`Actions`, cell: (w) => webhookActions(w, offer) },
      ],
      webhooks,
      t`There are none. Create one with sluicectl webhook add.`,
    ),
  ]);

export const consumersCard = (/** @type {AbortSignal} */ signal) =>
  liveCard(t`Feed consumers`, '/consumers', signal, ({ consumers }, offer) => [
    table(
      t`Feed consumers`,
      [
        { title: t`Name`, cell: (/** @type {any} */ c) => c.name },
        ...progressColumns,
        { title: t`Actions`, cell: (c) => rewindButton(c.name, path`/consumers/${c.name}`, offer) },
      ],
      consumers,
      t`There are none.`,
    ),
  ]);

/** @type {(which: object, title: string) => Parameters<Offer>[2]} */
const retry = (which, title) => () => ({
  title,
  text: t`Deliveries are attempted again, and the provider is asked again about payments.`,
  confirm: t`Retry`,
  run: () => api('POST', '/deadletters', { body: { action: 'retry', ...which } }),
  done: t`Done.`,
});

/** @type {(letter: any, offer: Offer) => HTMLElement} */
function letterActions({ id, kind }, offer) {
  const discard = () => ({
    title: t`Discard this dead letter?`,
    text: t`Its record will not be delivered.`,
    confirm: t`Discard`,
    danger: true,
    run: () => api('POST', '/deadletters', { body: { action: 'discard', ids: [id] } }),
    done: t`Done.`,
  });
  return actions(offer('operator', t`Retry…`, retry({ ids: [id] }, t`Retry this dead letter?`)), kind !== 'payment' && offer('operator', t`Discard…`, discard));
}

const letterCell = (/** @type {any} */ letter) => [
  letter.kind === 'payment'
    ? el('a', { href: href('/support', {}, { reservation: letter.reservationId }), text: t`Payment ${letter.reservationId}` })
    : `${letter.type} → ${letter.consumer}`,
  el('small', { class: 'muted', text: [letter.event, letter.fact].filter(Boolean).join(' · ') }),
];

export const lettersCard = (/** @type {AbortSignal} */ signal) =>
  liveCard(t`Dead letters`, '/deadletters', signal, ({ letters }, offer) => [
    table(
      t`Dead letters`,
      [
        { title: t`Record`, cell: letterCell },
        { title: t`State`, cell: (l) => stateCell(l.state, l.reason) },
        { title: t`Attempts`, numeric: true, cell: (l) => count(l.attempts) },
        { title: t`Age`, numeric: true, cell: (l) => duration(l.ageSeconds * 1000) },
        { title: t`Actions`, cell: (l) => letterActions(l, offer) },
      ],
      letters.slice(0, lettersShown),
      t`No delivery has failed, and no payment is stuck.`,
    ),
    letters.length > lettersShown && el('p', { class: 'muted', text: t`The oldest ${lettersShown} of ${count(letters.length)} are shown.` }),
    actions(letters.length > 1 && offer('operator', t`Retry all…`, retry({ all: true }, t`Retry all dead letters?`))),
  ]);
