// The backups on the node that serves the page.
import { actions, api, badge, bytes, el, moment, table } from '../frame/index.js';
import { liveCard, twoLines } from './live_card.js';
import { t } from './words.js';

const backUp = () => ({
  title: t`Make a backup now?`,
  text: t`All partitions are copied to this node’s disk. Sales continue.`,
  confirm: t`Back up`,
  run: () => api('POST', '/backups', { body: {}, timeout: 3_600_000 }),
  done: t`The backup is complete.`,
});

export const backupsCard = (/** @type {AbortSignal} */ signal) =>
  liveCard(t`Backups`, '/backups', signal, ({ folder, backups }, offer) => [
    el('p', { class: 'muted' }, t`Each node has its own. This node’s folder:`, ' ', el('code', { text: folder })),
    table(
      t`Backups`,
      [
        { title: t`Made`, cell: (b) => twoLines(moment(b.createdAt), b.id) },
        { title: t`Kind`, cell: (b) => [badge(b.scheduled ? t`Scheduled` : t`Manual`), ' ', b.encryption && badge(t`Encrypted`, 'good')] },
        { title: t`Size`, numeric: true, cell: (b) => bytes(b.bytes) },
      ],
      [...backups].sort((a, b) => b.createdAt.localeCompare(a.createdAt)),
      t`This node has no backup. To schedule them, set backup-every in its configuration.`,
    ),
    actions(offer('admin', t`Back up now…`, backUp)),
  ]);
