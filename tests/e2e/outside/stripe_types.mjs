// Checks TypeScript statements against the types of Stripe's SDK, with `Stripe` and a client `stripe` in scope.
//   node stripe_types.mjs MODULES-FOLDER
// Reads a JSON array of one-line statements, and prints an array with the errors of each.
import { globSync, readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { typeErrors } from './type_errors.mjs';

const [folder] = process.argv.slice(2);
const prelude = "import Stripe from 'stripe'; declare const stripe: Stripe;";
// The SDK's enums also accept any other string, which would hide a wrong value.
const replaced = globSync(`${folder}/node_modules/stripe/**/shared.d.ts`)
  .map((file) => [file, readFileSync(file, 'utf8').replace(/type OtherString = [^;]*;/, 'type OtherString = never;')]);

console.log(JSON.stringify(typeErrors(folder, prelude, await json(process.stdin), { module: 'nodenext', replaced })));
