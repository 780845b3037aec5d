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
  judged: JudgedFile,
  { columns, processNames }: ImportedColumns,
  model: string,
): CheckedHistory {
  const { file, verdict, detail, explanation, lines, summary, warnings } = judged;
  const events = { [Symbol.iterator]: () => eventsOfColumns(columns) };
  const indexes = indexesOf(explanation === null ? [] : events);
  const anomalies = explanation === null ? [] : [anomalyOf(withIndexes(explanation, indexes))];
  const diagnoses = judged.diagnoses?.map(({ rows, lines: _, ...diagnosis }) => {
    const ops = rows.flatMap((row) => [indexes.calls[row] ?? -1, indexes.returns[row] ?? -1]);
    return { ...diagnosis, ops: ops.filter((index) => index >= 0).sort((a, b) => a - b) };
  });
  const diagnosed = diagnoses && { diagnoses, unclassified: judged.unclassified ?? [] };
  const result: CheckResult =
    verdict === 'valid'
      ? { verdict }
      : verdict === 'invalid'
        ? { verdict, anomalies, ...diagnosed }
        : { verdict, reason: detail };
  const places = `Source lines of the conflicting operations: ${[...new Set(lines)].join(', ')}. On this page, # counts calls and responses from 0.`;
  return {
    ...{ file, events, processNames },
    subject: `linearizability, model ${model}`,
    results: resultsOfHistory({ linearizable: result }, events, [], warnings),
    notes: [...summary.warnings, ...(lines.length === 0 ? [] : [places])],
  };
}

/** Event indexes by row; -1 for an operation that never returned. */
type Indexes = Readonly<Record<'calls' | 'returns', readonly number[]>>;

function indexesOf(events: Iterable<Op>): Indexes {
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
  return { calls, returns };
}

/** Replaces source lines, which several events may share, with event indexes. */
function withIndexes(explanation: Explanation, { calls, returns }: Indexes): Explanation {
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
