// browser_support.mjs PACKAGES [FOLDER]: checks the scripts and style sheets of FOLDER (src/api/web) against MDN's compatibility data.
// PACKAGES has the node_modules of tests/e2e/outside/package.json. Syntax needs no check, since esbuild rewrites it.
import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, extname, resolve } from 'node:path';

const oldest = { safari_ios: 15, samsunginternet_android: 16 };
const oldestFor = (file) => (file.includes('/console/') ? { ...oldest, safari_ios: 15.4 } : oldest); // the console uses <dialog>

// Features that a file may use although one of those browsers lacks them, and what happens there.
const optional = {
  '*.css': {
    'css.properties.align-content.start': 'ignored: a little more space between lines',
    'css.properties.appearance': 'prefixed where it matters',
    'css.properties.cursor': 'a phone has none',
    'css.properties.forced-color-adjust': 'no forced colours on iOS',
    'css.at-rules.media.forced-colors': 'the same',
    'css.properties.overscroll-behavior-x': 'ignored',
    'css.properties.text-wrap': 'ignored: unbalanced headings',
    'css.properties.user-select': 'prefixed',
    'css.selectors.focus-visible': "the browser's own focus ring",
  },
  'docs.css': { 'css.properties.overflow-wrap.anywhere': 'ignored: long paths scroll' },
  'seats.css': { 'css.selectors.has': 'a focus ring after a tap, too; less scroll padding' },
  'choice.css': { 'css.selectors.has': 'less scroll padding, and a taller header' },
  'checkout.css': { 'css.selectors.has': 'less scroll padding' },
  'calling.js': { 'api.Notification': 'tested for; the sound remains' },
  'camera.js': { 'api.BarcodeDetector': "tested for; the phone's camera app opens the code's link" },
  'chart.js': { 'api.CloseWatcher': 'not used: destroy() is a method of Chart.js' },
  'embed.js': {
    'api.CSSStyleSheet.CSSStyleSheet': 'tested for; a style element instead',
    'api.CSSStyleSheet.replaceSync': 'the same',
    'api.ShadowRoot.adoptedStyleSheets': 'the same',
  },
  'platform.js': {
    'api.BroadcastChannel': 'tested for; hidden tabs poll',
    'api.Navigator.locks': 'tested for; a phone freezes hidden tabs anyway',
    'api.LockManager.request': 'the same',
  },
  'stream_share.js': { 'api.BroadcastChannel': 'the same' },
};

const [packages, folder = 'src/api/web'] = process.argv.slice(2);
const require = createRequire(resolve(packages, 'package.json'));
const data = require('@mdn/browser-compat-data');
const { API } = require('typescript/sync');
const ts = require('typescript/ast');

const entryAt = (path) => path.split('.').reduce((at, name) => (at && Object.hasOwn(at, name) ? at[name] : undefined), data);

/** The browsers that lack the feature, or have it only behind a flag or under another name. */
function lacking(path, versions = oldest) {
  const { support } = entryAt(path).__compat;
  const isUsable = (how, version) =>
    !how.flags && !how.prefix && !how.alternative_name && parseFloat(String(how.version_added).replace('≤', '')) <= version;
  return Object.keys(oldest).filter((browser) => {
    const ways = [support[browser]].flat();
    return !ways.some((how) => isUsable(how, versions[browser])) || ways.every((how) => how.version_removed);
  });
}

const faults = new Set();

function use(file, line, path) {
  const browsers = entryAt(path)?.__compat ? lacking(path, oldestFor(file)) : [];
  if (!browsers.length) return;
  if (Object.keys({ ...optional[basename(file)], ...optional[`*${extname(file)}`] }).some((name) => `${path}.`.startsWith(`${name}.`))) return;
  faults.add(`${file}:${line}: ${path} is missing in ${browsers.map((name) => `${name} ${oldestFor(file)[name]}`).join(' and ')}`);
}

// ---- scripts ----

/** The paths of all members of all interfaces, by name. */
const members = new Map();
for (const group of ['api', 'javascript.builtins'])
  for (const [owner, entries] of Object.entries(entryAt(group)))
    for (const name of Object.keys(entries)) members.set(name, [...(members.get(name) ?? []), `${group}.${owner}.${name}`]);

function checkScripts(files) {
  using api = new API();
  const program = api.createProgram(files, { allowJs: true, noEmit: true, strict: false, target: ts.ScriptTarget.ESNext, types: [] });
  const { checker } = program.getProject();
  const declarationsOf = (symbol) => symbol.declarations.map((handle) => handle.resolve());
  const isBuiltIn = (symbol) => declarationsOf(symbol).some((one) => program.isSourceFileDefaultLibrary(one.getSourceFile()));
  const globalPaths = (name) => [`api.${name}`, `api.Window.${name}`, `javascript.builtins.${name}`];

  const ownMethods = new Set();
  const noteMethods = (node) => {
    const value = ts.isShorthandPropertyAssignment(node) ? checker.getShorthandAssignmentValueSymbol(node)?.valueDeclaration?.resolve() : node.initializer;
    const isProperty = ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node);
    if (ts.isMethodDeclaration(node) || (isProperty && value && ts.isFunctionLike(value))) ownMethods.add(node.name.text);
    node.forEachChild(noteMethods);
  };
  files.forEach((file) => noteMethods(program.getSourceFile(file)));

  /** A member is listed under the type of its object, or under the base type or mixin that declares it. */
  function memberPaths(access) {
    const name = access.name.text;
    const symbol = checker.getSymbolAtLocation(access.name);
    if (!symbol) {
      // The type is unknown. A call is a fault if no interface has had such a method for long enough.
      const isCall = ts.isCallExpression(access.parent) && access.parent.expression === access;
      const paths = isCall && !ownMethods.has(name) ? (members.get(name) ?? []) : [];
      return paths.every((path) => entryAt(path).__compat && lacking(path).length) ? paths.slice(0, 1) : [];
    }
    if (!isBuiltIn(symbol)) return [];
    const object = access.expression.getText().split('.').pop();
    if (['window', 'globalThis'].includes(object)) return globalPaths(name);
    const type = checker.getApparentType(checker.getNonNullableType(checker.getTypeAtLocation(access.expression)));
    const owners = [object, type.getSymbol()?.name, ...declarationsOf(symbol).map((one) => one.parent.name?.text)];
    const paths = owners.flatMap((owner = '') => [
      `api.${owner}.${name}${owner === object && /^[A-Z]/.test(object) ? '_static' : ''}`,
      `javascript.builtins.${owner.replace(/^Readonly|Constructor$/, '').replace(/^(Uint|Int|Float)\d+Array$/, 'TypedArray')}.${name}`,
    ]);
    return paths.filter(entryAt).slice(0, 1);
  }

  function pathsOf(node) {
    if (ts.isPropertyAccessExpression(node)) return memberPaths(node);
    if (ts.isRegularExpressionLiteral(node)) return /\(\?<[=!]/.test(node.text) ? ['javascript.regular_expressions.lookbehind_assertion'] : [];
    if (ts.isCallExpression(node) && ['el', 'document.createElement'].includes(node.expression.getText())) return [`html.elements.${node.arguments[0].text}`];
    if (!ts.isIdentifier(node) || node.parent.name === node) return [];
    const symbol = checker.getSymbolAtLocation(node);
    if (symbol && !isBuiltIn(symbol)) return [];
    return [...globalPaths(node.text), ...(ts.isNewExpression(node.parent) ? [`api.${node.text}.${node.text}`] : [])];
  }

  for (const file of files) {
    const source = program.getSourceFile(file);
    const visit = (node) => {
      for (const path of pathsOf(node)) use(file, source.getLineAndCharacterOfPosition(node.getStart()).line + 1, path);
      node.forEachChild(visit);
    };
    visit(source);
  }
}

// ---- style sheets ----

const cssFeatures = [
  [/^\s*([a-z][a-z-]*):\s/g, (name) => `css.properties.${name}`],
  [/^\s*([a-z][a-z-]*): ([a-z-]+);/g, (name, value) => `css.properties.${name}.${value}`],
  [/@([a-z-]+)/g, (name) => `css.at-rules.${name}`],
  [/@media.*\(([a-z-]+):/g, (name) => `css.at-rules.media.${name}`],
  [/:([a-z][a-z-]*)/g, (name) => `css.selectors.${name}`],
  [/([a-z][a-z-]*)\(/g, (name) => `css.types.${name}`],
  [/([a-z][a-z-]*)\(/g, (name) => `css.types.color.${name}`],
  [/\d([dsl])v[hw]\b/g, (kind) => `css.types.length.viewport_percentage_units_${{ d: 'dynamic', s: 'small', l: 'large' }[kind]}`],
];

function checkStyles(file) {
  const text = readFileSync(file, 'utf8').replace(/\/\*[^]*?\*\//g, (comment) => comment.replace(/.+/g, ''));
  text.split('\n').forEach((line, i) => {
    for (const [pattern, pathOf] of cssFeatures) for (const [, ...parts] of line.matchAll(pattern)) use(file, i + 1, pathOf(...parts));
  });
}

checkScripts(globSync(`${folder}/**/*.js`));
globSync(`${folder}/**/*.css`).forEach(checkStyles);
for (const fault of faults) console.error(fault);
if (faults.size) console.error('Use an older feature, or give it a fallback and list it in tools/linters/browser_support.mjs.');
process.exit(faults.size ? 1 : 0);
