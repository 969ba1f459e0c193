// Finds names as people type them: in any case, with or without spaces and accents, and in Korean also by an unfinished
// syllable ("잘" on the way to "자료") or by initial consonants ("ㅈㄹㄱㅈ" for "자료구조").

const initials = [...'ㄱㄲㄴㄷㄸㄹㅁㅂㅃㅅㅆㅇㅈㅉㅊㅋㅌㅍㅎ'];
// Compound letters are listed as the keys that make them.
const vowels = 'ㅏ ㅐ ㅑ ㅒ ㅓ ㅔ ㅕ ㅖ ㅗ ㅗㅏ ㅗㅐ ㅗㅣ ㅛ ㅜ ㅜㅓ ㅜㅔ ㅜㅣ ㅠ ㅡ ㅡㅣ ㅣ'.split(' ');
const finals = 'ㄱ ㄲ ㄱㅅ ㄴ ㄴㅈ ㄴㅎ ㄷ ㄹ ㄹㄱ ㄹㅁ ㄹㅂ ㄹㅅ ㄹㅌ ㄹㅍ ㄹㅎ ㅁ ㅂ ㅂㅅ ㅅ ㅆ ㅇ ㅈ ㅊ ㅋ ㅌ ㅍ ㅎ'.split(' ');
// An input method joins two consonants that are typed in a row, where they can end a syllable.
const pairs = new Map([...'ㄳㄵㄶㄺㄻㄼㄽㄾㄿㅀㅄ'].map((pair, i) => [pair, finals.filter((keys) => keys.length === 2)[i]]));

/** @param {string} text */
const decomposed = (text) =>
  text.replace(/[ㄳ-ㅄ]/g, (letter) => pairs.get(letter) ?? letter).normalize('NFKD').toLowerCase().replace(/[^\p{L}\p{N}+#]/gu, '');

/** @param {string} letters decomposed */
const keysOf = (letters) =>
  letters.replace(/[\u1100-\u11c2]/g, (jamo) => {
    const code = jamo.charCodeAt(0);
    return initials[code - 0x1100] ?? vowels[code - 0x1161] ?? finals[code - 0x11a8] ?? jamo;
  });

/**
 * @param {string} text
 * @returns {{keys: string, initials: string}} what `matcher` compares
 */
export function searchable(text) {
  const letters = decomposed(text);
  return { keys: keysOf(letters), initials: keysOf(letters.replace(/[\u1161-\u11c2]/g, '')) };
}

/**
 * @param {string} query
 * @returns {(text: ReturnType<typeof searchable>) => boolean} whether a text has every word of the query
 */
export function matcher(query) {
  const words = query.split(/\s+/).map((word) => keysOf(decomposed(word)));
  const areInitials = words.map((word) => /^[ㄱ-ㅎ]+$/.test(word));
  return (text) => words.every((word, i) => (areInitials[i] ? text.initials : text.keys).includes(word));
}
