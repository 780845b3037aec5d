// What a campaign is made of, as plain data: the cells of its plan, what became of each, and the
// gate's view of that.

import type { Verdict } from '../../checkers/checker.ts';
import type { StoredCoverage } from '../coverage/coverage.ts';
import type { Sightings } from '../coverage/sightings.ts';
import type { PointKind } from '../faults/vocabulary/point.ts';
import type { Violation } from '../run/findings/signature.ts';
import type { RunSpec } from '../run/types.ts';
import type { FolderCounts } from '../search/corpus-folder.ts';
import type { DrawnSetting } from '../search/load.ts';
import type { TestRequest } from '../spec/request.ts';
import type { SweepLevel } from '../sweep/types.ts';
import type { Gated } from '../verdict/gate.ts';
import type { KnownFailure } from '../verdict/known.ts';
import type { Limit } from '../verdict/limits.ts';
import type { Finding, Gap } from '../verdict/outcome.ts';
import type { Regression } from '../verify/types.ts';

/** Raised when the meaning of a stored campaign file (journal, blob) changes. */
export const CAMPAIGN_FORMAT = 1;

/** The result of a run, a search or a sweep after its known file is applied. */
export interface AppliedGate extends Gated {
  /** The known file, and the number of its entries. A sweep's default file may not exist yet. */
  readonly file: string | null;
  readonly entries: number;
  readonly suggestedExpiry: string;
}

/** What makes a cell a hunt. */
export interface Hunt {
  readonly timeMs: number;
  /** Settings that each run draws. */
  readonly open: readonly DrawnSetting[];
}

/** What became of a hunt. What it found is beside it, as attempts of their own. */
export interface Hunted {
  readonly runs: number;
  /** Those that were not valid. */
  readonly failed: number;
  /** What all of them have reached. */
  readonly coverage: StoredCoverage;
  /** Null where nothing is kept for the next hunt. */
  readonly corpus: FolderCounts | null;
}

/** The settings of a cell that is a sweep. */
export interface Sweep {
  /** The time limit in each session of the campaign. */
  readonly timeMs: number;
  /** Default: those that apply. */
  readonly points?: readonly PointKind[];
  readonly levels?: readonly SweepLevel[];
  /** Only what the campaign file sets, because a sweep has its own defaults. */
  readonly request: TestRequest;
}

/** One cell of the plan: one run, one hunt or one sweep. */
export interface PlannedCell {
  /** `raft-kv/register/partition+kill/sim/7`; made of what the cell is, never of its place. */
  readonly id: string;
  /** Of a hunt: what its first run is made of. */
  readonly spec: RunSpec;
  /** Absent for a cell that is one run. */
  readonly hunt?: Hunt;
  /** If present, `spec` only describes the cell, and is never run. */
  readonly sweep?: Sweep;
  /** Set if the cell is a regression test, which runs `spec` several times. */
  readonly regression?: Omit<Regression, 'spec'>;
  /** What the gate wants: `invalid` for planted bugs. */
  readonly expect: 'valid' | 'invalid';
  readonly known: readonly KnownFailure[];
}

export interface CampaignPlan {
  readonly format: number;
  readonly name: string;
  /** Version of Ordeal: another one may judge otherwise. */
  readonly version: string;
  /** In the order of the file. */
  readonly cells: readonly PlannedCell[];
  /**
   * SHA-256 of the files that define systems of the user's own, by system; absent where all come
   * with Ordeal.
   */
  readonly definitions?: Readonly<Record<string, string>>;
  /** SHA-256 over all of the above, in hexadecimal. */
  readonly hash: string;
  /** The skipped regression tests. Not in the hash, because a shard may lack their files. */
  readonly limits?: readonly Limit[];
}

/** Limits from the campaign file; null for none. */
export interface CampaignBudget {
  readonly timeMs: number | null;
  /** Runs, those of retries among them. */
  readonly runs: number | null;
  /** Cells that fail the gate. */
  readonly failures: number | null;
}

/** Which part of a plan a machine has: `2/8`. */
export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly total: number;
}

/** What one run of a cell came to. */
export type RunEnd =
  | {
      readonly kind: 'judged';
      readonly verdict: Verdict;
      /**
       * `linearizable/nonlinearizable`, of the first violation; null unless the verdict is
       * `invalid`.
       */
      readonly signature: string | null;
      /** Violations of other signatures in the same run; absent where there are none. */
      readonly others?: readonly Violation[];
      /** The violations of a run with their ids and faults, or those of all runs of a hunt. */
      readonly violations?: readonly Finding[];
      /** All findings of a sweep, or the unconfirmed ones of a run. Absent if there are none. */
      readonly findings?: readonly Finding[];
      /** The first anomaly's sentence, or the first reason for doubt. */
      readonly text: string;
      /** Codes of the reasons for doubt. */
      readonly doubts: readonly string[];
      /** The gaps of an `invalid` result. Absent if there are none, and before version 0.5. */
      readonly gaps?: readonly Gap[];
      /** Set if a level, a filter or an early end left something out. */
      readonly isPartial?: true;
      /** Set for a sweep with the level `races`. */
      readonly hasRaces?: true;
      /** Reasons for `unknown` besides `text`, one for each code. Absent if there are none. */
      readonly otherReasons?: readonly string[];
      /** Absent if there are none. */
      readonly warnings?: readonly Limit[];
      /** Operations invoked. */
      readonly operations: number;
      /** Of the successful operations, milliseconds; null where nothing was measured. */
      readonly latencyMs: { readonly p50: number; readonly p99: number } | null;
      /** What it reached; absent in campaigns of older versions, and for what a hunt counts. */
      readonly sightings?: Sightings;
      /** Of a hunt that came to its end. */
      readonly hunt?: Hunted;
      /** Of a run that a hunt has found: what repeats it. */
      readonly spec?: RunSpec;
      /** The nemeses that ran, if the machine lacked some of the cell's defaults. */
      readonly nemesis?: readonly string[];
    }
  | {
      readonly kind: 'harness';
      /** The error's stable code, or `bug`. */
      readonly code: string;
      readonly text: string;
      /** The first line of the stack that is ours, for a bug of ours. */
      readonly site: string | null;
    }
  /** The runtime cannot do what the cell needs; nothing was started. */
  | { readonly kind: 'refused'; readonly text: string };

export interface Attempt {
  readonly end: RunEnd;
  /** Wall time. */
  readonly durationMs: number;
  /** The run's folder as it is to be shown; null where it was not kept. */
  readonly directory: string | null;
  /** The version of Ordeal that ran it, if `--resume` kept it from another version's journal. */
  readonly version?: string;
}

/** Why a cell has not run. */
export type NotRunReason =
  | 'interrupted'
  | 'time-budget'
  | 'run-budget'
  | 'failure-budget'
  | 'bail'
  | 'not-stored'
  | 'no-blob';

/** What became of one cell. */
export type CellResult =
  /** At least one attempt; more with `--retries`. */
  | { readonly id: string; readonly ran: true; readonly attempts: readonly Attempt[] }
  | { readonly id: string; readonly ran: false; readonly reason: NotRunReason };
