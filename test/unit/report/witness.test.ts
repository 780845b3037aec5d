import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Op } from '../../../src/history/types.ts';
import { labelOf } from '../../../src/report/failure/witness.ts';
import { readWitnessContext } from '../../../src/report/stored/read-witness.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { resultsWith } from './support/results.ts';

// A write times out, and its value reappears a minute later.
const history: Op[] = [
  { index: 0, time: 6e9, type: 'invoke', process: 0, f: 'write', value: 1, node: 'n1' },
  { index: 1, time: 8e9, type: 'info', process: 0, f: 'write', value: 1 },
  { index: 2, time: 66e9, type: 'invoke', process: 1, f: 'read', node: 'n2' },
  { index: 3, time: 67e9, type: 'ok', process: 1, f: 'read', value: 1 },
];
const results = resultsWith({
  checkers: { a: { verdict: 'invalid', anomalies: [{ kind: 'odd', summary: '', ops: [0, 3] }] } },
  faults: [5, 30].map((at) => ({
    id: `f${at}`,
    kind: 'partition',
    injectedAt: at * 1e9,
    healedAt: (at + 6) * 1e9,
    resolved: { kind: 'partition', cut: [{ from: 'n1', to: 'n2' }] },
    evidence: { effective: true, summary: '', mechanism: '', measurements: null },
  })),
});

const logged = (second: number, text: string) => ({ time: second * 1e9, event: 'output', text });
const routine = Array.from({ length: 800 }, (_, at) => logged(at / 10, `served request ${at}`));

function contextOf(lines: readonly { time: number }[], bytesMax?: number) {
  const directory = temporaryFolder('witness');
  mkdirSync(join(directory, 'nodes'));
  const write = (file: string, all: readonly { time: number }[]) =>
    writeFileSync(
      join(directory, file),
      all
        .toSorted((a, b) => a.time - b.time)
        .map((line) => `${JSON.stringify(line)}\n`)
        .join(''),
    );
  write('nodes/n1.log', [...routine, ...lines]);
  const roles = { 1: 'leader', 7: 'leader', 10: 'follower', 40: 'leader', 65: null };
  write(
    'status.jsonl',
    Object.entries(roles).map(([at, role]) => ({ time: Number(at) * 1e9, node: 'n1', role })),
  );
  const { periods, isSampled } = readWitnessContext(directory, results, history, bytesMax);
  return {
    isSampled,
    periods: periods.map((events) => events.map((each) => `${labelOf(each)}: ${each.text}`)),
  };
}

it('shows the faults, role changes and rare lines around each operation', () => {
  const burst = Array.from({ length: 900 }, (_, at) => logged(66.5, `retry ${at} failed`));
  expect(
    contextOf([logged(9.8, 'leadership lost (7)'), logged(35, 'compacted'), ...burst]),
  ).toEqual({
    isSampled: false,
    periods: [
      [
        'fault: f5 partition n1 → n2, until 11.000s',
        'witness: #0 process 0: write 1 → unknown, at 8.000s',
        'log ×1: leadership lost (7)',
        'role: leader → follower',
      ],
      [
        'role: leader → no response',
        'witness: #2 process 1: read → 1, at 67.000s',
        'log ×900: retry 0 failed',
      ],
    ],
  });
});

it('keeps the five rarest messages of an operation', () => {
  const words = ['one', 'two', 'three', 'four', 'five', 'six'];
  const { periods } = contextOf([...words.map((word) => logged(7, word)), logged(35, 'one')]);
  expect(periods.flat().filter((text) => text.startsWith('log'))).toEqual(
    words.slice(1).map((word) => `log ×1: ${word}`),
  );
});

it('reads only samples of a large log, and the lines nearest to each operation', () => {
  const { periods, isSampled } = contextOf(
    [logged(8.05, 'leadership lost'), logged(12.5, 'not sampled')],
    8_000,
  );
  expect(isSampled).toBe(true);
  expect(periods.flat().filter((text) => text.startsWith('log'))).toEqual([
    'log ×1: leadership lost',
  ]);
});

it('is empty for a run without faults, statuses and logs', () => {
  const { periods } = readWitnessContext(
    temporaryFolder('witness'),
    { ...results, faults: [] },
    history,
  );
  expect(periods).toEqual([]);
});
