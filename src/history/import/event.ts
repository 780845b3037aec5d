// One event as an importer read it, before it is known what the history is made of.

import type { Json } from '../../base/json.ts';
import type { PackedTransactions } from '../packed/packed-transactions.ts';
import type { OpError, OpType } from '../types.ts';

/** The usual fields of an event in Ordeal's and Jepsen's files. */
export const COMMON_FIELDS: readonly string[] = [
  'index',
  'time',
  'type',
  'process',
  'f',
  'key',
  'value',
];
/** The other fields that affect a well-formed event. The byte scanners skip all but these. */
export const RARE_FIELDS: readonly string[] = ['error', 'position', 'link', 'final', 'final?'];

export interface ImportedEvent {
  readonly type: OpType;
  /** A number, a name, or `nemesis`; `undefined` where the file says nothing. */
  readonly process: number | string | undefined;
  readonly f: string;
  readonly key: Json | undefined;
  readonly value: Json | undefined;
  /** Replaces `value`: the handle of a transaction in the sink's `transactions`. */
  readonly transaction?: number | undefined;
  readonly error: OpError | undefined;
  /** The node that served the operation. It affects diagnoses, but no verdict. */
  readonly node?: string | undefined;
  /** Of a causal register alone. */
  readonly position?: Json | undefined;
  readonly link?: Json | undefined;
  /** Jepsen's `:final? true`. */
  readonly final?: true;
  /** The system looked and found the precondition false (see `OUTCOME_REFUSED`). */
  readonly isRefused: boolean;
  /** Nanoseconds; `undefined` where the file has no times. */
  readonly time: number | undefined;
  /** A time beyond 2^53, which replaces `time`. */
  readonly wideTime?: bigint | undefined;
  /** Position in the history as the file has it. */
  readonly index: number | undefined;
  /** Source line, from 1. */
  readonly line: number;
}

/** Takes the events of a history, in order. */
export interface EventSink {
  /** Throws `HistoryError` or `InputError` when the event cannot follow the ones before it. */
  push(event: ImportedEvent): void;
  /** If present, a reader may pack the value of the next event here instead of building it. */
  readonly transactions?: PackedTransactions | undefined;
}
