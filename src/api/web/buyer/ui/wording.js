// The pages are written for ticket sales. A wording replaces their sentences for another kind of event.
import { siteWords } from './site_words.js';

/**
 * By the English sentence, what to say instead in English and in Korean; null keeps a language's own.
 * @typedef {Record<string, (string | null)[]>} Words
 */

/** @type {Record<string, Words>} */
const wordings = { site: siteWords };
/** @type {string | undefined} */
let current;

/** @type {(name: string, words: Words) => void} */
export const addWording = (name, words) => void (wordings[name] = words);

/** @param {string | undefined} name undefined: tickets */
export function useWording(name) {
  current = name;
}

/** The wording in effect. One whose words are still loading is not. */
export const wording = () => wordings[current] && current;

/**
 * For one event's part of a page that lists several.
 * @template T
 * @param {string | undefined} name
 * @param {() => T} draw
 */
export function inWording(name, draw) {
  const before = current;
  current = name;
  try {
    return draw();
  } finally {
    current = before;
  }
}

/** @type {(english: string, language: string) => string | null | undefined} */
export const reworded = (english, language) => wordings[current]?.[english]?.[Number(language === 'ko')];
