// Fields, forms and buttons that wait for the node.
import { busy, button, el, isBusy } from '../../buyer/ui/dom.js';
import { actions } from './parts.js';
import { isAbort, problemNote } from './problems.js';

let fieldCount = 0;

/**
 * A labelled input, select (`options`) or text area (`multiline`). Other properties become attributes.
 * @param {string} label
 * @param {{name: string, hint?: string, options?: string[][], multiline?: boolean, [attribute: string]: any}} properties
 * @returns {HTMLElement}
 */
export function field(label, { hint, options, multiline, value, ...attributes }) {
  const id = attributes.id ?? `field-${++fieldCount}`;
  const tag = options ? 'select' : multiline ? 'textarea' : 'input';
  const choices = (options ?? []).map(([choice, text]) => el('option', { value: choice, text }));
  const control = el(tag, { autocomplete: 'off', 'aria-describedby': hint && `${id}-hint`, ...attributes, id }, choices);
  if (value !== undefined && value !== null) control.value = value;
  const help = hint ? el('small', { id: `${id}-hint`, class: 'muted', text: hint }) : null;
  return el('div', { class: attributes.type === 'checkbox' ? 'field check' : 'field' }, el('label', { for: id, text: label }), control, help);
}

/**
 * Runs a task unless the button's last one still runs.
 * @param {HTMLElement} control
 * @param {() => unknown} task
 * @param {(note: HTMLElement) => void} showProblem
 */
async function work(control, task, showProblem) {
  if (isBusy(control)) return;
  busy(control, true);
  try {
    await task();
  } catch (error) {
    if (!isAbort(error)) showProblem(problemNote(error));
  }
  busy(control, false);
}

/**
 * @param {import('./parts.js').Content[]} fields
 * @param {string} submitText
 * @param {(values: Record<string, string>) => unknown} run what it throws appears in the form
 * @param {{danger?: boolean, buttons?: Node[]}} [options]
 * @returns {HTMLFormElement}
 */
export function form(fields, submitText, run, options = {}) {
  const { danger, buttons = [] } = options;
  const submitter = el('button', { type: 'submit', class: danger ? 'danger' : 'main', text: submitText });
  const problem = el('div', { class: 'form-problem' });
  const submit = (/** @type {Event} */ e) => {
    e.preventDefault();
    problem.replaceChildren();
    const values = /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(node)));
    work(submitter, () => run(values), (note) => problem.append(note));
  };
  /** @type {HTMLFormElement} */
  const node = el('form', { on: { submit } }, fields, problem, actions(submitter, buttons));
  return node;
}

/**
 * A button for what needs no confirmation. An error stays at the bottom of the window until it is clicked or the view is left.
 * @param {string} text
 * @param {() => unknown} run
 * @param {object} [attributes]
 * @returns {HTMLElement}
 */
export function actionButton(text, run, attributes) {
  const toast = document.getElementById('toast');
  const click = () => {
    toast.replaceChildren();
    work(node, run, (note) => toast.append(note));
  };
  /** @type {HTMLElement} */
  const node = button(text, click, attributes);
  return node;
}
