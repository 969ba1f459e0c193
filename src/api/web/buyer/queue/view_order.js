// The order of one line, open to everybody: what is signed of it, and whether one's own receipt holds.
import * as api from '../client/api.js';
import { button, busy, el, isBusy, say } from '../ui/dom.js';
import { count, moment, spokenTime, t } from '../ui/format.js';
import { nameOf } from '../items.js';
import { eventHead, problemBox } from '../ui/parts.js';
import { canCheck, checkReceipt, isReceipt } from './receipt_check.js';
import * as store from '../client/store.js';

const seconds = (ms) => Math.round(ms / 1000);

function reportOf({ report, tickets, at }) {
  const fact = (name, value) => el('div', {}, el('dt', { text: name }), el('dd', { text: value }));
  const facts = [fact(t('Joined'), count(tickets)), fact(t('Last signed'), moment(at))];
  if (report) {
    const half = seconds(report.waitMs.p50);
    facts.push(
      fact(t('Let in'), count(report.admitted)),
      fact(t('Let in past somebody earlier'), report.overtaken === 0 ? t('nobody') : count(report.overtaken)),
      fact(t('Half waited less than'), spokenTime(Math.max(half, 1) * 1000)),
    );
    if (report.slowed) facts.push(fact(t('Passed by others in a slower line'), count(report.slowed.overtaken)));
  }
  return el('dl', { class: 'facts' }, facts);
}

function verdict({ isListed, isSigned, entry, tickets }, drawn) {
  if (isSigned === false) return t('It does not hold: the signature of the order is wrong. Ask the organiser.');
  if (!isListed) return t('It does not hold: the signed order has somebody else at this position. Ask the organiser.');
  if (!isSigned) return t('Your receipt is in the order, but the signature was not checked: this browser cannot do that. Check it in a newer browser.');
  return drawn
    ? t('It holds: you are one of {total} who joined, and nobody can change that any more. Positions are drawn among them.', { total: count(tickets) })
    : t('It holds: you were number {number} of {total} to join, and nobody can change that any more.', { number: count(entry), total: count(tickets) });
}

/**
 * Why a receipt could not be checked.
 * @param {{ code?: string }} problem
 */
function unchecked(problem) {
  if (problem.code === 'NOT_FOUND') return { text: t('The signed order does not have this position yet.'), next: t('There is a new one every ten seconds.') };
  if (problem.code === 'ACTION_NOT_ALLOWED') return { text: t('These receipts can no longer be checked, because the data was restored from a backup without its signing keys.') };
  return problem;
}

const isDrawn = (raffle) => ['OPEN', 'CLOSED', 'DRAWN'].includes(raffle?.state);

/// With several draws, the node does not say where each one's numbers begin, so a verdict then speaks only of the order of joining.
const isInDraw = ({ raffle, raffles }, receipt) => !raffles && isDrawn(raffle) && !(parseInt(receipt) > raffle.lastEntrant);

function drawList(event, raffles) {
  const states = { OPEN: t('To be drawn when the phase opens'), CLOSED: t('Being drawn'), DRAWN: t('Drawn') };
  const row = ({ salePhase, state }) => el('div', {}, el('dt', { text: nameOf(event.saleWindow.phases, salePhase) ?? event.name }), el('dd', { text: states[state] ?? t('No draw took place') }));
  return [el('p', { text: t('Each of these phases has its own draw, among those who join before it opens.') }), el('dl', { class: 'facts draws' }, raffles.map(row))];
}

/// "Check my receipt": with what this browser kept, or with one that somebody pastes.
function receiptForm(id, order, signal) {
  const box = problemBox();
  const told = el('p', { class: 'notice', role: 'status', hidden: true });
  const field = el('input', { id: 'receipt', 'aria-labelledby': 'receipt-title', type: 'text', autocomplete: 'off', spellcheck: 'false', value: store.receipt(id) ?? '' });
  const check = button(
    t('Check this receipt'),
    async () => {
      if (isBusy(check)) return;
      busy(check, true);
      box.clear();
      told.hidden = true;
      try {
        if (!isReceipt(field.value.trim())) {
          busy(check, false);
          return box.show({ text: t('This is no receipt.'), next: t('It stands on the device on which you joined, and begins with a number.') });
        }
        told.textContent = verdict(await checkReceipt(id, field.value.trim(), signal), isInDraw(order, field.value));
        told.hidden = false;
        say(told.textContent);
      } catch (problem) {
        box.show(unchecked(problem));
      } finally {
        busy(check, false);
      }
    },
    { class: 'main' },
  );
  return el('div', { class: 'join' }, field, box.node, told, check);
}

export async function mount(root, { id, signal, title }) {
  const event = await api.event(id, { signal });
  title(t('The order of the line'));
  const { body } = await api.call('GET', `api/v1/events/${encodeURIComponent(id)}/order`, { signal });
  const { token, admission } = store.journey(id);
  root.append(
    eventHead(event, t('The order of the line')),
    event.cancelled ? el('p', { class: 'message', text: t('The organiser has cancelled this event.') }) : '',
    token && !admission && !event.cancelled ? el('p', {}, el('a', { href: `#/event/${encodeURIComponent(id)}/line`, text: t('Back to your position in line') })) : '',
    el(
      'section',
      { class: 'card' },
      el('p', {
        text: t('Everybody who joins gets a receipt. The order is signed again and again, so that nobody can be put in front of others later.'),
      }),
      body.says ? reportOf(body.says) : el('p', { class: 'muted', text: t('Nothing is signed yet.') }),
      body.raffles?.length ? drawList(event, body.raffles) : isDrawn(body.raffle) ? el('p', { text: t('The positions of those who joined before the sale are drawn by lot.') }) : null,
    ),
    el(
      'section',
      { class: 'card' },
      el('h2', { id: 'receipt-title', text: t('Your receipt') }),
      canCheck()
        ? receiptForm(id, body, signal)
        : el('p', { text: t('This browser checks receipts only on pages that come by https.') }),
    ),
  );
}
