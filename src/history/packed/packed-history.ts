// Any history, without loss, as one row of numbers per event. Checkers that work on columns read
// the rows directly; an `Op` is built only when one is requested.

import type { Json } from '../../base/json.ts';
import type { History, Op, OpError, OpType, Process } from '../types.ts';
import { CompactColumn } from './compact-column.ts';
import { PackedTransactions } from './packed-transactions.ts';
import { IntColumn } from './paged-column.ts';

/** How a value is stored. A `scalar` may be absent, and a `pair` is a list of two scalars. */
export type ValueForm = 'scalar' | 'pair' | 'transaction' | 'collection';

/** What many events have in common. Most questions about a whole history need only its kinds. */
export interface EventKind {
  readonly type: OpType;
  readonly f: string;
  readonly isClient: boolean;
  readonly hasKey: boolean;
  readonly form: ValueForm;
  readonly node?: string | undefined;
  /** The number of such events. */
  readonly count: number;
}

type Mutable<T> = { -readonly [Field in keyof T]: T[Field] };
type RareFields = Pick<Op, 'error' | 'notes' | 'position' | 'link' | 'final'>;

/** So many distinct errors are stored once; any others are stored each time they occur. */
const SHARED_ERRORS_MAX = 4096;

export class PackedHistory implements Iterable<Op> {
  readonly transactions = new PackedTransactions();
  /** False for the `operations` format, in which an update returns a status instead of its value. */
  repeatsRequests = true;
  readonly #codes = this.transactions.codes;
  readonly #kinds: Mutable<EventKind>[] = [];
  readonly #kindsByNodeAndFunction = new Map<string | undefined, Map<string, number[]>>();
  readonly #kind = new CompactColumn();
  readonly #process = new CompactColumn();
  readonly #time = new CompactColumn();
  readonly #key = new CompactColumn();
  /** A code, a row of `#pairs` or the handle of a transaction, depending on the form. */
  readonly #value = new IntColumn();
  readonly #pairs = new IntColumn();
  #pairRows = 0;
  // Differences from the position, which are all zero in most files.
  #indexOffset: CompactColumn | undefined = new CompactColumn();
  readonly #lineOffset = new CompactColumn();
  readonly #rare = new CompactColumn();
  readonly #rareFields: (RareFields | undefined)[] = [undefined];
  readonly #sharedErrors = new Map<string, number>();
  #length = 0;
  #ops: History | undefined;

  /** Packs events that have no source lines. */
  static of(ops: Iterable<Op>): PackedHistory {
    const history = new PackedHistory();
    for (const op of ops) history.push(op, 0);
    return history;
  }

  get length(): number {
    return this.#length;
  }

  /** In order of first appearance. */
  get kinds(): readonly EventKind[] {
    return this.#kinds;
  }

  /** Appends an event. `transaction` is the handle of its value, if that is already packed. */
  push(op: Op, line: number, transaction: number = this.transactions.pack(op.value)): void {
    const row = this.#length++;
    const form = transaction >= 0 ? 'transaction' : formOf(op.value);
    this.#kind.push(this.#countKind(op, form));
    this.#process.push(this.#codes.code(op.process));
    this.#time.push(op.time);
    this.#key.push(op.key === undefined ? 0 : this.#codes.code(op.key));
    this.#value.set(row, transaction >= 0 ? transaction : this.#packValue(op.value, form));
    this.#indexOffset?.push(op.index - row);
    this.#lineOffset.push(line - row - 1);
    this.#rare.push(hasRareFields(op) ? this.#addRareFields(op) : 0);
    this.#ops = undefined;
  }

  /** Makes each event's position its index. */
  renumber(): void {
    this.#indexOffset = undefined;
    this.#ops = undefined;
  }

  kindAt(position: number): EventKind {
    return this.#kinds[this.#kind.get(position) | 0] as EventKind;
  }

  processAt(position: number): Process {
    return this.#codes.value(this.#process.get(position) | 0) as Process;
  }

  timeAt(position: number): number {
    return this.#time.get(position);
  }

  indexAt(position: number): number {
    const offset = this.#indexOffset?.get(position) ?? 0;
    return offset === 0 ? position : position + offset;
  }

  /** The source line, from 1; 0 if the event has none. */
  lineAt(position: number): number {
    return position + 1 + (this.#lineOffset.get(position) | 0);
  }

  keyAt(position: number): string | undefined {
    const code = this.#key.get(position) | 0;
    return code === 0 ? undefined : (this.#codes.value(code) as string);
  }

  valueAt(position: number): Json | undefined {
    const { form } = this.kindAt(position);
    const stored = this.#value.get(position);
    if (form === 'transaction') return this.transactions.unpack(stored);
    if (form !== 'pair') return this.#codes.value(stored);
    const first = this.#codes.value(this.#pairs.get(stored)) as Json;
    return [first, this.#codes.value(this.#pairs.get(stored + 1)) as Json];
  }

  /** The handle of the value in `transactions`, or -1 if the value has another form. */
  transactionAt(position: number): number {
    return this.kindAt(position).form === 'transaction' ? this.#value.get(position) : -1;
  }

  errorAt(position: number): OpError | undefined {
    return this.#rareFields[this.#rare.get(position) | 0]?.error;
  }

  at(position: number): Op | undefined {
    if (position < 0 || position >= this.#length) return undefined;
    return this.#ops?.[position] ?? this.#build(position);
  }

  [Symbol.iterator](): Iterator<Op> {
    return this.#ops?.values() ?? this.select(() => true);
  }

  /** The events of some kinds, in order. No other event is built. */
  *select(isWanted: (kind: EventKind) => boolean): Generator<Op> {
    const wanted = this.#kinds.map(isWanted);
    if (!wanted.includes(true)) return;
    for (let position = 0; position < this.#length; position++) {
      if (wanted[this.#kind.get(position) | 0] === true) yield this.at(position) as Op;
    }
  }

  /** Builds all events once, and keeps them. */
  toArray(): History {
    this.#ops ??= Array.from({ length: this.#length }, (_, position) => this.#build(position));
    return this.#ops;
  }

  #build(position: number): Op {
    const { type, f, node } = this.kindAt(position);
    const index = this.indexAt(position);
    const time = this.timeAt(position);
    const process = this.processAt(position);
    const key = this.keyAt(position);
    const value = this.valueAt(position);
    // Whole literals take less memory than objects that gain fields.
    let op: Mutable<Op>;
    if (value === undefined) {
      op = { index, time, type, process, f };
      if (key !== undefined) op.key = key;
    } else if (key === undefined) op = { index, time, type, process, f, value };
    else op = { index, time, type, process, f, key, value };
    if (node !== undefined) op.node = node;
    const rare = this.#rareFields[this.#rare.get(position) | 0];
    return rare === undefined ? op : Object.assign(op, rare);
  }

  /** Counts the event, and returns the number of its kind. */
  #countKind({ type, f, process, key, node }: Op, form: ValueForm): number {
    const isClient = process !== 'nemesis';
    const hasKey = key !== undefined;
    const byFunction = this.#kindsByNodeAndFunction.get(node) ?? new Map<string, number[]>();
    const numbers = byFunction.get(f) ?? [];
    for (let i = 0; i < numbers.length; i++) {
      const kind = this.#kinds[numbers[i] as number] as Mutable<EventKind>;
      if (kind.type !== type || kind.form !== form) continue;
      if (kind.isClient !== isClient || kind.hasKey !== hasKey) continue;
      kind.count++;
      return numbers[i] as number;
    }
    this.#kindsByNodeAndFunction.set(node, byFunction.set(f, [...numbers, this.#kinds.length]));
    return this.#kinds.push({ type, f, isClient, hasKey, form, node, count: 1 }) - 1;
  }

  #packValue(value: Json | undefined, form: ValueForm): number {
    if (form !== 'pair') return this.#codes.code(value);
    for (const item of value as readonly Json[]) {
      this.#pairs.set(this.#pairRows++, this.#codes.code(item));
    }
    return this.#pairRows - 2;
  }

  #addRareFields({ error, notes, position, link, final }: Op): number {
    if (
      error !== undefined &&
      notes === undefined &&
      position === undefined &&
      link === undefined &&
      final !== true
    ) {
      const text = JSON.stringify(error);
      const known = this.#sharedErrors.get(text);
      if (known !== undefined) return known;
      if (this.#sharedErrors.size < SHARED_ERRORS_MAX) {
        this.#sharedErrors.set(text, this.#rareFields.length);
      }
    }
    const rare: Mutable<RareFields> = {};
    if (error !== undefined) rare.error = error;
    if (position !== undefined) rare.position = position;
    if (notes !== undefined) rare.notes = notes;
    if (link !== undefined) rare.link = link;
    if (final !== undefined) rare.final = final;
    return this.#rareFields.push(rare) - 1;
  }
}

/** The number of client events of each type. */
export function clientEventCounts({ kinds }: PackedHistory): Record<OpType, number> {
  const counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  for (const { isClient, type, count } of kinds) if (isClient) counts[type] += count;
  return counts;
}

function hasRareFields({ error, notes, position, link, final }: Op): boolean {
  return (
    error !== undefined ||
    notes !== undefined ||
    position !== undefined ||
    link !== undefined ||
    final === true
  );
}

function formOf(value: Json | undefined): ValueForm {
  if (isScalar(value)) return 'scalar';
  const isPair = Array.isArray(value) && value.length === 2 && value.every(isScalar);
  return isPair ? 'pair' : 'collection';
}

function isScalar(value: Json | undefined): boolean {
  return typeof value !== 'object' || value === null;
}
