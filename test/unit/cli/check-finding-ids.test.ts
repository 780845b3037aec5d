// The ids and headlines that `ordeal check` gives to small histories that were once misreported.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Json } from '../../../src/base/json.ts';
import type { RunResults } from '../../../src/results/run.ts';
import { findingsOfRun } from '../../../src/run/findings/findings.ts';
import { gateFindings, matches } from '../../../src/verdict/known.ts';
import { idOf, mergeFindings } from '../../../src/verdict/outcome.ts';
import { runCommand } from '../../support/command-line.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { historyOf } from '../checkers/diagnosis/lists/scripts.ts';

const folder = temporaryFolder('finding-ids');

interface Checked {
  readonly text: string;
  readonly results: RunResults;
}

async function check(workload: string, events: readonly object[]): Promise<Checked> {
  const path = join(folder, `${workload}.jsonl`);
  writeFileSync(path, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  const command = ['check', path, '--workload', workload];
  const { text } = await runCommand(command);
  const json = (await runCommand([...command, '--json'])).text;
  return { text, results: JSON.parse(json.slice(json.indexOf('{'))).results };
}

type Row = readonly [process: number, f: string, request: Json, response?: Json];

function eventsOf(rows: readonly Row[], key?: string): readonly object[] {
  return rows
    .flatMap(([process, f, request, response = request]) => [
      { type: 'invoke', process, f, key, value: request },
      { type: 'ok', process, f, key, value: response },
    ])
    .map((event, index) => ({ ...event, index, time: (index + 1) * 1e7 }));
}

function isAcceptedBy(signature: string, results: RunResults): boolean {
  const entry = { signature, expires: '2099-12-31', strict: false };
  const findings = mergeFindings(findingsOfRun(results));
  return gateFindings(findings, [entry], '2027-01-01').every(({ isAccepted }) => isAccepted);
}

it('names a stale read of register transactions, which its signature still accepts', async () => {
  const write = (key: number, value: number): Json => ['w', key, value];
  const read = (process: number, value: number): Row => [
    process,
    'txn',
    [['r', 1, null]],
    [['r', 1, value]],
  ];
  const { text, results } = await check(
    'rw-register',
    eventsOf([
      [0, 'txn', [write(1, 5)]],
      [1, 'txn', [write(2, 7), write(1, 6)]],
      read(2, 6),
      read(3, 5),
      read(2, 6),
    ]),
  );
  expect(text).toContain('stale-read: Reads are stale (1 occurrence)');
  expect(findingsOfRun(results).map(idOf)).toEqual(['stale-read']);
  expect(isAcceptedBy('rw-register/cyclic-versions', results)).toBe(true);
});

const DIRTY_READ = 'n0 x+1; n1 x+2 info; n0 x=1,2; n0 x+3; n0 x=1,3';

it('offers a dirty read as the cause if no missing write was acknowledged', async () => {
  const { text, results } = await check('list-append', historyOf(DIRTY_READ));
  expect(text).toContain('lost-write: Reads return uncommitted writes, or writes are lost');
  expect(text).toContain('the append of 2 to key x was lost, or read without being committed');
  expect(text).not.toMatch(/acknowledged/i);
  expect(isAcceptedBy('lost-write', results)).toBe(true);
});

it('shows the loss of an acknowledged write before an earlier dirty read', async () => {
  const { text } = await check('list-append', historyOf(`${DIRTY_READ}; n0 y+1; n0 y+2; n0 y=2`));
  expect(text).toContain('lost-write: Acknowledged writes are lost (2 occurrences)');
  expect(text).toContain('the append of 1 to key y was lost: 1 was acknowledged');
});

it('reports a decreasing token once, under the guarantee about tokens', async () => {
  const hold = (process: number, token: number): Row[] => {
    const owner = `o${process}`;
    return [
      [process, 'acquire', { owner, wait: false }, { owner, token }],
      [process, 'release', { owner }],
    ];
  };
  const { text, results } = await check('lock', eventsOf([...hold(0, 5), ...hold(1, 2)], 'lock1'));
  expect(text).toContain('token-regressed: Fencing tokens repeat or decrease (1 occurrence)');
  expect(text).toContain('violated guarantee (fencing): fencing tokens increase');
  expect(text).not.toMatch(/at most one holder|mutual-exclusion/);
  expect(results.checkers['fencing']).toMatchObject({ anomalies: [{ kind: 'token-not-grown' }] });
  expect(results.checkers['mutex']?.verdict).toBe('valid');
  expect(isAcceptedBy('token-regressed', results)).toBe(true);
  // A strict entry that matches nothing would fail the gate.
  const former = { signature: 'mutex/mutual-exclusion', expires: '2099-12-31', strict: true };
  expect(findingsOfRun(results).map((finding) => matches(former, finding))).toEqual([true]);
  expect(isAcceptedBy(former.signature, results)).toBe(false);
});

it('reports overlapping holders beside a decreasing token', async () => {
  const rows: Row[] = [
    [0, 'acquire', { owner: 'o0', wait: false }, { owner: 'o0', token: 5 }],
    [1, 'acquire', { owner: 'o1', wait: false }, { owner: 'o1', token: 2 }],
    [1, 'release', { owner: 'o1' }],
    [0, 'release', { owner: 'o0' }],
  ];
  const { results } = await check('lock', eventsOf(rows, 'lock1'));
  expect(results.checkers['mutex']).toMatchObject({ anomalies: [{ kind: 'mutual-exclusion' }] });
  expect(isAcceptedBy('token-regressed', results)).toBe(false);
});
