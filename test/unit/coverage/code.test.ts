import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { mergeCode, writeLcov } from '../../../src/cli/coverage/code.ts';
import { unreachedRanges } from '../../../src/coverage/code/line-counts.ts';
import { hashOfSource, SourceLines } from '../../../src/coverage/code/source-lines.ts';
import { readCode, storeCode } from '../../../src/coverage/code/stored-code.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const SOURCE = '/* A\n comment. */\nif (ready) {\n  never(); // A gap.\n}\nalways();\n';

function sourceFile(): string {
  const path = join(temporaryFolder('code'), 'program.js');
  writeFileSync(path, SOURCE);
  return path;
}

it.each([
  ['no source map', SOURCE],
  ['a missing map', `${SOURCE}//# sourceMappingURL=gone.map`],
  ['a malformed map', `${SOURCE}//# sourceMappingURL=data:application/json;base64,e30`],
  [
    'minified code',
    transformSync(SOURCE, { minify: true, sourcemap: 'inline', sourcefile: 'program.js' }).code,
  ],
])('counts original lines with %s', (_, text) => {
  const gap = text.indexOf('never()');
  const ranges = [
    { startOffset: 0, endOffset: text.length, count: 2 },
    { startOffset: gap, endOffset: gap + 'never()'.length, count: 0 },
  ];
  const files = new SourceLines(() => true).count({ url: sourceFile(), text, ranges });
  expect(files.map(({ lines }) => lines)).toEqual([{ 3: 2, 4: 0, 6: 2 }]);
});

it('a range of unreached lines ends only at a reached line', () => {
  const lines = { 1: 0, 4: 0, 5: 1, 10: 0 };
  expect(unreachedRanges({ path: '', sha256: '', lines }).map(String)).toEqual(['1,4', '10,10']);
});

it('sums runs of the same version of a file, and never those of different versions', () => {
  const path = sourceFile();
  const current = hashOfSource(path) ?? expect.fail();
  const runs = [current, current, 'other'].map((sha256, index) => ({
    system: 'a',
    storedAt: `200${index}`,
    files: [{ path, sha256, lines: { 3: 10 ** index } }],
  }));
  expect(mergeCode(runs)).toMatchObject({
    files: [{ lines: { 3: 11 } }],
    notes: [expect.stringContaining('other versions')],
  });
  writeFileSync(path, 'edited();');
  expect(mergeCode(runs)).toMatchObject({
    files: [{ lines: { 3: 100 } }],
    notes: [expect.stringContaining('has changed')],
  });
});

it('reports a corrupt file, missing coverage and an unwritable tracefile', () => {
  const folder = temporaryFolder('code');
  storeCode(folder, 'a', [{ path: '/a.js', sha256: '', lines: { 1: -1 } }]);
  expect(() => readCode(folder)).toThrow(/code-coverage.json: .*lines/);
  expect(() => writeLcov(folder, [])).toThrow('none of these runs recorded code coverage');
  expect(() => writeLcov(folder, [{ system: 'a', storedAt: '', files: [] }])).toThrow(
    'cannot write',
  );
});
