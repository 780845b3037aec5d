// The input and the results of a run that explores points for a sweep.

import type { Finding, SkippedWrite, UntestedWrite } from '../../../checkers/footprints/types.ts';
import type {
  Point,
  PointEffect,
  PointFault,
  PointKind,
  StepKind,
} from '../../faults/vocabulary/point.ts';
import type { NodeId } from '../../node/types.ts';
import type { Link } from '../../runtime/faults.ts';

/**
 * Each group has its own runs, cheapest first. Restarts can repair the damage of other faults, and
 * the faults of `jobs`, `waits`, `delays` and `recoveries` would keep the others waiting. Only `power`
 * and the groups of files need the file system for storage faults.
 */
export const faultGroups = [
  'calls',
  'restarts',
  'jobs',
  'waits',
  'delays',
  'power',
  'recoveries',
  'first-start',
  'files',
  'first-files',
  'events',
] as const;
export type FaultGroup = (typeof faultGroups)[number];

/** In the order in which a sweep adds them. `core` includes `scenarios`, and then reports them as its own. */
export const ordinaryLevels = [
  'scenarios',
  'core',
  'equivalent',
  'second-faults',
  'startup',
  'files',
  'calls',
  'more-events',
] as const;
/** `races` runs only if it is named, because it traces the servers and may need a compiler. */
export const sweepLevels = [...ordinaryLevels, 'races'] as const;
export type SweepLevel = (typeof sweepLevels)[number];

/** The `timeoutMs` of a point whose caller never gave up. */
export const NO_TIMEOUT = 0;

/** A point that a run has seen. */
export interface SeenPoint {
  readonly point: Point;
  /** Its id before one of its calls was renamed. Set only in a sweep with `only`. */
  readonly formerId?: string;
  /** The faults that apply to it. */
  readonly effects: readonly PointEffect[];
  /** The class of each fault that the level `core` may need. Without this field, it needs all. */
  readonly classes?: Readonly<Partial<Record<PointEffect, string>>>;
  /** The same for points whose paths differ only in their reads. */
  readonly step?: string;
  /** Set if it has only been seen in the first requests, or else sporadically or after the search. */
  readonly occasion?: 'warm-up' | 'later' | undefined;
  /** Set if it has only been seen after this fault. */
  readonly cause?: PointFault | undefined;
  /** It has only been seen before the main phase. */
  readonly isEarly?: boolean;
  /** The run without faults missed it, so the other shards may never see it. */
  readonly isUnsharded?: boolean;
  /** Other points are found through it, so no selection excludes it. */
  readonly isPrerequisite?: boolean;
  /** It is a read or a repeated call, so its faults come after those of the writes. */
  readonly isMinor?: boolean;
  /** No further fault may follow one of its faults until the checks hold again. */
  readonly needsPatience?: boolean;
  /** For background work on a failed request, such as a retry: its time after `cause`. */
  readonly delayMs?: number;
  /** It is a write of the recovery from `cause` in an action that changes several stores. */
  readonly isRecovery?: true;
  /** The shortest time after which its caller gave up on it, or `NO_TIMEOUT`. */
  readonly timeoutMs?: number;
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
  /** The links whose protocol is encrypted or unknown. */
  readonly opaque?: readonly string[];
  /** The links on which database TLS is declined, or with `decrypt` decrypted. */
  readonly plaintext?: readonly (Link & { readonly decrypt?: true })[];
  /** The actions that used up their resource in the run without faults. */
  readonly scarce?: readonly string[];
  /** The facts of footprints that a successful request has lacked. */
  readonly optional?: readonly string[];
  /** By check, how long it takes to hold again after an action. */
  readonly lagsMs: Readonly<Record<string, number>>;
  /** The longest wait for a background job. */
  readonly periodMs: number;
  readonly startMs: number;
  /** In a sweep of footprints: how long the rehearsal took to perform each action once. */
  readonly rehearsalMs?: number;
}

export interface PointSelection {
  /** Absent if the user did not choose. */
  readonly points?: readonly PointKind[] | undefined;
  readonly levels?: readonly SweepLevel[] | undefined;
  readonly only?: readonly string[] | undefined;
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
}

/** The faults that a sweep currently wants. */
export interface Scope {
  readonly levels: readonly SweepLevel[];
  readonly isApplication: boolean;
  /** Whether a cluster's events are the level `core`. */
  readonly hasEvents?: boolean;
  /** Whether background jobs run so rarely that their faults get their own runs. */
  readonly hasSlowJobs: boolean;
  /** Whether a further run costs more than the waits that it would take over. */
  readonly hasCostlyRuns?: boolean;
  /** The classes of which a fault has been injected. */
  readonly covered: readonly string[];
  /** The faults that have been injected, and must be tried again. */
  readonly retried: readonly string[];
}

/** The part of a sweep that one run performs. */
export interface Exploration {
  /** Whether to wait for each point's `delayMs`. That is too slow for an optional level. */
  readonly awaitsDelays?: boolean;
  /** Whether the runtime can cut a callee's power. */
  readonly cutsPower?: boolean;
  readonly kinds: readonly StepKind[];
  /** Null for a run that finds points without any fault. Only the first one lacks `learned`. */
  readonly group: FaultGroup | null;
  readonly selection: PointSelection;
  /** Absent in the runs of versions without levels. */
  readonly scope?: Scope;
  /** The cluster starts from a snapshot, so its start is not a first start. */
  readonly isRestored?: boolean;
  /** Set for a sweep's first run, which tries to decline TLS to all databases except these. */
  readonly tlsServers?: readonly NodeId[];
  /** If set, that run decrypts logins that may need TLS, except those to these databases. */
  readonly undecryptable?: readonly NodeId[];
  readonly faultsMax: number;
  readonly points: readonly SeenPoint[];
  /** The faults that need not be tried, as `POINT-ID:EFFECT`. */
  readonly settled: readonly string[];
  /** The signatures of the violations that have been reported. */
  readonly reported: readonly string[];
  /** In a sweep of footprints: the actions that have had a suspect. */
  readonly damaged?: readonly string[];
  readonly learned?: Learned | undefined;
}

/** Something that stayed wrong after a fault. */
export interface Suspicion {
  readonly signature: string;
  /** The faults that may have caused it, as `POINT-ID:EFFECT`, the most likely first. */
  readonly faults: readonly string[];
}

export interface ExploredFootprints {
  /** These three are empty except in the search for points. */
  readonly swept: readonly string[];
  readonly untested: readonly UntestedWrite[];
  readonly skipped?: readonly SkippedWrite[];
  /** The stores and services that received writes, but whose state was not read. */
  readonly unobserved?: readonly string[];
  readonly findings: readonly (Finding & { readonly fault: string })[];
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
  /** In a sweep of footprints: the faults whose own trial is complete, without failing damage. */
  readonly decided?: readonly string[];
  /** Set with `decided`: whether all actions were served after the last fault. */
  readonly hasRecovered?: boolean;
  /** Faults whose outcome another fault may have hidden. */
  readonly hidden: readonly string[];
  readonly suspicions: readonly Suspicion[];
  readonly footprints?: ExploredFootprints;
  /** False if the time limit ended the search for points. */
  readonly isComplete: boolean;
  /** Set once the run injects no further faults. */
  readonly hasEnded?: boolean;
  /** A connection to this database failed without TLS, so the run does not count. */
  readonly tlsServer?: NodeId;
  /** That connection had Ordeal's certificate instead, so it may still work without TLS. */
  readonly wasDecrypting?: boolean;
  readonly learned: Learned;
  readonly notes: readonly string[];
}
