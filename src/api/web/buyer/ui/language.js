// The page's language: chooses it among an event's, loads its messages, and translates the event's own names.
import { browser } from '../../connection/platform.js';
import { request } from '../../connection/request.js';
import * as store from '../client/store.js';
import { sleep } from './dom.js';
import { isRightToLeft, keyOf, shortKey, translator, versionOf } from './messages.js';
import { wording } from './wording.js';

/** @typedef {import('../items.js').Language} Language */

/** @type {Language[]} those of an event that lists none */
export const usualLanguages = [{ tag: 'en' }, { tag: 'ko' }];
const waitMax = 5_000; // nobody misses the queue for want of a translation
const nodesTried = 6;

/** Some browsers report tags such as "en_US" or "C", which Intl refuses. */
function validTags(/** @type {string | null} */ tag) {
  try {
    return [new Intl.Locale(tag.replace(/_/g, '-')).toString()];
  } catch {
    return [];
  }
}

const wished = [...(navigator.languages ?? []), navigator.language].flatMap(validTags);

/** "zh-Hant" for "zh-TW". */
function writtenForm(/** @type {string} */ tag) {
  const full = new Intl.Locale(tag).maximize();
  return `${full.language}-${full.script}`;
}

/** @type {(tags: string[], among: Language[]) => Language | undefined} */
const firstMatch = (tags, among) =>
  tags.map((tag) => among.find((one) => one.tag === tag) ?? among.find((one) => writtenForm(one.tag) === writtenForm(tag))).find(Boolean);

/** @type {Language[]} what the buyer can choose among */
export let offered = [];
/** The tag of the page's words. */
export let language = '';
/** The tag of its numbers, money and dates. */
export let locale = '';

/** @type {Language[]} all of the event's, if it lists any */
let listed = [];
/** @type {Language} */
let current;
/** @type {Record<string, import('./messages.js').Messages>} by `sourceOf` */
const catalogues = {};
/** @type {Map<string, Promise<void>>} by path */
const downloads = new Map();
const wantedParts = new Set(['queue']);
let onLate = () => {};

const sourceOf = (/** @type {Language} */ { tag, messages }) => (messages ? `${tag}.${messages}` : tag);

/**
 * Call `loadMessages` next.
 * @param {Language[]} [languages] an event's
 * @param {boolean} [isPurchase] leaves out the languages that cover only the queue
 */
export function useLanguages(languages, isPurchase = false) {
  listed = languages ?? [];
  const covering = (languages ?? usualLanguages).filter((one) => !(isPurchase && one.queueOnly));
  offered = covering.length ? covering : [{ tag: 'en' }];
  const chosen = firstMatch([store.language(), languages && new URLSearchParams(location.search).get('lang')].flatMap(validTags), offered);
  current = chosen ?? firstMatch(wished, offered) ?? offered[0];
  language = current.tag;
  // Without a choice, a French browser gets English words and French dates.
  locale = (chosen || languages ? wished.find((tag) => writtenForm(tag) === writtenForm(language)) : wished[0]) ?? language;
  document.documentElement.lang = language;
  document.documentElement.dir = isRightToLeft(language) ? 'rtl' : 'ltr';
}

/** @type {(path: string, source: string, part: string) => Promise<void>} */
async function download(path, source, part) {
  for (let tried = 1; tried <= nodesTried; ++tried) {
    try {
      const { body } = await request(browser, 'GET', new URL(path, location.origin + location.pathname).href, { expect: 'messages', hedge: true });
      for (const [key, text] of Object.entries(body.messages)) (catalogues[source] ??= {})[part === 'staff' ? keyOf(part, key) : key] = text;
      return;
    } catch (problem) {
      if (problem.status !== 404) break;
      await sleep(100 * tried); // a node of another version has other catalogues
    }
  }
  downloads.delete(path);
}

/** @param {Promise<void>} arrival */
async function untilLate(arrival) {
  if (!(await Promise.race([arrival.then(() => true), sleep(waitMax)]))) arrival.then(() => onLate());
}

/** The paths of the messages that the page uses, for a copy that works offline. */
export const messagePaths = () => [...downloads.keys()];

/**
 * Loads these parts of the catalogue, and all that were asked for before, in the present language. Never fails: English stands in.
 * @param {...string} parts `queue` is always loaded. `purchase`, `staff`, or a wording
 */
export async function loadMessages(...parts) {
  for (const part of parts) if (part) wantedParts.add(part);
  const source = sourceOf(current);
  const needed = [...wantedParts].filter((part) => source !== 'en' || part === 'courses' || part === 'site');
  await Promise.all(
    needed.map((part) => {
      const path = `pages/messages.${part === 'site' ? 'queue' : part}.${source}.json`;
      return downloads.get(path) ?? downloads.set(path, untilLate(download(path, source, part))).get(path);
    }),
  );
}

/** @param {() => void} listener hears of messages that arrived after `loadMessages` had stopped waiting */
export function onLateMessages(listener) {
  onLate = listener;
}

/** @param {() => string | undefined} variant the context of messages that replace the usual ones */
export function pageTranslator(variant) {
  const find = (/** @type {string} */ key) => catalogues[sourceOf(current)]?.[key] ?? catalogues[sourceOf(current)]?.[shortKey(key)];
  return translator((key) => find(keyOf(variant(), key)) ?? find(key), () => ({ language, locale }));
}

/** Call these when a text is shown, not when a module loads: language and wording depend on the event. */
export const { t, tc, tn } = pageTranslator(wording);

/** A message from staff, in the page's language if it has several. */
export const ownVersion = (/** @type {string} */ text) => versionOf(text, listed.map((one) => one.tag), language);

/** @typedef {{id?: string, languages?: Language[], blocks?: unknown}} Described */

/** @type {(event?: Described) => Language | undefined} */
const languageAt = (event) => (event?.languages ?? store.languagesAt(event?.id))?.find((one) => one.tag === language);

/** @type {(names: Record<string, string> | undefined, name: string) => string} */
const translated = (names, name) => (typeof names?.[name] === 'string' ? names[name] : name);

/** @type {(name: string, event?: Described) => string} A name of the event in the page's language. */
export const localName = (name, event) => translated(languageAt(event)?.names, name);

/**
 * @template {Described} T
 * @param {T} event
 * @returns {T} with its names and its description in the page's language
 */
export function localised(event) {
  const { names, descriptionUrl } = languageAt(event) ?? {};
  /** @type {(key: string, value: unknown) => unknown} */
  const translate = (key, value) => (['name', 'venue', 'description'].includes(key) && typeof value === 'string' ? translated(names, value) : value);
  const copy = names ? { ...JSON.parse(JSON.stringify(event), translate), blocks: event.blocks } : event; // as on the hall's signs
  return descriptionUrl ? { ...copy, descriptionUrl } : copy;
}

useLanguages();
