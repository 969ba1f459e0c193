// The wording for courses leaves no word of a ticket sale.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

/** The messages of the buyer page in a file of po/, by context and id. The template lacks those of the seat map. */
function messagesOf(name) {
  const blocks = readFileSync(new URL(`../../po/${name}`, import.meta.url), 'utf8').split('\n\n');
  const field = (block, keyword) => JSON.parse(block.match(new RegExp(`^${keyword} (".*")$`, 'm'))?.[1] ?? '""');
  const ofPage = blocks.slice(1).filter((block) => !block.includes('buyer/seats/') && (!/Shown in/.test(block) || /Shown in:.*(queue|purchase)/.test(block)));
  return new Map(ofPage.map((block) => [`${field(block, 'msgctxt')}|${field(block, 'msgid')}`, field(block, String.raw`msgstr(?:\[0\])?`)]));
}

const [template, korean, wordings] = ['sluice.pot', 'ko.po', 'wordings.po'].map(messagesOf);
const vocabulary = JSON.parse(readFileSync(new URL('ticket_vocabulary.json', import.meta.url), 'utf8'));
const sellsTickets = (text) => new RegExp(`${vocabulary.en}|${vocabulary.ko}`, 'i').test(text.replace(/\{\w+\}/g, ''));

/** The sentences of what a registration does not have: money, seats, ticket types, QR codes, quantities and other dates. */
const otherFeatures = new RegExp(
  [
    /\bpa(y|id)|price|cost|charged|refund|\bcard|\bbank|\bshop|box office|^Free$|Booking fee|Settled by|has to check it/,
    /^On its way$|^Choose again and try|^Contact the organiser|held (for you )?until|^Your order is stored/, // only after a payment
    /seat|ticket type|of the type/,
    /entrance|unused tickets|as PDF|Print tickets|^Your tickets$|^Ticket |^Test booking$|^Short code|QR code/,
    /^One (fewer|more)|^Quantity|^At most|^(Also a|A)vailable|of \{\w+\} (still )?available/,
    /replaces|take back|other date|^To rebook|Buy it|as well$|^Exchange or return$|^Return some$/,
  ]
    .map((part) => part.source)
    .join('|'),
  'i',
);

test('a student meets no word of a ticket sale, also in errors', () => {
  const sentences = [...template.keys()].filter((key) => key.startsWith('|')).map((key) => key.slice(1));
  const said = sentences.flatMap((sentence) => {
    const instead = wordings.get(`courses|${sentence}`);
    return instead ? [instead, korean.get(`courses|${instead}`)] : otherFeatures.test(sentence) ? [] : [sentence, korean.get(`|${sentence}`)];
  });
  assert.ok(said.length > 1_000);
  assert.deepEqual(said.filter(sellsTickets), []);
});
