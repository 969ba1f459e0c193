// Uploading an event file: the node converts it, a dry run shows what it would do, and the operator applies it.
import { actionButton, actions, api, button, can, card, confirmAction, download, el, field, forgetEvent, href, note, path, problemNote, say } from '../frame/index.js';
import { editCard } from './edit.js';
import { conversionRequest } from './chosen_files.js';
import { dryRunReport, warningReport, wouldChange } from './dry_run.js';
import { askPostponements } from './postponement.js';
import { t } from '../frame/words.js';

/** @typedef {import('../frame/index.js').Context} Context */

/**
 * @param {AbortSignal} signal
 * @param {any} [event] the event whose page this is
 */
function uploadCards(signal, event) {
  const result = el('div');
  let latest = {}; // the upload whose result is shown

  /** @param {string} name of the file @param {(show: (...content: any[]) => void) => Promise<void>} task */
  async function work(name, task) {
    const own = (latest = {});
    const show = (/** @type {any[]} */ ...content) => own === latest && !signal.aborted && result.replaceChildren(card(name, ...content));
    show(el('p', { class: 'muted', text: t('Checking the file…') }));
    await task(show).catch((error) => show(problemNote(error)));
  }

  /** @type {(name: string, file: any, force: boolean, show: (...content: any[]) => void, isRepeated?: boolean) => Promise<void>} */
  async function dryRun(name, file, force, show, isRepeated = false) {
    const target = file.isSeries ? path`/series/${file.id}` : path`/events/${file.id}`;
    const request = { body: file.json, query: { force: force || undefined, confirm: true } }; // the dialog below confirms it
    const answer = await api('POST', `${target}/plan`, { ...request, signal });
    if (!file.moves) {
      const answered = await askPostponements(answer, file.json);
      if (!answered) return show(note(t('Nothing was applied.')));
      if (answered.moves.length) return dryRun(name, { ...file, ...answered }, force, show);
      file.moves = [];
    }
    /** @type {{id: string, to: string}[]} */
    const moves = file.moves;
    const reminders = () => moves.map(({ id, to }) => note(t('In your own file, give the date {date} the line “id: {id}”.', { date: to, id }), 'warn'));
    /** @type {any[]} */
    const plans = answer.dates ?? [{ ...answer, id: file.id }];
    const isRefused = plans.some((plan) => plan.refusal);
    const canApply = !isRefused && plans.some(wouldChange);
    const forceHelps = !force && plans.some((plan) => plan.refusal?.cause === 'SEATS_OWNED');
    async function apply() {
      // The warnings name refunds, notices and deletions. They depend on the sale, which has gone on since the dry run.
      const latestAnswer = await api('POST', `${target}/plan`, { ...request, signal });
      if (latestAnswer.expect !== answer.expect) {
        await dryRun(name, file, force, show, true);
        return;
      }
      const commit = { ...request, query: { ...request.query, expect: answer.expect } };
      const text = el(
        'div',
        { class: 'stack' },
        el('p', { text: t('The changes take effect at once, also for buyers who are in the queue. A new event without a sale window goes on sale at once.') }),
        ...warningReport(latestAnswer.dates ?? [{ ...latestAnswer, id: file.id }]),
      );
      if (!(await confirmAction({ title: t('Apply the file to {id}?', { id: file.id }), text, confirm: t('Apply'), run: () => api('PUT', target, commit) }))) return;
      const link = file.isSeries ? href('/events', {}, { series: file.id }) : href('/events/:event/live', { event: file.id });
      const next = el('a', { class: 'button main', href: link, text: file.isSeries ? t('Show the dates') : t('Go to the sale') });
      forgetEvent();
      show(note(t('The file was applied.'), 'good'), reminders(), actions(next));
      say(t('The file was applied.'));
      next.focus();
    }
    show(
      isRepeated && note(t('The event was changed after the dry run, so nothing was applied. This is a new dry run.'), 'warn'),
      event && !plans.some((plan) => plan.id === event.id) && note(t('This file is for {id}, not for {other}.', { id: file.id, other: event.id }), 'warn'),
      dryRunReport(answer, plans, JSON.parse(file.json), file.warnings),
      canApply && !can('operator') && note(t('Applying a file needs a key with the role operator.')),
      actions(
        canApply && can('operator') && actionButton(t('Apply…'), apply, { class: 'main' }),
        forceHelps && button(t('Try again, leaving sold seats with their owners'), () => work(name, (next) => dryRun(name, file, true, next))),
      ),
    );
    say(t('The dry run is ready.'));
  }

  /** @type {File[]} the last choice, if it was refused; what it lacks may be in another folder */
  let incomplete = [];
  let lacking = ''; // the errors that name those files

  function choose(/** @type {{target: HTMLInputElement}} */ { target }) {
    const added = [...target.files];
    if (!added.length) return;
    const completes = added.every(({ name }) => lacking.includes(name));
    const chosen = completes ? [...incomplete.filter(({ name }) => added.every((file) => file.name !== name)), ...added] : added;
    const request = conversionRequest(chosen);
    target.value = ''; // so that the same file can be chosen again after an edit
    const title = chosen.map(({ name }) => name).join(', ');
    [incomplete, lacking] = [[], ''];
    work(title, async (show) => {
      const file = await api('POST', '/event-files/convert', { body: await request, signal }).catch((problem) => {
        /** @type {{cause?: string, detail: string}[]} */
        const mistakes = problem.body?.errors ?? [];
        [incomplete, lacking] = [chosen, mistakes.filter(({ cause }) => cause === 'FILE_MISSING').map(({ detail }) => detail).join()];
        throw problem;
      });
      await dryRun(title, file, false, show);
    });
  }

  const hint = t('Choose the file together with those that it includes, and its images. Nothing changes until you apply it.');
  return [card('', field(t('Event or series file, in YAML or JSON'), { name: 'file', type: 'file', multiple: true, hint, on: { change: choose } })), result];
}

export const showUpload = (/** @type {Context} */ { root, signal }) => root.append(...uploadCards(signal));

export async function showFile(/** @type {Context} */ { root, signal, event }) {
  const edits = can('operator') ? editCard(await api('GET', path`/events/${event.id}`, { signal })) : ''; // `event` may be old
  const save = actionButton(t('Download the current file'), () => download(path`/events/${event.id}`, `${event.id}.json`));
  const reconcile = can('operator') && el('a', { class: 'button', href: href('/events/:event/reconcile', { event: event.id }), text: t('Check for mismatches') });
  root.append(actions(save, reconcile), edits, ...uploadCards(signal, event));
}
