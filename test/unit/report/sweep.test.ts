// The result of a sweep in a terminal, and its sequence diagram.

import { expect, it } from 'vitest';
import type { TracedCall } from '../../../src/faults/vocabulary/point.ts';
import { sequenceDiagram } from '../../../src/report/html/drawings/sequence.ts';
import { plainText } from '../../../src/report/line.ts';
import { terminalSweep } from '../../../src/report/sweep/terminal.ts';
import { isSelected } from '../../../src/run/points/selection.ts';
import type { SweepResults } from '../../../src/sweep/types.ts';
import { sampleSweep } from '../../support/sweep-results.ts';

function printed(results: SweepResults, isVerbose = false): string {
  const sweep = { results, directory: 'D', page: null, repeats: ['REPEAT'], resume: 'RESUME' };
  return terminalSweep(sweep, isVerbose).map(plainText).join('\n');
}

it('names the violations and the gaps in coverage', () => {
  expect(printed(sampleSweep(2_000))).toMatchInlineSnapshot(`
    "invalid  1 violation found in shop (sweep of calls on sim, 2 runs, 12.0s, seed 1)
      4,003 faults at 2,001 points: 2 violated, 2,000 left to try, 1 not reached again, 2,000 passed
      checkers: charged-once invalid, stats valid
      incomplete: the time limit was reached
      note: app → mail is encrypted

    1. \`charged-once\` fails if the reply to \`COMMIT\` after \`INSERT INTO charges\` is lost (app → db, in order)
       order 7 has 2 rows
       confirmed with this fault alone on a fresh cluster (run-2)
       also if app is killed on completing \`COMMIT\` after \`INSERT INTO charges\` (app → db, in order)
       Repeat  REPEAT

    Left to try
      p0  \`UPDATE t0\` after \`INSERT INTO charges\` (app → db, in refund-0): kill
      p1  \`UPDATE t1\` after \`INSERT INTO charges\` (app → db, in refund-0): kill
      p2  \`UPDATE t2\` after \`INSERT INTO charges\` (app → db, in refund-0): kill
      and 1,997 more, listed in the report

    Not reached again
      c0ffee  \`COMMIT\` after \`INSERT INTO charges\` (app → db, in order): hold

    Files   D
    Resume  RESUME"
  `);
});

it('lists every point with --verbose', () => {
  expect(printed(sampleSweep(9), true).match(/^ {2}p\d /gm)).toHaveLength(18);
});

it('distinguishes points with one description, in words that --only accepts', () => {
  const call = (name) => ({ from: 'app', to: 'db', name });
  const swept = (id, earlier, cause) => {
    const path = [...earlier, 'find'].map(call);
    const point = { kind: 'calls', id, phase: 'action', call: call('update'), path };
    return { point, cause, trials: { kill: 'pending' } };
  };
  const points = [
    swept('p1', []),
    swept('p2', ['update']),
    swept('p3', ['tag']),
    swept('p4', ['tag']),
    swept('p5', [], sampleSweep().violations[0].faults[0]),
  ];
  const texts = printed({ ...sampleSweep(), points }, true).match(/`update` after.*(?=: kill)/g);
  expect(texts.map((text) => text.split(')')[1])).toEqual([
    '',
    ' [repeated]',
    ' [via `tag`, point p3]',
    ' [via `tag`, point p4]',
    ' [following lost-reply at `COMMIT`]',
  ]);
  expect(points.every((each, at) => isSelected(each, 'kill', { only: [texts[at]] }))).toBe(true);
});

it('states a restriction next to the verdict', () => {
  const selection = { only: ['INSERT INTO'], shard: { index: 2, count: 3 } };
  expect(printed({ ...sampleSweep(), verdict: 'valid', selection })).toMatch(
    /^valid .*, restricted to --shard 2\/3 --only 'INSERT INTO'/,
  );
});

it('keeps the faulted call in the diagram of a long request', () => {
  const calls = Array<TracedCall>(1_000).fill({ from: 'a', to: 'b', name: 'GET', reply: 'ok' });
  const faulted: TracedCall = { from: 'a', to: 'b', name: 'SET', reply: 'ok', fault: 'kill' };
  const { markup } = sequenceDiagram([...calls, faulted, ...calls], '');
  expect(markup).toMatch(/class="call faulted".*>SET \(a killed\)</);
  expect(markup.match(/975 more calls/g)).toHaveLength(2);
});
