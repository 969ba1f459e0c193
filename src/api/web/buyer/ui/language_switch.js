// The button that changes the language. That reloads the page, so whatever a reload would lose travels in the history entry.
import { language } from './format.js';
import * as store from '../client/store.js';

/** @param {HTMLElement} button */
export function offerOtherLanguage(button) {
  button.lang = language === 'ko' ? 'en' : 'ko';
  button.textContent = language === 'ko' ? 'English' : '한국어';
  button.hidden = false;
  button.addEventListener('click', () => {
    const fields = Array.from(document.querySelectorAll('input')).filter((field) => field.id && field.id !== 'card');
    store.setLanguage(button.lang);
    store.setTyped(Object.fromEntries(fields.map((field) => [field.id, field.value])));
    store.carryOverReload();
    location.reload();
  });
}

/** Puts back what the buyer had typed before the change. */
export function restoreTyped() {
  for (const [id, value] of Object.entries(store.typed() ?? {})) {
    const field = document.getElementById(id);
    if (field instanceof HTMLInputElement) field.value = value;
  }
  store.setTyped(null);
}
