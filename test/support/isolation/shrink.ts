// The smallest part of a history that still has some property.

import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';

/** Takes away transactions and operations for as long as `keeps` says yes of what is left. */
export function shrink(history: History, keeps: (history: History) => boolean): History {
  const smaller = [...withoutOne(history)].find(keeps);
  return smaller === undefined ? history : shrink(smaller, keeps);
}

function* withoutOne(history: History): Iterable<History> {
  const invocations = history.filter(({ type }) => type === 'invoke');
  for (const invocation of invocations) {
    const completion = history.find((op) => completes(op, invocation));
    yield numbered(history.filter((op) => op !== invocation && op !== completion));
    const operations = invocation.value as readonly Json[];
    for (let at = 0; at < operations.length && operations.length > 1; at += 1) {
      yield history.map((op) =>
        op === invocation || op === completion
          ? { ...op, value: (op.value as readonly Json[]).toSpliced(at, 1) }
          : op,
      );
    }
  }
}

/** A process has one transaction outstanding. */
function completes(op: Op, { index, process }: Op): boolean {
  return op.index > index && op.process === process && op.type !== 'invoke';
}

function numbered(history: History): History {
  return history.map((op, index) => ({ ...op, index }));
}
