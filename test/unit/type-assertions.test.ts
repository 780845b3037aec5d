// `npm run typecheck` covers the source only. A few tests assert what the compiler accepts or
// rejects, so this test compiles those files.

import ts from 'typescript-6';
import { expect, it } from 'vitest';
import { onDisk, readSource, root, sourcesIn } from '../support/imports.ts';

const TYPE_ASSERTION = /^\s*(\/\/ @ts-expect-error|expectTypeOf\b)/m;

it('the type assertions in tests hold', () => {
  const files = sourcesIn('test')
    .filter((path) => TYPE_ASSERTION.test(readSource(path)))
    .map(onDisk);
  const { config } = ts.readConfigFile(onDisk('tsconfig.json'), ts.sys.readFile);
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
  const program = ts.createProgram(files, {
    ...options,
    pathsBasePath: root,
    incremental: false,
    noImplicitAny: false,
  });
  const problems = files
    .flatMap((path) => program.getSemanticDiagnostics(program.getSourceFile(path)))
    .map(({ file, start, messageText }) => {
      const { line } = file.getLineAndCharacterOfPosition(start);
      return `${file.fileName}:${line + 1}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`;
    });
  expect(files).not.toEqual([]);
  expect(problems).toEqual([]);
});
