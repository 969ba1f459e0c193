// Checks TypeScript statements against the types of Stripe's SDK, with `Stripe` and a client `stripe` in scope.
//   node stripe_types.mjs MODULES-FOLDER
// Reads a JSON array of one-line statements, and prints an array with the errors of each.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { json } from 'node:stream/consumers';

const [folder] = process.argv.slice(2);
const ts = createRequire(`${folder}/`)('typescript');
const statements = await json(process.stdin);
const file = `${folder}/statements.mts`; // exists only in memory
const source = ["import Stripe from 'stripe'; declare const stripe: Stripe;", ...statements].join('\n');

const options = { strict: true, noEmit: true, skipLibCheck: true, types: [], lib: ['lib.es2022.d.ts'],
                  target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext };
const host = ts.createCompilerHost(options);
host.readFile = (name) => {
  if (name === file) return source;
  const text = ts.sys.readFile(name);
  // The SDK's enums also accept any other string, which would hide a wrong value.
  return name.endsWith('/shared.d.ts') ? text.replace(/type OtherString = [^;]*;/, 'type OtherString = never;') : text;
};

const errors = statements.map(() => []);
for (const diagnostic of ts.getPreEmitDiagnostics(ts.createProgram([file], options, host))) {
  const message = ts.flattenDiagnosticMessageText(diagnostic.messageText, ' ');
  const line = diagnostic.file?.fileName === file ? diagnostic.file.getLineAndCharacterOfPosition(diagnostic.start).line : 0;
  assert.ok(line > 0, message);
  errors[line - 1].push(message);
}
console.log(JSON.stringify(errors));
