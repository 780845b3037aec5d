// One history has the same ids in all of its checkers, and when it is read from a file.

import { expect, it } from 'vitest';
import type { CheckResult } from '../../../../checkers/checker.ts';
import { withClassifier } from '../../../../checkers/diagnosis/classifier.ts';
import { diagnoseResults } from '../../../../checkers/diagnosis/diagnose.ts';
import type { Hypothesis } from '../../../../checkers/diagnosis/hypotheses.ts';
import { OpsSink, PackedSink } from '../../../../src/history/import/event-sinks.ts';
import { sequence } from './replicated-histories.ts';

function fitting(...hypotheses: readonly Hypothesis[]): CheckResult {
  const anomalies = [{ kind: 'overlap', summary: '', ops: [] }];
  const occurrences = [{ hypotheses, assumption: '', ops: [] }];
  return withClassifier({ verdict: 'invalid', anomalies }, () => ({ occurrences, rest: [] }));
}

it('a tie joins a hypothesis that another checker needs', async () => {
  const results = {
    tied: fitting('lost-grant', 'refused-release-applied'),
    certain: fitting('lost-grant'),
    unrelated: fitting('lost-release', 'stale-read'),
  };
  const limits = { timeMsMax: 1_000, memoryBytesMax: 1e9, now: () => 0 };
  expect(await diagnoseResults(results, limits)).toMatchObject({
    tied: { diagnoses: [{ id: 'lost-grant', alsoFits: ['refused-release-applied'] }] },
    certain: { diagnoses: [{ id: 'lost-grant' }] },
    unrelated: { diagnoses: [{ id: 'lost-release-or-stale-read' }] },
  });
});

it('imported events keep their nodes', () => {
  const history = sequence(['add', 1, 'n1'], ['add', 2, 'n2'], ['add', 3, 'n1']);
  for (const sink of [new OpsSink(), new PackedSink()]) {
    for (const { key, value, error, ...op } of history)
      sink.push({ ...op, key, value, error, isRefused: false, line: op.index + 1 });
    expect([...sink.finish()]).toEqual(history);
  }
});
