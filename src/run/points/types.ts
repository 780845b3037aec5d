// The input and the results of a run that explores points for a sweep.

import type { Point, PointEffect, PointFault, PointKind } from '../../faults/vocabulary/point.ts';

/** Restarts can repair the damage of other faults, so each group has its own runs. */
export type FaultGroup = 'calls' | 'restarts' | 'first-start' | 'files' | 'first-files';

/** In the order in which a sweep adds them. */
export const sweepLevels = ['core', 'equivalent', 'second-faults', 'startup', 'files'] as const;
export type SweepLevel = (typeof sweepLevels)[number];

/** A point that a run has seen. */
export interface SeenPoint {
  readonly point: Point;
  /** The faults that apply to it. */
  readonly effects: readonly PointEffect[];
  /** Set if it has only been seen after this fault. */
  readonly cause?: PointFault | undefined;
  /** It has only been seen before the main phase. */
  readonly isEarly?: boolean;
  /** The run without faults missed it, so the other shards may never see it. */
  readonly isUnsharded?: boolean;
  /** It is a read or a repeated call, so its faults come after those of the writes. */
  readonly isMinor?: boolean;
  /** No further fault may follow one of its faults until the checks hold again. */
  readonly needsPatience?: boolean;
}

/** What earlier runs have learned about the system. */
export interface Learned {
  /** Hashes of calls: those made in the background, and those among them that begin a job. */
  readonly background: readonly string[];
  readonly heads: readonly string[];
  /** The names that stand for many, such as `GET /users/*`. */
  readonly merged: readonly string[];
  /** The services whose paths ignore reads. */
  readonly interleaved?: readonly string[];
  /** The actions that used up their resource in the run without faults. */
  readonly scarce?: readonly string[];
  /** By check, how long it takes to hold again after an action. */
  readonly lagsMs: Readonly<Record<string, number>>;
  /** The longest wait for a background job. */
  readonly periodMs: number;
  readonly startMs: number;
}

export interface PointSelection {
  /** Absent if the user did not choose. */
  readonly points?: readonly PointKind[] | undefined;
  readonly levels?: readonly SweepLevel[] | undefined;
  readonly only?: readonly string[] | undefined;
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
}

/** The part of a sweep that one run performs. */
export interface Exploration {
  readonly kinds: readonly PointKind[];
  /** Null for the first run, which finds the points without any fault. */
  readonly group: FaultGroup | null;
  readonly selection: PointSelection;
  readonly faultsMax: number;
  readonly points: readonly SeenPoint[];
  /** The faults that need not be tried, as `POINT-ID:EFFECT`. */
  readonly settled: readonly string[];
  /** The signatures of the violations that have been reported. */
  readonly reported: readonly string[];
  readonly learned?: Learned | undefined;
}

/** Something that stayed wrong after a fault. */
export interface Suspicion {
  readonly signature: string;
  /** The faults that may have caused it, as `POINT-ID:EFFECT`, the most likely first. */
  readonly faults: readonly string[];
}

/** All faults are written as `POINT-ID:EFFECT`. */
export interface Explored {
  /** The points that this run has seen. */
  readonly points: readonly SeenPoint[];
  /** By fault id, in order. A fault that was only repeated as a cause is left out. */
  readonly tried: Readonly<Record<string, string>>;
  /** Faults whose points the run tried to reach, without success. */
  readonly missed: readonly string[];
  /** Faults that were checked before the next one, so that a later violation is not theirs. */
  readonly cleared?: readonly string[];
  /** Faults whose outcome another fault may have hidden. */
  readonly hidden: readonly string[];
  readonly suspicions: readonly Suspicion[];
  /** False if the time limit ended the search for points. */
  readonly isComplete: boolean;
  readonly learned: Learned;
  readonly notes: readonly string[];
}
