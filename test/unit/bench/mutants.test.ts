import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { HALVES, pathOf } from '../../../bench/mutants/halves.ts';
import {
  instrument,
  mutableFiles,
  readSystemFile,
  SWITCH,
} from '../../../bench/mutants/instrument.ts';
import { root } from '../../support/imports.ts';

const PROGRAM = `
for (const n of [1, 2]) if (n > 1) seen.push(n); else seen.push(0);
if (bugs.planted) throw new Error();
seen.push(0);
`;

it('changes one condition or statement for each mutant, and none without one', () => {
  const { text, ids } = instrument('a.ts', PROGRAM, 10);
  const run = (number) => {
    const context = { seen: [], bugs: {}, process: { env: { [SWITCH]: number } } };
    runInNewContext(text, context);
    return context.seen.join(' ');
  };
  expect(run(undefined)).toBe('0 2 0');
  expect(Object.fromEntries(ids.map((id, index) => [id, run(`${10 + index}`)]))).toEqual({
    'a.ts: never n > 1': '0 0 0',
    'a.ts: always n > 1': '1 2 0',
    'a.ts: omit seen.push(n);': '0 0',
    'a.ts: omit seen.push(0);': '2 0',
    'a.ts: omit seen.push(0); (2)': '0 2',
  });
});

it('lists only mutants that the source has, each in one half', () => {
  const all = new Set(
    mutableFiles(root).flatMap(({ file }) => instrument(file, readSystemFile(root, file)).ids),
  );
  const listed = HALVES.flatMap((half) =>
    Object.keys(JSON.parse(readFileSync(pathOf(half), 'utf8')).mutants),
  );
  expect(new Set(listed).size).toBe(600);
  expect(listed.filter((id) => !all.has(id))).toEqual([]);
});
