// How the models stand after one reading of a history, and what a check of a single model answers.

import type { Json } from '../../src/base/json.ts';
import type { History } from '../../src/history/types.ts';
import type { Anomaly, Verdict } from '../checker.ts';
import type { Findings } from './findings.ts';
import type { Pulse } from './limit.ts';
import type { TransactionKind } from './micro-ops.ts';
import type { Model } from './models.ts';
import type { TransactionTable } from './transactions.ts';

/** The result for one consistency model. */
export type ModelStanding =
  | { readonly model: Model; readonly standing: 'holds' }
  /** `by` is the kind of an anomaly that was found. */
  | { readonly model: Model; readonly standing: 'refuted'; readonly by: string }
  | { readonly model: Model; readonly standing: 'undecided'; readonly why: string };

/** Decides how models stand. */
export interface Deciding {
  /** The kinds of anomalies that were added because a model was decided. */
  readonly decisive: ReadonlySet<string>;
  /** The models that were decided against, beyond what the anomalies say. */
  readonly refuted: readonly Model[];
  /** Decides the wanted models; what refutes one is added to `findings`. */
  decide(wanted: readonly Model[], findings: Findings | undefined): void;
  /** Decides as many other models as a bounded amount of work allows. */
  rank(witnesses: readonly Anomaly[]): void;
  /** Of every model, weakest first. */
  standings(): readonly ModelStanding[];
}

/** What a check of one model says. Transactions are rows of the table. */
export type Decision =
  | { readonly verdict: 'valid' }
  | {
      readonly verdict: 'invalid';
      /** The kind of the anomaly. */
      readonly kind: string;
      /** One sentence that is true and says what happened. */
      readonly summary: string;
      readonly key?: Json;
      /** The transactions that contradict each other. */
      readonly txns: readonly number[];
      /** What a report may tell beyond that, as in an anomaly. */
      readonly details?: Json;
    }
  | { readonly verdict: 'unknown'; readonly reason: string };

/** What a check of one model is given. */
export interface DecisionInput {
  readonly table: TransactionTable;
  readonly kind: TransactionKind;
  /** The initial value of registers, if a read of it may also have seen a write. */
  readonly initialCode?: number | undefined;
  /** Throws when the budget is used up; to be called between steps. */
  readonly pulse: Pulse;
}

/** Checks a part of a history, without assumptions or explanations. */
export type CheckPart = (
  part: History,
  how: { readonly consistency?: readonly Model[]; readonly everyModel?: boolean },
  pulse: Pulse,
) => {
  readonly verdict: Verdict;
  readonly anomalies: readonly Anomaly[];
  readonly standings: readonly ModelStanding[];
};

export type Decide = (input: DecisionInput) => Decision;
