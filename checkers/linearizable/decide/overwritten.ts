// Recognises a stale read of a register whose values repeat. A search would first have to try every
// order of all earlier operations.

import { OUTCOME_FAIL, OUTCOME_OK, OUTCOME_REFUSED } from '../../../src/history/columns.ts';
import type { CheckedColumns } from '../tables/checked-columns.ts';

/**
 * Whether the register certainly held another value after every write of the value that `reader`
 * found, and before `reader` began. The partition has the rows from `from` to `to - 1`.
 */
export function wasOverwritten(
  columns: CheckedColumns,
  from: number,
  to: number,
  reader: number,
): boolean {
  const wanted = needed(columns, reader);
  if (wanted === undefined || columns.outcome[reader] !== OUTCOME_OK) return false;
  const [began, ended] = [columns.call[reader] as number, columns.return[reader] as number];
  let last = reader;
  while (last + 1 < to && (columns.call[last + 1] as number) <= ended) last++;
  let replacedFrom = -Infinity;
  for (let row = last; row >= from; row--) {
    const returned = columns.return[row] as number;
    if (returned >= replacedFrom && written(columns, row) === wanted) return false;
    if (replacedFrom === -Infinity && returned < began && proves(columns, row, wanted)) {
      replacedFrom = columns.call[row] as number;
    }
  }
  return replacedFrom > -Infinity;
}

/** The first row of a partition that found an overwritten value; -1 if none is found. */
export function firstStale(part: CheckedColumns): number {
  let previous: number | undefined;
  for (let row = 0; row < part.size; row++) {
    if (part.outcome[row] !== OUTCOME_OK) continue;
    const found = needed(part, row);
    // In a long series of equal reads, each would scan all the earlier ones.
    if (found !== previous && wasOverwritten(part, 0, part.size, row)) return row;
    previous = found;
  }
  return -1;
}

/** The value that an operation needs to find; `undefined` for a write. */
export function needed(part: CheckedColumns, row: number): number | undefined {
  const f = part.functions[part.f[row] as number];
  if (f === 'read') return part.output[row];
  return f === 'cas' ? part.input[row] : undefined;
}

/** The value that an operation may have written. */
export function written(part: CheckedColumns, row: number): number | undefined {
  const outcome = part.outcome[row];
  if (outcome === OUTCOME_FAIL || outcome === OUTCOME_REFUSED) return undefined;
  const f = part.functions[part.f[row] as number];
  if (f === 'write') return part.input[row];
  return f === 'cas' ? part.input2[row] : undefined;
}

/** True when the register certainly held another value at some moment of this operation. */
export function proves(part: CheckedColumns, row: number, value: number): boolean {
  if (part.outcome[row] !== OUTCOME_OK) return false;
  const found = needed(part, row);
  const made = written(part, row);
  return (found !== undefined && found !== value) || (made !== undefined && made !== value);
}
