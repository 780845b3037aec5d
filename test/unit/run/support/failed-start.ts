// Diagnoses a node that writes a log and then exits at its start.

import type { CheckResult, Diagnosis } from '../../../../checkers/checker.ts';
import type { Secrets } from '../../../../src/base/secrets/secrets.ts';
import { diagnoseNodes } from '../../../../src/run/node-findings/diagnose-nodes.ts';
import { PanicWatch } from '../../../../src/run/panics/watch.ts';

interface Options {
  readonly node?: string;
  readonly code?: number;
  readonly secrets?: Secrets;
}

/** A number in `log` is a silence of that many seconds. */
export function failedStart(
  log: Iterable<string | number>,
  { node = 'east', code = 1, secrets }: Options = {},
): Diagnosis | undefined {
  const watch = new PanicWatch({});
  let time = 0;
  watch.record(node, time, { kind: 'start' });
  for (const part of log) {
    if (typeof part === 'number') time += part * 1e9;
    else for (const text of part.split('\n')) watch.record(node, time, { kind: 'line', text });
  }
  watch.record(node, time, { kind: 'end', code, signal: null });
  const anomaly = { kind: 'exit-on-own-data', summary: '', ops: [], details: { node, time } };
  const failed: CheckResult = { verdict: 'invalid', anomalies: [anomaly] };
  const { restart } = diagnoseNodes(
    { panic: null, restart: failed, recovery: null, liveness: null },
    {
      ...{ watch, secrets, nodes: ['east', 'west'], isApplication: false, needsAllNodes: false },
      ...{ faults: [], crashes: [], recoverWithinMs: 20_000 },
    },
  );
  return restart?.verdict === 'invalid' ? restart.diagnoses?.[0] : undefined;
}
