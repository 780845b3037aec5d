// An operation without a time and a process: what the leaves of a generator are made of.
// Counterpart: the operation maps of jepsen.generator, and its `fill-in-op`.

import type { Json } from '../base/json.ts';
import type { GeneratedOp, GeneratorContext } from './generator.ts';
import { scatter } from './scatter.ts';

/** An operation without a process or a time. It runs immediately on any free process. */
export interface OpTemplate {
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
}

/**
 * Assigns the template to a free process at the current time, or returns null if none is free.
 * `turn` is the number of operations that the caller has emitted so far. Together with the time, it
 * selects the process, so that work is spread over all threads.
 */
export function fillIn(
  template: OpTemplate,
  context: GeneratorContext,
  turn: number,
): GeneratedOp | null {
  const { free, processes, time } = context;
  if (free.length === 0) return null;
  const thread = free[scatter(time, turn, free.length)] as number;
  return operationOf(template, time, processes[thread] as number);
}

/** The same operation at another time; nanoseconds. */
export function dueAt(op: GeneratedOp, time: number): GeneratedOp {
  return operationOf(op, time, op.process);
}

/** The template's own fields, not the template: it may carry more than an operation may. */
function operationOf({ f, key, value }: OpTemplate, time: number, process: number): GeneratedOp {
  if (key === undefined) {
    return value === undefined ? { time, process, f } : { time, process, f, value };
  }
  return value === undefined ? { time, process, f, key } : { time, process, f, key, value };
}
