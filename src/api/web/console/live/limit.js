// What limits the sale, in one sentence.
import { count, moment } from '../frame/index.js';
import { t } from '../frame/words.js';

/**
 * @param {any} limit `limitedBy` of the event's statistics
 * @param {string} timeZone
 * @returns {{text: string, tone?: import('../frame/parts.js').Tone}}
 */
export function limitSentence(limit, timeZone) {
  const [waiting, rate, configured] = [limit.waitingUsers, limit.usersPerMinute, limit.configuredUsersPerMinute].map((n) => count(n ?? 0));
  switch (limit.code) {
    case 'SUSPENDED':
      return { text: t('The event is suspended after a fault. Nothing can be booked until an administrator releases it.'), tone: 'bad' };
    case 'CLOSED':
      return { text: t('The sale is closed.') };
    case 'SOLD_OUT':
      return { text: t('Every seat is sold.') };
    case 'PAUSED':
      return { text: t('Admission is paused, with {waiting} in the queue.', { waiting }), tone: 'warn' };
    case 'DRAW':
      return { text: t('The raffle awaits its draw, with {waiting} in the queue.', { waiting }) };
    case 'NOT_OPEN':
      return { text: limit.opensAt ? t('The sale is not open yet; it is scheduled for {time}.', { time: moment(limit.opensAt, timeZone) }) : t('The sale is not open yet.') };
    case 'STOPPED':
      return { text: t('No seat can be sold until reconciliation has checked the sale.'), tone: 'bad' };
    case 'PROVIDER_DOWN':
      return { text: t('The payment provider does not answer, so buyers cannot pay.'), tone: 'bad' };
    case 'STOCK':
      return limit.available
        ? { text: t('Stock limits the sale: the seats that are left ({count}) are set aside for admitted buyers.', { count: count(limit.available) }) }
        : { text: t('Stock limits the sale: the seats that are left ({count}) are all held.', { count: count(limit.held) }) };
    case 'CAP':
      if (limit.setting === 'activeTtlSeconds')
        return { text: t('The timeout of visits limits admission: {count} places are held by visitors who do not use the site.', { count: count(limit.idleUsers) }), tone: 'warn' };
      if (limit.setting === 'claimWindowSeconds')
        return { text: t('Unused turns limit admission: {count} places wait for people who have not entered.', { count: count(limit.unclaimedUsers) }), tone: 'warn' };
      return { text: t('The cap of {count} admitted at once limits the sale, with {waiting} in the queue.', { count: count(limit.maxActiveUsers), waiting }) };
    case 'PROVIDER':
      return { text: t('The payment provider limits the sale to {rate} admissions a minute, instead of {configured}.', { rate, configured }), tone: 'warn' };
    case 'ADAPTIVE':
      return { text: t('The adaptive rate limits the sale to {rate} admissions a minute, instead of {configured}.', { rate, configured }), tone: 'warn' };
    case 'RATE':
      return { text: t('The rate of {rate} a minute limits the sale, with {waiting} in the queue.', { rate, waiting }) };
    case 'FAIR_SHARE':
      return { text: t('Only the slow lanes wait ({count}): their address or login is over its share.', { count: count(limit.slowedUsers) }), tone: 'warn' };
    case 'DEMAND':
      return { text: t('Nothing limits the sale: nobody has to wait.') };
    default:
      return { text: String(limit.code) };
  }
}
