// Operations as a person reads them: an invocation and what came of it on one line.
//
//   #41  1.203s to 1.210s  process 3  write k1 7 → ok
//   #44  1.205s to 6.205s  process 4  read k1 → unknown (no-reply)

import { formatMoment } from '../base/duration.ts';
import type { Json } from '../base/json.ts';
import { clip } from '../base/text.ts';
import type { History, Op, OpType } from '../history/types.ts';
import { abbreviated } from './failure/abbreviate.ts';
import { indent, type Line, span } from './line.ts';

/** Characters of a value on one line. */
const VALUE_LENGTH_MAX = 60;

/** An operation put together from its two events. */
export interface Operation {
  readonly invoke: Op;
  /** Null where the history ends before anything came of it. */
  readonly completion: Op | null;
}

/** The operations that the events at these indices belong to, each once, in order of invocation. */
export function operationsAt(history: History, indices: readonly number[]): Operation[] {
  const wanted = new Set(indices);
  const found: Operation[] = [];
  const open = new Map<Op['process'], Op>();
  const take = (operation: Operation): void => {
    const { invoke, completion } = operation;
    const isWanted = wanted.has(invoke.index) || (completion && wanted.has(completion.index));
    if (isWanted) found.push(operation);
  };
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    if (op.type === 'invoke') {
      open.set(op.process, op);
      continue;
    }
    const invoke = open.get(op.process);
    if (invoke === undefined) continue;
    open.delete(op.process);
    take({ invoke, completion: op });
  }
  for (const invoke of open.values()) take({ invoke, completion: null });
  return found.sort((a, b) => a.invoke.index - b.invoke.index);
}

/** After a redirect, its target. Undefined in simulations of bundled systems, and in older runs. */
export function nodeOf({ invoke, completion }: Operation): string | undefined {
  return completion?.node ?? invoke.node;
}

/** `process 3 on n1`, or `process 3` if the node was not recorded. */
export function processText(operation: Operation): string {
  return `process ${operation.invoke.process}${onNode(operation)}`;
}

function onNode(operation: Operation): string {
  const node = nodeOf(operation);
  return node === undefined ? '' : ` on ${node}`;
}

/** Returns ` on n1` for the index of an event, or an empty string if its node is not known. */
export type NodeSuffix = (index: number) => string;

export function nodeSuffixes(history: History, indices: readonly number[]): NodeSuffix {
  const suffixes = new Map<number, string>();
  for (const operation of operationsAt(history, indices)) {
    const { invoke, completion } = operation;
    for (const { index } of [invoke, completion ?? invoke]) suffixes.set(index, onNode(operation));
  }
  return (index) => suffixes.get(index) ?? '';
}

/** Nanoseconds since the start of the run. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** From the first invocation to the last completion; null where there is none. */
export function spanOf(operations: readonly Operation[]): Span | null {
  if (operations.length === 0) return null;
  const from = Math.min(...operations.map(({ invoke }) => invoke.time));
  const to = Math.max(...operations.map(({ invoke, completion }) => (completion ?? invoke).time));
  return { from, to };
}

/** One line per operation, in columns, and one for each attempt of a retried request. */
export function operationLines(operations: readonly Operation[]): Line[] {
  const rows = operations.map((operation) => {
    const { invoke, completion } = operation;
    const from = formatMoment(invoke.time);
    const to = completion === null ? 'never' : formatMoment(completion.time);
    return {
      index: `#${invoke.index}`,
      when: `${from} to ${to}`,
      process: processText(operation),
      request: requestText(operation, VALUE_LENGTH_MAX, operations),
      outcome: outcomeText(operation, VALUE_LENGTH_MAX, operations),
      attempts: attemptTexts(operation),
    };
  });
  const width = (column: 'index' | 'when' | 'process'): number =>
    Math.max(0, ...rows.map((row) => row[column].length));
  const widths = { index: width('index'), when: width('when'), process: width('process') };
  return rows.flatMap((row): Line[] => [
    [
      span('dim', `${row.index.padEnd(widths.index)}  ${row.when.padEnd(widths.when)}  `),
      `${row.process.padEnd(widths.process)}  `,
      span('strong', row.request),
      ` → ${row.outcome}`,
    ],
    ...row.attempts.map((text) => indent([span('dim', text)], widths.index + 2)),
  ]);
}

/** `attempt 1 to app-1 at 1.203s, 500 ms: other side closed`; empty without a retry. */
export function attemptTexts({ invoke, completion }: Operation): readonly string[] {
  return (completion?.notes?.attempts ?? []).map(
    ({ node, startMs, endMs, result, step }, index, all) =>
      `${step === undefined ? '' : `step ${step}, `}attempt ${index + 1 - all.findIndex((each) => each.step === step)} to ${node} at ${formatMoment(invoke.time + startMs * 1e6)}, ${endMs - startMs} ms: ${result}`,
  );
}

/** `write k1 7`, `cas k1 7 to 9`, `read k1`. A long value keeps what sets it apart in `witness`. */
export function requestText(
  { invoke }: Operation,
  lengthMax = VALUE_LENGTH_MAX,
  witness: readonly Operation[] = [],
): string {
  const words = [invoke.f];
  if (invoke.key !== undefined) words.push(invoke.key);
  const { value } = invoke;
  const textOf = (each: Json): string => valueText(each, invoke, lengthMax, witness);
  if (invoke.f === 'cas' && Array.isArray(value) && value.length === 2) {
    words.push(textOf(value[0] as Json), 'to', textOf(value[1] as Json));
  } else if (value !== undefined && !(invoke.f === 'read' && value === null)) {
    words.push(textOf(value));
  }
  return words.join(' ');
}

/** `read k1 → 7`, for one operation of a witness. */
export function operationText(operation: Operation, witness: readonly Operation[]): string {
  const request = requestText(operation, VALUE_LENGTH_MAX, witness);
  return `${request} → ${outcomeText(operation, VALUE_LENGTH_MAX, witness)}`;
}

const outcomeWords: Readonly<Record<OpType, string>> = {
  invoke: 'unknown',
  ok: 'ok',
  fail: 'failed',
  info: 'unknown',
};

/** `ok`, `7`, `absent`, `failed (not-found)`, `unknown (timeout)`. */
export function outcomeText(
  { invoke, completion }: Operation,
  lengthMax = VALUE_LENGTH_MAX,
  witness: readonly Operation[] = [],
): string {
  if (completion === null) return 'unknown (no response)';
  const error = completion.error;
  if (error !== undefined) return `${outcomeWords[completion.type]} (${error.code})`;
  if (completion.type !== 'ok' || completion.value === undefined)
    return outcomeWords[completion.type];
  if (invoke.f === 'read')
    return completion.value === null
      ? 'absent'
      : valueText(completion.value, completion, lengthMax, witness);
  const answersMore = JSON.stringify(completion.value) !== JSON.stringify(invoke.value);
  return answersMore ? `ok ${valueText(completion.value, completion, lengthMax, witness)}` : 'ok';
}

function valueText(
  value: Json,
  event: Op,
  lengthMax: number,
  witness: readonly Operation[],
): string {
  const text = JSON.stringify(value);
  if (text.length <= lengthMax || witness.length === 0) return clip(text, lengthMax);
  const others = witness
    .filter(({ invoke, completion }) => invoke !== event && completion !== event)
    .map(({ invoke, completion }) =>
      completion?.type === 'ok' && completion.value !== undefined ? completion : invoke,
    );
  return abbreviated(value, event, others, lengthMax);
}
