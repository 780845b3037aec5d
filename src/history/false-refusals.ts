// Clients that say of an operation that it did nothing, where it did something.

import type { Json } from '../base/json.ts';
import type { History, Op, Process } from './types.ts';

/**
 * Operations that were told to have done nothing, and whose value was read all the same: the first
 * of each kind, as it was invoked. `isRead`: of which kinds it is known that they change nothing.
 */
export function falseRefusals(history: History, isRead: (f: string) => boolean): readonly Op[] {
  const pending = new Map<Process, Op>();
  const refused: Op[] = [];
  const timesAsked = new Map<string, number>();
  const seen = new Set<string>();
  for (const op of history) {
    const asked = pending.get(op.process);
    if (op.type === 'invoke') {
      pending.set(op.process, op);
      const name = nameOf(op);
      if (!isRead(op.f)) timesAsked.set(name, (timesAsked.get(name) ?? 0) + 1);
    } else if (op.type === 'fail' && asked !== undefined && !isRead(op.f)) {
      if (isPlain(asked.value)) refused.push(asked);
    } else if (op.type === 'ok' && isRead(op.f)) {
      for (const value of valuesIn(op.value)) seen.add(nameOf({ ...op, value }));
    }
  }
  // What was asked for more than once may have come from another.
  const wrong = refused.filter((op) => timesAsked.get(nameOf(op)) === 1 && seen.has(nameOf(op)));
  return [...new Map(wrong.toReversed().map((op) => [op.f, op])).values()];
}

function isPlain(value: Json | undefined): boolean {
  return typeof value === 'number' || typeof value === 'string';
}

function nameOf({ key, value }: Pick<Op, 'key' | 'value'>): string {
  return JSON.stringify([key ?? null, value ?? null]);
}

function valuesIn(value: Json | undefined): readonly Json[] {
  if (value === undefined || typeof value !== 'object' || value === null) return [value ?? null];
  return Object.values(value).flatMap(valuesIn);
}
