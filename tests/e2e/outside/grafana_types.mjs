// Checks dashboards against the types that Grafana generates from its schema.
//   node grafana_types.mjs MODULES-FOLDER
// Reads a JSON array of dashboards, and prints an array with the errors of each.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { json } from 'node:stream/consumers';

const [folder] = process.argv.slice(2);
const ts = createRequire(`${folder}/`)('typescript');
const dashboards = await json(process.stdin);
const file = `${folder}/dashboards.ts`; // exists only in memory
const types = './node_modules/@grafana/schema/dist/types';
const prelude = [
  `import type { Dashboard, Panel, RowPanel } from '${types}';`,
  `import type { Options as stat } from '${types}/raw/composable/stat/panelcfg/x/types.gen';`,
  `import type { Options as timeseries } from '${types}/raw/composable/timeseries/panelcfg/x/types.gen';`,
  // JSON has the values of string enums, which TypeScript does not accept in their place.
  'type Json<T> = T extends string ? `${T}` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;',
].join(' ');

function statements(dashboard) {
  const is = (value, type) => `(${JSON.stringify(value)} satisfies Json<${type}>);`;
  return [is({ ...dashboard, panels: [] }, 'Dashboard'),
          ...dashboard.panels.map((p) => (p.type === 'row' ? is(p, 'RowPanel') : is(p, 'Panel') + is(p.options, `Partial<${p.type}>`)))].join(' ');
}

const source = [prelude, ...dashboards.map(statements)].join('\n');
const options = { strict: true, noEmit: true, skipLibCheck: true, types: [], lib: ['lib.es2022.d.ts'], target: ts.ScriptTarget.ES2022,
                  module: ts.ModuleKind.ESNext, moduleResolution: ts.ModuleResolutionKind.Bundler };
const host = ts.createCompilerHost(options);
host.readFile = (name) => (name === file ? source : ts.sys.readFile(name));

const errors = dashboards.map(() => []);
for (const diagnostic of ts.getPreEmitDiagnostics(ts.createProgram([file], options, host))) {
  const message = ts.flattenDiagnosticMessageText(diagnostic.messageText, ' ');
  const line = diagnostic.file?.fileName === file ? diagnostic.file.getLineAndCharacterOfPosition(diagnostic.start).line : 0;
  assert.ok(line > 0, message);
  errors[line - 1].push(message);
}
console.log(JSON.stringify(errors));
