// The tickets below a buyer's own reservation. They are loaded again whenever the booking has changed.
import { button, el } from '../ui/dom.js';
import { t } from '../ui/format.js';
import { problemBox } from '../ui/parts.js';
import * as store from '../client/store.js';
import { loadTickets } from './calls.js';
import { ticketPanel } from './ticket_panel.js';

/**
 * @param {HTMLElement} root the view; while it has tickets, only they are printed
 * @param {{id: string, token: string, signal: AbortSignal}} booking
 */
export function ownTickets(root, { id, token, signal }) {
  const node = el('section', { class: 'tickets', hidden: true });
  let shown = '';

  /**
   * @param {any} order null: it is not confirmed, and has no tickets
   * @param {any} event
   */
  async function show(order, event) {
    const hasAny = order && (event.tickets || event.contact || store.storedTickets(id));
    const wanted = hasAny ? JSON.stringify([order.updatedAt, order.items, order.seats, order.quantity, event.startsAt]) : '';
    if (wanted === shown) return;
    shown = wanted;
    node.hidden = !hasAny;
    node.replaceChildren();
    root.classList.remove('has-tickets');
    if (!hasAny) return;
    try {
      const booked = await loadTickets(id, token, signal);
      if (shown !== wanted) return;
      node.replaceChildren(...ticketPanel(booked, event, { token, signal, isBuyer: true }));
      root.classList.toggle('has-tickets', booked.tickets.length > 0);
    } catch (problem) {
      if (signal.aborted || shown !== wanted) return;
      const box = problemBox();
      node.replaceChildren(box.node);
      box.show(problem, button(t`Load tickets`, () => ((shown = ''), show(order, event))));
    }
  }

  return { node, show };
}
