// Results with equal names, interrupted runs, and what a later check keeps.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Checker, CheckResult } from '../../../checkers/checker.ts';
import { setFullChecker } from '../../../checkers/set-full.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import { createRealClock } from '../../../src/base/clock.ts';
import { NO_MEASUREMENTS } from '../../../src/check/history-results.ts';
import { openHistory } from '../../../src/history/long-history.ts';
import type { Op } from '../../../src/history/types.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { createWork } from '../../../src/run/clients/create-work.ts';
import { violationsOf } from '../../../src/run/findings/signature.ts';
import { concludeHistory, type JudgedRun, recordedIn } from '../../../src/run/judging/judge.ts';
import { ViolationWatch } from '../../../src/run/judging/violation-watch.ts';
import { partsOf } from '../../support/bundled.ts';
import { runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const VALID: CheckResult = { verdict: 'valid' };
const INVALID: CheckResult = {
  verdict: 'invalid',
  anomalies: [{ kind: 'lost', summary: 'lost', ops: [] }],
};
const budget = { timeMsMax: 1, memoryBytesMax: 2 ** 30, now: () => 0 };
const read: Op = { index: 0, time: 0, type: 'invoke', process: 0, f: 'read', value: null };
const history: Op[] = [read, { ...read, index: 1, time: 1, type: 'ok' }];
const online = () => ({ push: () => ({ index: 0 }), advance: () => null });
const checker = (name: string, result: CheckResult): Checker => ({
  name,
  promise: null,
  check: () => result,
});

function runWith(
  checkers: Checker[],
  live: JudgedRun['live'] = {},
  measured: Partial<JudgedRun['measured']> = {},
): JudgedRun {
  const spec = runSpec({ availability: 1 });
  const { workload } = partsOf(spec);
  const create = (options) => ({ ...workload.create(options), checkers, required: [] });
  return {
    ...{ spec, live, plan: [], operations: workload.operations },
    work: createWork({ ...workload, create }, spec),
    measured: { ...NO_MEASUREMENTS, doubts: [], ...measured },
  };
}

it.each(['restart', 'recovery', 'node-reads', 'inside', 'availability', 'stats', '__proto__'])(
  'keeps all results named %s, also in a later check',
  async (name) => {
    for (const [custom, own] of [
      [VALID, INVALID],
      [INVALID, VALID],
    ] as const) {
      const live = { restart: own, recovery: own, 'node-reads': own, inside: own };
      const checkers = [checker(name, custom), checker(name, VALID), statsChecker];
      const run = runWith(checkers, live, {
        refusals: ['a native module'],
        omittedNemeses: ['kill'],
      });
      const results = await concludeHistory(history, run, budget);
      expect(Object.keys(results.checkers)).toHaveLength(8);
      expect(violationsOf(results)).toHaveLength(own === INVALID ? 4 : 1);
      const stored = { ...run, ...recordedIn(results, run.work) };
      expect(await concludeHistory(history, stored, budget)).toEqual(results);
    }
  },
);

it('keeps equal names in a history that is read from its file', async () => {
  const path = join(temporaryFolder('conclude'), 'history.jsonl');
  writeFileSync(path, history.map((op) => `${JSON.stringify(op)}\n`).join(''));
  const run = runWith([checker('same', INVALID), checker('same', VALID)]);
  const { checkers } = await concludeHistory(openHistory(path, {}), run, budget);
  expect(checkers).toMatchObject({ same: INVALID, 'same#2': VALID });
});

it('confirms an online violation with the checker that reported it', async () => {
  const checkers = [checker('same', VALID), { ...checker('same', INVALID), online }];
  const watch = new ViolationWatch(
    runWith(checkers).work.checkers,
    createRealClock(),
    () => undefined,
  );
  watch.push(read);
  const results = await concludeHistory(
    history,
    runWith(checkers, {}, { stopped: watch.stop }),
    budget,
  );
  expect(results).toMatchObject({ verdict: 'invalid', doubts: [], stopped: { checker: 'same#2' } });
});

it.each([
  [{}, 'unknown'],
  [{ needsCompleteRun: false }, 'invalid'],
  [{ online }, 'invalid'],
])('after an interruption, a violation from a checker with %o is %s', async (fields, verdict) => {
  const doubts = [{ code: 'interrupted', text: 'the run was interrupted' }] as const;
  const run = runWith([{ ...checker('custom', INVALID), ...fields }], {}, { doubts });
  expect((await concludeHistory(history, run, budget)).verdict).toBe(verdict);
});

it.each(['disk-full', 'record-lost', 'node-stuck'] as const)(
  'after %s, a loss counts only if the run reached its final reads',
  async (code) => {
    const verdictWith = async (phasesNs) => {
      const run = runWith(
        [checker('custom', INVALID)],
        {},
        { doubts: [{ code, text: '' }], phasesNs },
      );
      return (await concludeHistory(history, run, budget)).verdict;
    };
    expect([await verdictWith({}), await verdictWith({ final: 1 })]).toEqual([
      'unknown',
      'invalid',
    ]);
  },
);

it.each(['rw-register', 'write-skew', 'queue', 'lock', 'watch', 'files'])(
  'a violation of %s counts although the cluster did not recover',
  async (name) => {
    const { checkers } = createWork(bundled.workloads.get(name), runSpec({}));
    const failing = checkers
      .filter((one) => one !== statsChecker)
      .map((one) => ({ ...one, check: () => INVALID }));
    const run = runWith(failing, {}, { doubts: [{ code: 'no-recovery', text: '' }] });
    expect(violationsOf(await concludeHistory(history, run, budget))).toHaveLength(failing.length);
  },
);

it.each([
  ['a duplicate', [1, 1], {}, 'invalid'],
  ['a stale read', [], {}, 'unknown'],
  ['a stale read before failed final reads', [], { final: 9 }, 'unknown'],
  ['a loss in the only final read that succeeded', [], { final: 2 }, 'invalid'],
])('after failed final reads, %s gives its verdict', async (_, value, phasesNs, verdict) => {
  const events = [
    { type: 'invoke', f: 'add', value: 1 },
    { type: 'ok', f: 'add', value: 1 },
    { type: 'invoke', f: 'read' },
    { type: 'ok', f: 'read', value },
  ].map((event, index) => ({ ...event, index, time: index, process: 0 }));
  for (const codes of [['no-recovery', 'final-reads-failed'], ['final-reads-failed']]) {
    const doubts = codes.map((code) => ({ code, text: code }));
    const run = runWith([setFullChecker({ linearizable: false })], {}, { doubts, phasesNs });
    expect((await concludeHistory(events, run, budget)).verdict, codes.join()).toBe(verdict);
  }
});

it('is unknown if a refused feature may have caused a violation, also in a later check', async () => {
  const doubts = [{ code: 'not-simulated', text: 'the simulator refused TLS' }] as const;
  const stopped = { checker: 'custom', index: 0 } as JudgedRun['measured']['stopped'];
  const run = runWith([checker('custom', INVALID)], { inside: INVALID }, { doubts, stopped });
  const results = await concludeHistory(history, run, budget);
  expect(results.verdict).toBe('unknown');
  expect(results.doubts.map(({ text }) => text)).toEqual([
    doubts[0].text,
    expect.stringMatching(/^checker custom: .*not confirmed: lost/),
    expect.stringMatching(/^checker invariants: .*not confirmed: lost/),
  ]);
  const ofOlderRelease = { ...results, doubts, checkers: { custom: INVALID, inside: INVALID } };
  for (const stored of [results, ofOlderRelease]) {
    const again = { ...run, ...recordedIn(stored, run.work) };
    expect(await concludeHistory(history, again, budget)).toEqual(results);
  }
});
