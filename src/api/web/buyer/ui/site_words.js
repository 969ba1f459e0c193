// A queue in front of a site sells nothing, so its pages speak of no sale and of no other events.
import { t } from './format.js';

const instead = new Map([
  [t`The sale opens in`, t`Entry begins in`],
  [t`The sale has ended`, t`Entry is closed`],
  [t`The sale is postponed`, t`Entry is postponed`],
  [t`Your turn is kept until the sale opens.`, t`Your turn is kept until entry begins.`],
  [t`drawn when the sale opens`, t`drawn when entry begins`],
  [t`Your bookings are kept. To book more, join the line again.`, t`To use the site again, join the line again.`],
  [t`Whoever joins before the sale opens has the same chance: positions are drawn by lot.`, t`Whoever joins before entry begins has the same chance: positions are drawn by lot.`],
  [t`The opening is delayed. You can join here as soon as the sale begins.`, t`The opening is delayed. You can join here as soon as entry begins.`],
  [t`The opening is delayed. You can join the line already.`, t`Entry is delayed. You can join the line already.`],
  [t`The opening is delayed. You stay in line.`, t`Entry is delayed. You stay in line.`],
  [t`Everybody inside still has time to choose: you may have to wait a little.`, t`The site is full: you may have to wait a little.`],
  [t`Closed`, t`Entry is closed`],
  [t`Not on sale yet`, t`Not open yet`],
  [t`The sale has not begun.`, t`Entry has not begun.`],
  [t`The sale has not begun yet.`, t`Entry has not begun.`],
  [t`You can join the line already. People are let in when the sale opens, in the order in which they joined.`, t`You can join the line already. People are let in when entry begins, in the order in which they joined.`],
  [t`The sale is paused. Nobody is let in for now, and you keep your position.`, t`Nobody is let in for now, and you keep your position.`],
  [t`The sale has ended. Nobody else is let in.`, t`Nobody else is let in.`],
  [t`The sale is closed.`, t`Nobody else is let in.`],
  [t`This sale is moving to another server.`, t`The server is restarting.`],
  [t`This event no longer exists.`, t`This line no longer exists.`],
  [t`Your time to choose is over.`, t`Your visit has ended.`],
  [t`Come back when it opens.`, t`Try the site again later.`],
  [t`Look at the other events.`, t`Try the site again later.`],
  [t`Go back to the events.`, t`Try the site again later.`],
  [t`Try again: nothing is booked twice.`, t`Try again.`],
  [t`Try again in a moment; nothing is booked twice.`, t`Try again.`],
]);

let isSite = false;

/** @param {boolean} is whether the page shows such a queue */
export function speakOfSite(is) {
  isSite = is;
}

export const speaksOfSite = () => isSite;

/** @param {string} text as it is said of a sale */
export const worded = (text) => (isSite && instead.get(text)) || text;
