// Checks TypeScript in memory.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';

/** The errors of each one-line statement. `folder` has the node_modules, and `replaced` lists [path, text] for files there. */
export function typeErrors(folder, prelude, statements, { module, replaced = [] }) {
  const require = createRequire(`${folder}/`);
  const { API } = require('typescript/sync');
  const { createFileSystemLayer } = require('typescript/fs');
  const file = `${folder}/statements.mts`;
  using api = new API();
  const { options } = api.parseCommandLine(['--strict', '--noEmit', '--skipLibCheck', '--lib', 'es2022', '--target', 'es2022', '--module', module]);
  const snapshot = api.createSnapshot({
    fileSystem: createFileSystemLayer([[file, [prelude, ...statements].join('\n')], ...replaced]),
    createPrograms: [{ rootFiles: [file], compilerOptions: options }],
  });
  const [program] = snapshot.operation.createdPrograms;

  const textOf = ({ text, messageChain = [] }) => [text, ...messageChain.map(textOf)].join(' ');
  const errors = statements.map(() => []);
  for (const diagnostic of [...program.getProgramDiagnostics(), ...program.getSyntacticDiagnostics(), ...program.getSemanticDiagnostics()]) {
    const line = diagnostic.fileName === file ? diagnostic.startPosition.line : 0;
    assert.ok(line > 0, textOf(diagnostic));
    errors[line - 1].push(textOf(diagnostic));
  }
  return errors;
}
