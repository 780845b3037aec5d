// A file does not say what its history is made of. This sink holds the first events back until they
// tell, then passes everything on:
//   - a list of micro-operations or `f: txn` makes it a history of transactions, which stay ops;
//   - a read, lock or dequeue called with [k nil], a compare-and-set called with [k [a b]] or
//     [k a b], or a transaction called with [k [[:r …] …]] makes it one of jepsen.independent, whose
//     values are pairs of a key and a value.
// It also gives every process a number, and counts what is left out.

import type { Json } from '../../base/json.ts';
import type { OperationColumns } from '../columns.ts';
import type { PackedHistory } from '../packed/packed-history.ts';
import type { PackedTransactions } from '../packed/packed-transactions.ts';
import { badInput, quoted } from '../place.ts';
import type { ReplyCheck } from '../replies.ts';
import type { Op } from '../types.ts';
import type { EventSink, ImportedEvent } from './event.ts';
import { ColumnsSink, OpsSink, PackedSink } from './event-sinks.ts';
import { isTransaction } from './jepsen-op.ts';
import { hasName, type ProcessNames, ProcessNumbers } from './process-names.ts';
import { Remarks } from './remarks.ts';
import { UnnamedProcesses } from './unnamed-processes.ts';

const READS: ReadonlySet<string> = new Set(['read', 'get', 'read-init']);
/** Functions of locks and containers that need no argument, so that [k nil] can only be a key. */
const WITHOUT_ARGUMENT: ReadonlySet<string> = new Set([
  'acquire',
  'release',
  'holder',
  'dequeue',
  'drain',
  'pop',
  'pop-front',
  'pop-back',
  'delete-min',
]);

const SINKS = { columns: ColumnsSink, ops: OpsSink, packed: PackedSink } as const;

export interface SinkOptions {
  readonly file: string;
  /** `undefined`: ops for transactions, columns for everything else. */
  readonly as: SunkHistory['as'] | undefined;
  /** Values are pairs [key, value]; `undefined`: found out. */
  readonly isKeyed: boolean | undefined;
  /** Takes each event, because columns do not keep the key of a result. */
  readonly replies?: Pick<ReplyCheck, 'push'> | undefined;
}

export type SunkHistory =
  | { readonly as: 'columns'; readonly columns: OperationColumns }
  | { readonly as: 'packed'; readonly history: PackedHistory }
  | {
      readonly as: 'ops';
      readonly history: readonly Op[];
      /** Per op: the line it comes from; absent where one line holds more than an event. */
      readonly lines?: readonly number[];
    };

export class DecidingSink implements EventSink {
  readonly #options: SinkOptions;
  #held: ImportedEvent[] = [];
  #as: SunkHistory['as'] | undefined;
  #isKeyed: boolean | undefined;
  readonly remarks = new Remarks();
  /** Set once this sink no longer needs to inspect values. */
  transactions: PackedTransactions | undefined;
  #lastTime = 0;
  /** Subtracted from times beyond 2^53. */
  #timeOrigin: bigint | undefined;
  readonly #unnamed: UnnamedProcesses;
  readonly #numbers = new ProcessNumbers();
  /** Processes with a name whose operation is outstanding. */
  readonly #named = new Set<number>();
  /** By function: the first line on which it has no process. */
  readonly #withoutProcess = new Map<string, number>();
  readonly #functionsOfClients = new Set<string>();
  #sink: ColumnsSink | OpsSink | PackedSink | undefined;
  /** Keys of outstanding operations, for returns that do not repeat theirs. */
  readonly #keys = new Map<number, Json>();

  constructor(options: SinkOptions) {
    this.#options = options;
    this.#unnamed = new UnnamedProcesses(options.file);
    this.#as = options.as;
    this.#isKeyed = options.isKeyed;
    this.#openIfDecided();
  }

  get processNames(): ProcessNames {
    return this.#numbers.names;
  }

  push(event: ImportedEvent): void {
    const { process, wideTime } = event;
    let taken = event;
    if (typeof process !== 'number' || hasName(process)) taken = this.#withNumber(event);
    if (process !== undefined && typeof taken.process === 'number') {
      this.#functionsOfClients.add(event.f);
    }
    if (wideTime !== undefined) {
      this.#timeOrigin ??= wideTime - BigInt(this.#lastTime);
      const sinceOrigin = Number(wideTime - this.#timeOrigin);
      taken = { ...taken, time: Math.min(sinceOrigin, Number.MAX_SAFE_INTEGER) };
    }
    const { time } = taken;
    if (time !== undefined) {
      if (time >= this.#lastTime) this.#lastTime = time;
      else {
        this.remarks.add('time-backwards', event.line);
        taken = { ...taken, time: this.#lastTime };
      }
    }
    this.#pass(taken);
  }

  /** The event with the number of a process that has a name; else it is no client's. */
  #withNumber(event: ImportedEvent): ImportedEvent {
    const { process, type, line, f } = event;
    if (process === undefined) {
      if (!this.#withoutProcess.has(f)) this.#withoutProcess.set(f, line);
      const name = this.#unnamed.nameOf(event);
      this.remarks.add(name === undefined ? 'no-process' : 'unnamed', line);
      return name === undefined ? event : { ...event, process: this.#numbers.of(name) };
    }
    const number = process === 'nemesis' ? -1 : this.#numbers.of(process);
    // What only informs, and was never asked for anything, is a nemesis by another name.
    if (number < 0 || (type === 'info' && !this.#named.has(number))) {
      this.remarks.add('nemesis', line);
      return { ...event, process: 'nemesis' };
    }
    if (type === 'invoke') this.#named.add(number);
    else this.#named.delete(number);
    return { ...event, process: number };
  }

  #pass(event: ImportedEvent): void {
    if (this.#sink !== undefined) {
      const whole = this.#isKeyed === true ? this.#withKey(event) : event;
      this.#sink.push(whole);
      this.#options.replies?.push(whole, whole.line);
      return;
    }
    this.#held.push(event);
    if (typeof event.process === 'number') this.#learn(event);
    this.#openIfDecided();
  }

  /** Throws `HistoryError` or `InputError` for what only shows at the end. */
  finish(): SunkHistory {
    this.#judgeWithoutProcess();
    this.#as ??= 'columns';
    this.#isKeyed ??= false;
    this.#openIfDecided();
    const sink = this.#sink as ColumnsSink | OpsSink | PackedSink;
    if (sink instanceof ColumnsSink) return { as: 'columns', columns: sink.finish() };
    if (sink instanceof PackedSink) return { as: 'packed', history: sink.finish() };
    return { as: 'ops', history: sink.finish(), lines: sink.lines };
  }

  /**
   * If a function has a process on some events and none on others, an event without one may be
   * the return of any client's call.
   */
  #judgeWithoutProcess(): void {
    const { file } = this.#options;
    for (const [f, line] of this.#withoutProcess) {
      if (!this.#functionsOfClients.has(f)) continue;
      throw badInput({ file, line }, '"process" is missing here but present in other events');
    }
  }

  #learn(event: ImportedEvent): void {
    const { f, type, value } = event;
    if (isPairWith(value, isTransaction) || (f === 'txn' && isPairWith(value, isListOfLists))) {
      this.#as ??= 'ops';
      this.#isKeyed ??= true;
    } else if (f === 'txn' || isTransaction(value)) {
      this.#as ??= 'ops';
      this.#isKeyed ??= false;
    } else if (value !== null && value !== undefined) {
      this.#as ??= 'columns';
    }
    if (event.key !== undefined) this.#isKeyed ??= false;
    if (type !== 'invoke') return;
    if (READS.has(f)) this.#isKeyed ??= isPairWith(value, (item) => item === null);
    if (WITHOUT_ARGUMENT.has(f) && isPairWith(value, (item) => item === null))
      this.#isKeyed ??= true;
    if (f === 'cas') this.#isKeyed ??= isFlatCas(event) || isPairWith(value, Array.isArray);
  }

  #openIfDecided(): void {
    if (this.#as === undefined || this.#isKeyed === undefined || this.#sink !== undefined) return;
    this.#sink = new SINKS[this.#as]();
    if (this.#sink instanceof PackedSink && !this.#isKeyed) {
      this.transactions = this.#sink.transactions;
    }
    const held = this.#held;
    this.#held = [];
    for (const event of held) this.#pass(event);
  }

  /** The event with the pair in its value taken apart. */
  #withKey(event: ImportedEvent): ImportedEvent {
    const { process, value, type } = event;
    if (typeof process !== 'number') return event;
    if (isFlatCas(event)) {
      const [key, ...pair] = value as [Json, Json, Json];
      this.#keys.set(process, key);
      return { ...event, key, value: pair };
    }
    if (Array.isArray(value) && value.length === 2) {
      const [key, inner] = value as [Json, Json];
      this.#keys.set(process, key);
      return { ...event, key, value: inner };
    }
    const key = this.#keys.get(process);
    if (type === 'invoke' || type === 'ok' || key === undefined) {
      const place = { file: this.#options.file, line: event.line };
      const text = `expected a pair [key, value], as in the first reads, got ${quoted(value)}`;
      throw badInput(
        place,
        text,
        'if the values are lists rather than [key, value] pairs, pass --keyed no',
      );
    }
    return { ...event, key };
  }
}

/** A compare-and-set written as [key from to]. */
function isFlatCas({ f, value }: ImportedEvent): boolean {
  return f === 'cas' && Array.isArray(value) && value.length === 3;
}

/** True for micro-operations of any name. A single micro-operation starts with a name instead. */
function isListOfLists(value: Json): boolean {
  return Array.isArray(value) && value.every(Array.isArray);
}

function isPairWith(value: Json | undefined, isSecond: (item: Json) => boolean): boolean {
  return Array.isArray(value) && value.length === 2 && isSecond(value[1] as Json);
}
