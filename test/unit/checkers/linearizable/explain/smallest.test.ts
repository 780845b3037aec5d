// The operations that an explanation names contradict one another whatever the others did, and none
// but the writer of an observed value can be taken out: on random histories of every model.

import { describe, expect, it } from 'vitest';
import { checkSync } from '../../../../../checkers/linearizable/check.ts';
import { elided, elidedOperation } from '../../../../../checkers/linearizable/explain/elide.ts';
import {
  contradictionOf,
  explain,
  failingRowOf,
} from '../../../../../checkers/linearizable/explain/explain.ts';
import { prefixUntil, selectRows } from '../../../../../checkers/linearizable/explain/prefix.ts';
import type { Model } from '../../../../../checkers/linearizable/model.ts';
import { casRegister } from '../../../../../checkers/linearizable/models/register.ts';
import { elementSet } from '../../../../../checkers/linearizable/models/sets.ts';
import { operationOf } from '../../../../../checkers/linearizable/tables/classes.ts';
import {
  type OperationColumns,
  OUTCOME_FAIL,
  OUTCOME_INFO,
} from '../../../../../src/history/columns.ts';
import { isLinearizable } from '../brute-force.ts';
import { columnsOf, write } from '../hand-written.ts';
import { drawsFrom, histories, printed } from '../random-histories.ts';
import { historyOf, SUBJECTS } from '../random-models.ts';

/**
 * Whether `rows` are illegal whichever of the others happened; and `out`, of which only its call is
 * known, with any result at any later moment, or not.
 */
function contradict(
  columns: OperationColumns,
  model: Model<unknown>,
  rows: readonly number[],
  others: readonly number[],
  out?: number,
): boolean {
  const free = out === undefined ? others : [...others, out];
  for (let some = 0; some < 1 << free.length; some++) {
    const open = free.filter((_, i) => (some & (1 << i)) !== 0);
    const all = [...rows, ...open].sort((a, b) => a - b);
    const history = selectRows(columns, all);
    all.forEach((row, i) => {
      if (row !== out) return;
      history.outcome[i] = OUTCOME_INFO;
      history.output[i] = -1;
      history.return[i] = Infinity;
    });
    if (isLinearizable(history, model)) return false;
  }
  return true;
}

/** Whether `writer`, called by `until`, may have written the value that `reader` observed. */
function supplies(
  columns: OperationColumns,
  writer: number,
  reader: number,
  until: number = columns.return[reader] as number,
): boolean {
  const [write, read] = [operationOf(columns, writer), operationOf(columns, reader)];
  const writes = (f: string): boolean => /^(write|cas|put|append|enqueue|push)$/.test(f);
  if (writer === reader || !writes(write.f) || write.outcome === 'refused') return false;
  if (read.outcome !== 'ok' || (writes(read.f) && read.f !== 'cas')) return false;
  const seen = (read.f === 'cas' ? columns.input : columns.output)[reader] as number;
  const made = (write.f === 'cas' ? columns.input2 : columns.input)[writer];
  return (
    seen === made &&
    columns.values.value(seen) !== null &&
    (columns.call[writer] as number) <= until
  );
}

describe('the operations that are named', () => {
  it('include the compare-and-set that wrote a stale value', () => {
    const columns = columnsOf([
      write(10, 0, 1),
      { f: 'cas', input: [10, 20], call: 2, returned: 5 },
      write(30, 3, 4),
      { f: 'read', output: 20, call: 6, returned: 7 },
    ]);
    const model = casRegister();
    const result = checkSync(columns, model);
    if (result.verdict !== 'invalid') expect.fail(result.verdict);
    for (const core of [
      explain(columns, model, result).core,
      contradictionOf(columns, model, result),
    ]) {
      expect(core?.operations.map(({ row }) => row)).toEqual([0, 1, 2, 3]);
    }
  });

  it('do not include a read that the writer of its value replaces', () => {
    const { model } = SUBJECTS.find((subject) => subject.model.name === 'sloppy-register');
    const columns = columnsOf([
      write(4, 0, 1),
      { f: 'read', output: 4, call: 2, returned: 3 },
      write(0, 4, 5),
      { f: 'read', output: 0, call: 6, returned: 7 },
      { f: 'read', output: 0, call: 8, returned: 9 },
      { f: 'read', output: 4, call: 10, returned: 11 },
    ]);
    const { core } = explain(columns, model, checkSync(columns, model));
    expect(core.operations.map(({ row }) => row)).toEqual([0, 2, 5]);
  });

  it('are found if only the late result of an update makes the history invalid', () => {
    const columns = columnsOf([
      { f: 'add', input: 1, output: false, call: 0, returned: 7 },
      { f: 'remove', input: 1, output: true, call: 1, returned: 2 },
      { f: 'remove', input: 1, output: false, call: 2, returned: 8 },
    ]);
    const model = elementSet({ strict: true });
    const { core, failing } = explain(columns, model, checkSync(columns, model));
    expect(failing.row).toBe(0);
    expect(core.operations.map(({ row }) => row)).toEqual([1]);
  });

  it.each([
    ['later', 2],
    ['at the same time', 7],
  ])('end with such an update that returns %s, also without an explanation', (_, returned) => {
    const columns = columnsOf([
      { f: 'contains', input: 1, output: true, call: 0, returned },
      { f: 'add', input: 1, output: false, call: 1, returned: 7 },
      { f: 'contains', input: 1, output: false, call: 8, returned: 9 },
    ]);
    const model = elementSet({ strict: true });
    const result = checkSync(columns, model);
    expect(explain(columns, model, result).failing.row).toBe(1);
    expect(failingRowOf(columns, model, result)).toBe(1);
    // Without time for a bisection, the search's row is closer than the end of the history.
    expect(explain(columns, model, result, { deadline: 0, now: () => 1 }).failing.row).toBe(0);
  });

  it.each(SUBJECTS.map((subject, nth) => ({ name: `${nth} ${subject.model.name}`, subject })))(
    'of a $name are a smallest contradiction',
    ({ subject: { model }, subject }) => {
      for (let seed = 0; seed < histories(60); seed++) {
        const columns = historyOf(subject, drawsFrom(seed), 7);
        const result = checkSync(columns, model);
        if (result.verdict !== 'invalid') continue;
        const { core, failing } = explain(columns, model, result);
        const known = prefixUntil(columns, columns.return[failing.row] as number);
        const happened = (row: number) => columns.outcome[row] !== OUTCOME_FAIL;
        const rows = core.operations.map(({ row }) => known.rows.indexOf(row)).filter(happened);
        const mutates = (row: number) =>
          !rows.includes(row) &&
          happened(row) &&
          model.observes?.(operationOf(known.columns, row)) !== true;
        const others = [...known.columns.call.keys()].filter(mutates);
        const text = () => `seed ${seed}\n${printed(columns)}\n${rows}: ${core.reason}`;
        expect(contradict(known.columns, model, rows, others), text()).toBe(true);
        for (const reader of rows) {
          const writers = [...known.columns.call.keys()].filter((row) =>
            supplies(known.columns, row, reader),
          );
          if (writers.length > 0)
            expect(
              rows.some((row) => supplies(known.columns, row, reader, Infinity)),
              text(),
            ).toBe(true);
        }
        if (!core.isSmallest || rows.length === 1) continue;
        for (const row of rows) {
          if (rows.some((reader) => supplies(known.columns, row, reader))) continue;
          const fewer = rows.filter((each) => each !== row);
          if (contradict(known.columns, model, fewer, others, row))
            expect.fail(`${text()}\n${row} can be left out`);
        }
      }
    },
  );
});

describe('a long text', () => {
  const list = (from: number) => JSON.stringify(Array.from({ length: 40 }, (_, i) => from + i));

  it('is cut to where it differs', () => {
    expect(elided('[1,2]', '[1]')).toBe('[1,2]');
    expect(elided(list(10))).toMatch(/^\[10,11,12,13,14,….*,48,49\]$/);
    const changed = list(10).replace('30', '99');
    expect(elided(changed, list(10))).toMatch(/^….*29,99,31,.*…$/);
  });

  it('keeps the name of the operation', () => {
    expect(elidedOperation('read → 3')).toBe('read → 3');
    const texts = [`read → ${list(10)}`, `read → ${list(11)}`];
    expect(texts.map((text) => elidedOperation(text, texts))).toEqual([
      expect.stringMatching(/^read → \[10,11,.*…$/),
      expect.stringMatching(/^read → \[11,12,.*…$/),
    ]);
  });
});
