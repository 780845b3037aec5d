// A run in a few lines: what each client and each fault did, in order. For runs small enough to be
// read whole.

import { formatMoment } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { findingsOf } from '../failure/account.ts';
import { insideDetails } from '../failure/anomaly-details.ts';
import { faultText } from '../faults.ts';
import { type Line, span } from '../line.ts';
import { operationsAt, outcomeText, processText, requestText } from '../operations.ts';

interface Happening {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly line: Line;
}

/** An invariant names no operations, so only the last few before its violation are shown. */
const OPERATIONS_BEFORE_INVARIANT = 5;

/** One line for each operation, where it was invoked, and two for each fault. */
export function storyLines(history: History, results: RunResults): Line[] {
  const operations = operationsOf(history);
  const faults = results.faults.flatMap(faultHappenings);
  const [first] = findingsOf(results);
  const inside = first === undefined ? null : insideDetails(first);
  if (first === undefined || inside === null) return inOrder([...operations, ...faults]);
  const { kind, summary } = first.anomaly;
  const violation: Happening = { time: inside.time, line: [span('invalid', kind), `: ${summary}`] };
  const shown = operations
    .filter(({ time }) => time <= inside.time)
    .slice(-OPERATIONS_BEFORE_INVARIANT);
  const lines = inOrder([...shown, ...faults, violation]);
  const hidden = operations.length - shown.length;
  if (hidden === 0) return lines;
  return [...lines, [span('dim', `${count(hidden, 'more operation')} in history.jsonl`)]];
}

function inOrder(happenings: Happening[]): Line[] {
  happenings.sort((a, b) => a.time - b.time);
  return happenings.map(({ time, line }) => [
    span('dim', `${formatMoment(time).padStart(9)}  `),
    ...line,
  ]);
}

function operationsOf(history: History): Happening[] {
  const all = history.map((op) => op.index);
  return operationsAt(history, all).map((operation) => {
    const { invoke, completion } = operation;
    const until = completion === null ? '' : `, at ${formatMoment(completion.time)}`;
    return {
      time: invoke.time,
      line: [
        `${processText(operation)}  `,
        span('strong', requestText(operation)),
        ` → ${outcomeText(operation)}`,
        span('dim', until),
      ],
    };
  });
}

function faultHappenings({ id, kind, resolved, injectedAt, healedAt }: FaultRecord): Happening[] {
  const what = faultText(kind, resolved);
  return [
    { time: injectedAt, line: [span('unknown', `fault ${id}`), `  ${what}`] },
    { time: healedAt, line: [span('dim', `fault ${id}  ${what}: healed`)] },
  ];
}
