// Checks dashboards against the types that Grafana generates from its schema.
//   node grafana_types.mjs MODULES-FOLDER
// Reads a JSON array of dashboards, and prints an array with the errors of each.
import { json } from 'node:stream/consumers';
import { typeErrors } from './type_errors.mjs';

const [folder] = process.argv.slice(2);
const dashboards = await json(process.stdin);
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

console.log(JSON.stringify(typeErrors(folder, prelude, dashboards.map(statements), { module: 'esnext' })));
