// One scan: its verdict in a word and a colour, the ticket, and the way to undo it.
import { busy, button, el, isBusy, say } from '../buyer/ui/dom.js';
import { clock, date, moment } from '../buyer/ui/format.js';
import { t, tc } from '../console/frame/words.js';
import { placeOf } from '../buyer/tickets/ticket_words.js';
import { checkIn, undoCheckIn } from './post.js';

/** @typedef {import('../buyer/tickets/ticket_words.js').Ticket} Ticket */

const admitsFor = 6_000; // after this, the green must not seem to be for the next person

/**
 * @param {any} problem
 * @returns {[string, string]} the verdict, and more about it
 */
export function explainRefusal({ code, status, body, final }) {
  const { ticket, event } = body ?? {};
  if (status === 401 || status === 403) return [t('This key is not accepted'), t('Ask the organiser for a key with the role door.')];
  if (!final) return [t('No answer'), t('Check the connection, and try again.')];
  switch (code) {
    case 'ALREADY_CHECKED_IN':
      return [ticket.extra ? t('Already redeemed') : t('Already checked in'), t('{time}, scanned by {by}', { time: moment(ticket.checkIn.at), by: ticket.checkIn.by })];
    case 'TICKET_REFUNDED':
      return [t('Returned or refunded'), t('This ticket is no longer valid.')];
    case 'TICKET_EXCHANGED':
      return [tc('door', 'Exchanged'), t('Ask for the new ticket.')];
    case 'TICKET_REISSUED':
      return [tc('door', 'Replaced'), t('Ask for the new ticket.')];
    case 'TICKET_BEING_REBOOKED':
      return [t('Being rebooked'), t('This ticket is valid again once the buyer releases the new seats, or their hold expires.')];
    case 'TICKET_CANCELLED':
      return [t('Booking cancelled'), t('This ticket is no longer valid.')];
    case 'WRONG_EVENT':
      return [t('Wrong date or event'), event ? t('This ticket is for {event}, {date}, {time}.', { event: event.name, date: date(event), time: clock(event) }) : ''];
    case 'WRONG_ENTRANCE':
      return body.rule ? [t('Not valid here'), t('{name} is an extra, and admits nobody. It is redeemed separately.', { name: body.item?.name ?? body.rule.id })] : [t('Not valid here'), t('This is an admission ticket. It is scanned at the door.')];
    case 'EVENT_CLOSED':
      return [t('This date is over'), t('Press Change event, and choose the current date. If this one is still running, choose it again.')];
    case 'TICKET_UNKNOWN':
      return [t('Not a valid ticket'), t('Scan it again, or type its short code.')];
    case 'RESERVATION_UNKNOWN':
      return [t('Booking not found'), t('The code is genuine. Ask the organiser.')];
    case 'SCAN_UNDONE':
      return [t('Check-in undone'), t('The ticket can be scanned again.')];
    default:
      return [t('The ticket could not be checked'), body.detail];
  }
}

/**
 * Checks the ticket in, and shows the outcome in the element that it returns.
 * @param {string} event
 * @param {string} code
 * @param {() => void} onChange a ticket was checked in, or that was undone
 * @returns {HTMLElement}
 */
export function scanCard(event, code, onChange) {
  const card = el('li', { class: 'scan' });

  /**
   * @param {'checking' | 'admit' | 'refuse' | 'unsure' | 'undone'} verdict
   * @param {[string, string]} words
   * @param {Ticket} [ticket]
   * @param {HTMLElement} [action]
   */
  function show(verdict, [heading, more], ticket, action) {
    const lines = [ticket?.test && t('Test booking: not paid with real money'), ticket && placeOf(ticket), ticket?.ticketTypeName].filter(Boolean);
    card.dataset.verdict = verdict;
    card.replaceChildren(
      ...[el('h2', { text: heading }), ...lines.map((text) => el('p', { class: 'what', text })), more && el('p', { text: more }), action].filter(Boolean),
    );
    if (verdict !== 'checking') say([heading, ...lines, more].filter(Boolean).join('. '), true);
  }

  /** @param {Ticket} ticket one that is checked in */
  function undoButton(ticket) {
    const undo = button(ticket.extra ? t('Undo redemption') : t('Undo check-in'), async () => {
      if (isBusy(undo) || !confirm(t('Undo this check-in? The ticket can then be used again.'))) return;
      busy(undo, true);
      try {
        await undoCheckIn(event, code, ticket.checkIn.scanId);
        show('undone', [t('Check-in undone'), t('The ticket can be scanned again.')], ticket);
        onChange();
      } catch (problem) {
        show('unsure', [t('The check-in was not undone'), explainRefusal(problem).join('. ')], ticket, problem.permanent ? undefined : undoButton(ticket));
      }
    });
    return undo;
  }

  async function scan() {
    show('checking', [t('Checking…'), '']);
    try {
      const { ticket } = await checkIn(event, code);
      show('admit', ticket.extra ? [t('Redeemed'), t('Not an admission ticket')] : [t('Admit'), ''], ticket, undoButton(ticket));
      setTimeout(() => card.classList.add('past'), admitsFor);
      onChange();
    } catch (problem) {
      const ticket = problem.body?.ticket;
      const action = !problem.permanent ? button(t('Scan again'), scan) : problem.code === 'ALREADY_CHECKED_IN' ? undoButton(ticket) : undefined;
      show(problem.permanent ? 'refuse' : 'unsure', explainRefusal(problem), ticket, action);
    }
  }

  scan();
  return card;
}
