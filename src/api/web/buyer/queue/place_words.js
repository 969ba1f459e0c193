// What the waiting page says about the deadlines of a queue entry, and about its end.
import { showsWaitLimit } from '../../connection/deadlines.js';
import { moment, spokenTime, t } from '../ui/format.js';

/** @typedef {import('../../connection/documents.js').QueueEntry} QueueEntry */

/**
 * @param {QueueEntry} entry that waits
 * @param {{now: number, waitLimit: number}} page
 */
export function deadlinesText(entry, page) {
  const toEnter = entry.keptAwaySeconds ?? entry.claimWindowSeconds;
  return [
    toEnter && t('When it is your turn, you have {duration} to enter.', { duration: spokenTime(toEnter * 1000) }),
    showsWaitLimit(entry, page) && t('If you have not entered by {time}, you lose your position.', { time: moment(page.waitLimit) }),
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * @param {Pick<QueueEntry, 'state' | 'endReason'>} entry
 * @returns {string[] | undefined} a heading and a text, if it has ended
 */
export function endWords({ state, endReason }) {
  const again = t('You can join again at the end of the line.');
  /** @type {Record<string, string[]>} */
  const words = {
    WAIT_LIMIT: [t('You have lost your position'), `${t('The longest waiting time ended before you entered.')} ${again}`],
    AWAY: [t('Your turn has passed'), `${t('You were away when your turn came, and did not return in time.')} ${again}`],
    TURN_MISSED: [t('Your turn has passed'), t('You did not enter in time. You can join again at the end of the line.')],
    VISIT_OVER: [t('Your turn has passed'), `${t('You were let in, and the time for your visit has ended.')} ${again}`],
    REMOVED: [t('You have lost your position'), t('Staff have removed everybody at your network address from the line. Contact them if that is a mistake.')],
    LISTED: [t('You are on the waiting list'), t('You no longer need to wait in this line.')],
    EXPIRED: [t('You have lost your position'), again],
    LEFT: [t('You left the line'), again],
    COMPLETED: [t('Your visit is complete'), t('Your bookings are kept. To book more, join the line again.')],
  };
  return words[endReason ?? ''] ?? words[state];
}
