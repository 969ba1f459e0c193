// Form controls that several views of the purchase share.
import { el } from '../ui/dom.js';
import { count, t } from '../ui/format.js';
import { problemBox } from '../ui/parts.js';
import * as store from '../client/store.js';

/**
 * @param {string} text
 * @param {HTMLElement} control
 */
export const labelled = (text, control) => el('label', { class: 'field' }, el('span', { text }), control);

/**
 * @param {string} text
 * @param {HTMLElement} box a checkbox
 */
export const ticked = (text, box) => el('label', { class: 'tick' }, box, el('span', { text }));

/**
 * @param {HTMLSelectElement} node
 * @param {[string | number, string][]} options values with their texts
 * @param {string | number | undefined} value the first option if there is no such value
 */
export function setOptions(node, options, value) {
  // A phone closes a list that is replaced while it is open.
  const isSame = options.length === node.length && options.every(([, text], i) => node.options[i].textContent === text);
  if (!isSame) node.replaceChildren(...options.map(([one, text]) => el('option', { value: one, text })));
  node.selectedIndex = Math.max(0, options.findIndex(([one]) => String(one) === String(value)));
}

/**
 * @param {[string | number, string][]} options
 * @param {string | number | undefined} value
 * @param {(value: string) => void} [onChange]
 * @param {object} [props]
 * @returns {HTMLSelectElement}
 */
export function select(options, value, onChange, props) {
  const node = el('select', props);
  setOptions(node, options, value);
  node.addEventListener('change', () => onChange?.(node.value));
  return node;
}

/**
 * @param {number} first
 * @param {number} last
 * @returns {[number, string][]}
 */
export const numbers = (first, last) => Array.from({ length: last - first + 1 }, (_, i) => [first + i, count(first + i)]);

/**
 * Says beside the field what is wrong with it, until it changes.
 * @param {HTMLInputElement} input
 * @param {{text: string, next: string}} words
 * @returns {false}
 */
export function refuseField(input, words) {
  const box = problemBox();
  box.node.id = `${input.id}-error`;
  document.getElementById(box.node.id)?.remove();
  input.after(box.node);
  input.setAttribute('aria-invalid', 'true');
  input.addEventListener('input', () => (input.removeAttribute('aria-invalid'), box.node.remove()), { once: true });
  box.show(words);
  input.focus();
  return false;
}

/**
 * The field for the buyer's e-mail address.
 * @param {import('../items.js').Sale} event
 * @param {string} purpose
 * @returns {{node: HTMLElement, value: () => string | undefined, check: (refused?: {body?: any}) => boolean} | null}
 *   null if the event asks for none
 */
export function emailField(event, purpose) {
  if (!['optional', 'required'].includes(event.contact)) return null;
  const required = event.contact === 'required';
  const input = el('input', { id: 'email', name: 'email', type: 'email', autocomplete: 'email', maxlength: 254, required, 'aria-describedby': 'email-help', value: store.email(event.id) || (store.person()?.email ?? '') });
  input.addEventListener('input', () => store.setEmail(event.id, input.value));
  return {
    node: el(
      'div',
      { class: 'field' },
      el('label', { for: 'email', text: required ? t('E-mail address') : t('E-mail address (optional)') }),
      input,
      el('p', { id: 'email-help', class: 'muted small', text: event.mailUnavailable ? '' : purpose }),
    ),
    value: () => input.value.trim() || undefined,
    /** False, after saying so, if the address is missing or malformed, or if it is why the node `refused`. */
    check(refused) {
      const isValid = refused ? !JSON.stringify(refused.body?.errors ?? '').includes('"/email"') : input.checkValidity();
      return isValid || refuseField(input, { text: input.value ? t('This is not a valid e-mail address.') : t('An e-mail address is required.'), next: t('Enter one like name@example.org.') });
    },
  };
}

/**
 * The field for the name in which the buyer books.
 * @param {import('../items.js').Sale} event
 * @returns {ReturnType<typeof emailField>} null if the event asks for none
 */
export function nameField(event) {
  if (!['optional', 'required'].includes(event.buyerName)) return null;
  const required = event.buyerName === 'required';
  const input = el('input', { id: 'buyer-name', name: 'name', type: 'text', autocomplete: 'name', maxlength: 60, required, value: store.buyerName(event.id) });
  input.addEventListener('input', () => store.setBuyerName(event.id, input.value));
  return {
    node: el('div', { class: 'field' }, el('label', { for: 'buyer-name', text: required ? t('Name') : t('Name (optional)') }), input),
    value: () => input.value.trim() || undefined,
    check(refused) {
      const isValid = refused ? !JSON.stringify(refused.body?.errors ?? '').includes('"/name"') : !required || Boolean(input.value.trim());
      return isValid || refuseField(input, { text: t('Enter your name.'), next: t('The organiser finds your booking by it.') });
    },
  };
}
