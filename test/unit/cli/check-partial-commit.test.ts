// The id `partial-commit` in the output of `ordeal check`, and the known entries that accept it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { diagnoseResults } from '../../../checkers/diagnosis/diagnose.ts';
import { listAppendChecker } from '../../../checkers/elle/list-append.ts';
import type { History } from '../../../src/history/types.ts';
import { findingsOfRun } from '../../../src/run/findings/findings.ts';
import { gateFindings } from '../../../src/verdict/known.ts';
import { idOf } from '../../../src/verdict/outcome.ts';
import { runCommand } from '../../support/command-line.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { historyOf, LIMITS } from '../checkers/diagnosis/lists/scripts.ts';

const folder = temporaryFolder('partial-commit');

/** Transaction #2 appends 2 to x and y. All later reads have it in x, and none in y. */
function halfCommit(outcome: string, more: string = ''): History {
  const script = `n0 x+1 y+1; n1 x+2 y+2 ${outcome}; n0 x=1,2 y=1; n0 x+3 y+3; n0 x=1,2,3 y=1,3`;
  return historyOf(script + more).map(({ node: _, ...op }) => op);
}

it.each([
  ['ok', 'strict-serializable'],
  ['ok', 'read-committed'],
  ['info', 'strict-serializable'],
  ['info', 'read-committed'],
])('names a half commit with the outcome %s under %s', async (outcome, model) => {
  const path = join(folder, `${outcome}-${model}.jsonl`);
  writeFileSync(
    path,
    `${halfCommit(outcome)
      .map((op) => JSON.stringify(op))
      .join('\n')}\n`,
  );
  const flags = ['--workload', 'list-append', '--consistency', model];
  const { text } = await runCommand(['check', path, ...flags]);
  expect(text).toContain('partial-commit: A transaction takes effect only in part (1 occurrence)');
  expect(text).toMatch(/valid if the transaction #2 .* its append of 2 to key y is missing/);
});

it.each([
  [['list-append/G-single-item'], ['list-append/G-single-item']],
  [['list-append/G-single-item', 'list-append/partial-commit'], ['list-append/G-single-item']],
  [['partial-commit'], ['partial-commit']],
])('beside a read skew, the entries %j accept only %j', async (signatures, accepted) => {
  const history = halfCommit('ok', '; n3 a+1 b+1 | n2 a=1 b=; n2 a=1 b=1');
  const checker = listAppendChecker({ consistency: ['snapshot-isolation'] });
  const results = { [checker.name]: await checker.check(history, LIMITS) };
  const findings = findingsOfRun({ checkers: await diagnoseResults(results, LIMITS) });
  expect(findings.map(idOf)).toEqual(['partial-commit', 'list-append/G-single-item']);
  const entries = signatures.map((signature) => ({
    signature,
    expires: '2099-01-01',
    strict: false,
  }));
  const gated = gateFindings(findings, entries, '2027-01-01');
  expect(gated.filter(({ isAccepted }) => isAccepted).map(idOf)).toEqual(accepted);
});
