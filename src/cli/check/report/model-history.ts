// Presents the result of `ordeal check --model`, which works on columns, as events and anomalies.

import type { CheckResult } from '../../../../checkers/checker.ts';
import { anomalyOf } from '../../../../checkers/linearizable/checker.ts';
import type {
  Explanation,
  OperationNote,
} from '../../../../checkers/linearizable/explain/explain.ts';
import { resultsOfHistory } from '../../../check/history-results.ts';
import type { JudgedFile } from '../../../check/judge-file.ts';
import { eventsOfColumns } from '../../../history/columns-events.ts';
import type { ImportedColumns } from '../../../history/import/read-history.ts';
import type { Op } from '../../../history/types.ts';
import type { CheckedHistory } from './history-page.ts';

/** An invalid file must have been checked with `explains`. */
export function modelHistory(
  { file, verdict, detail, explanation, lines, summary, warnings }: JudgedFile,
  { columns, processNames }: ImportedColumns,
  model: string,
): CheckedHistory {
  const events = { [Symbol.iterator]: () => eventsOfColumns(columns) };
  const anomalies = explanation === null ? [] : [anomalyOf(withIndexes(explanation, events))];
  const result: CheckResult =
    verdict === 'valid'
      ? { verdict }
      : verdict === 'invalid'
        ? { verdict, anomalies }
        : { verdict, reason: detail };
  const places = `Source lines of the conflicting operations: ${[...new Set(lines)].join(', ')}. On this page, # counts calls and responses from 0.`;
  return {
    ...{ file, events, processNames },
    subject: `linearizability, model ${model}`,
    results: resultsOfHistory({ linearizable: result }, events, [], warnings),
    notes: [...summary.warnings, ...(lines.length === 0 ? [] : [places])],
  };
}

/** Replaces source lines, which several events may share, with event indexes. */
function withIndexes(explanation: Explanation, events: Iterable<Op>): Explanation {
  const calls: number[] = [];
  const returns: number[] = [];
  const openRows = new Map<Op['process'], number>();
  for (const { type, process, index } of events) {
    if (type === 'invoke') {
      openRows.set(process, calls.length);
      calls.push(index);
      returns.push(-1);
    } else returns[openRows.get(process) as number] = index;
  }
  const indexed = (note: OperationNote): OperationNote => ({
    ...note,
    line: calls[note.row] as number,
    returnLine: returns[note.row] as number,
  });
  const inEach = <T extends { readonly operation: OperationNote }>(items: readonly T[]): T[] =>
    items.map((item) => ({ ...item, operation: indexed(item.operation) }));
  const { failing, core, pending, linearization } = explanation;
  return {
    ...explanation,
    failing: indexed(failing),
    core: { ...core, operations: core.operations.map(indexed) },
    pending: inEach(pending),
    ...(linearization && {
      linearization: { ...linearization, steps: inEach(linearization.steps) },
    }),
    alternatives: [],
  };
}
