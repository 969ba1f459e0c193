// The wordings replace sentences that exist, and the one for courses leaves no word of a ticket sale.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import test from 'node:test';
import { courseWords } from '../../src/api/web/buyer/courses/course_words.js';
import { korean as purchase } from '../../src/api/web/buyer/purchase/korean.js';
import { korean as tickets } from '../../src/api/web/buyer/tickets/korean.js';
import { korean as page } from '../../src/api/web/buyer/ui/korean.js';
import { siteWords } from '../../src/api/web/buyer/ui/site_words.js';
import { addWording, inWording, reworded, useWording, wording } from '../../src/api/web/buyer/ui/wording.js';

const korean = { ...page, ...purchase, ...tickets }; // words_test.py checks that these are the sentences in use
const vocabulary = JSON.parse(readFileSync(new URL('ticket_vocabulary.json', import.meta.url), 'utf8'));
const sellsTickets = (text) => new RegExp(`${vocabulary.en}|${vocabulary.ko}`, 'i').test(text);

/** The sentences of what a registration does not have: money, seats, ticket types, QR codes, quantities and other dates. */
const otherFeatures = new RegExp(
  [
    /\bpa(y|id)|price|cost|charged|refund|\bcard|\bbank|\bshop|box office|^Free$|Booking fee|Settled by|has to check it/,
    /^On its way$|^Choose again and try|^Contact the organiser|held (for you )?until|^Your order is stored/, // only after a payment
    /seat|ticket type|of the type/,
    /entrance|unused tickets|as PDF|Print tickets|^Your tickets$|^Ticket |^Short code|QR code/,
    /^One (fewer|more)|^Quantity|^At most|^(Also a|A)vailable|of \{.\} (still )?available/,
    /replaces|take back|other date|move your booking|Buy it|as well$|^Exchange or return$|^Return some$/,
  ]
    .map((part) => part.source)
    .join('|'),
  'i',
);

for (const [name, words] of Object.entries({ site: siteWords, courses: courseWords }))
  test(`the wording "${name}" replaces sentences of the pages, and keeps to their gaps`, () => {
    for (const [sentence, replacements] of Object.entries(words)) {
      assert.ok(sentence in korean, `not in use: ${sentence}`);
      for (const gap of replacements.join().match(/\{\d\}/g) ?? []) assert.ok(sentence.includes(gap), sentence);
    }
  });

test('a student meets no word of a ticket sale, also in errors', () => {
  const met = Object.keys(korean).filter((sentence) => sentence in courseWords || !otherFeatures.test(sentence));
  const said = met.flatMap((sentence) => [courseWords[sentence]?.[0] ?? sentence, courseWords[sentence]?.[1] ?? korean[sentence]]);
  assert.deepEqual(said.filter(sellsTickets), []);
});

test('no module translates a reworded sentence while it loads', () => {
  const folder = new URL('../../src/api/web/buyer/', import.meta.url);
  for (const file of readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.js')))
    for (const [table] of readFileSync(new URL(file, folder), 'utf8').matchAll(/^(export )?const \w+ = [[{](.*;$|[^]*?^[\]}];)/gm))
      for (const [, sentence] of table.replace(/async mount[^]*/, '').matchAll(/\bt`([^`]*)`/g)) assert.ok(!(sentence in courseWords || sentence in siteWords), `${file}: ${sentence}`);
});

test('a wording takes effect when its words have loaded, and a part of a page can have another', () => {
  useWording('courses');
  assert.deepEqual([wording(), reworded('Book', 'en')], [undefined, undefined]);
  addWording('courses', courseWords);
  assert.deepEqual([wording(), reworded('Book', 'en'), reworded('Book', 'ko')], ['courses', 'Register', '수강신청']);
  assert.equal(inWording(undefined, () => reworded('Book', 'en')), undefined);
  assert.equal(wording(), 'courses');
});
