// The settings, progress and results of a sweep. The results are stored as `sweep.json`.

import type { Verdict } from '../../checkers/checker.ts';
import type { Damage, SkippedWrite, UntestedWrite } from '../../checkers/footprints/types.ts';
import type {
  Point,
  PointEffect,
  PointFault,
  PointKind,
  TracedCall,
} from '../faults/vocabulary/point.ts';
import type { TriggerFault } from '../faults/vocabulary/scenario.ts';
import type { Confirmation } from '../results/confirmation.ts';
import type { Fact } from '../results/facts.ts';
import type { Cause } from '../results/run.ts';
import type { CallSite } from '../run/findings/origin.ts';
import type { SweepLevel } from '../run/points/types.ts';
import type { WaitReport } from '../run/types.ts';
import type { RuntimeName } from '../runtime/types.ts';
import type { StoredSoftware } from '../software/types.ts';
import type { ClusterMap } from '../system/cluster-map.ts';
import type { ShortenedTimeout } from '../system/failure-detectors.ts';
import type { CheckedGuarantee } from '../system/system.ts';
import type { SweepGap, TrialStatus } from '../verdict/assess/types.ts';
import type { SweepWarning } from '../verdict/limits.ts';
import type { GateEvent, GateProgress } from './gate/types.ts';

export type { Damage, SkippedWrite, SweepLevel, UntestedWrite };

/** The settings of `ordeal sweep` that `ordeal run` does not have, or has with another meaning. */
export interface SweepSettings {
  /** Default: those that apply. */
  readonly points?: readonly PointKind[] | undefined;
  /**
   * The levels that must be complete. Each except `scenarios` and `races` includes `core`.
   * Default: those that fit the time limit.
   */
  readonly levels?: readonly SweepLevel[] | undefined;
  /** Limits the whole sweep. Runs in progress get 35 s more for their checks. Default: 10 minutes, or 30 for the level `scenarios` alone. */
  readonly timeLimitMs?: number | undefined;
  /** Stops at the first violation. Except at the level `scenarios`, it is confirmed first. */
  readonly bail?: boolean | undefined;
  /** Only the points with one of these ids, or with one of these texts in their description. */
  readonly only?: readonly string[] | undefined;
  /** Only this share of the points. `index` counts from 1. */
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
  /** The directory of a sweep to continue, with its seed, `points`, `only` and `shard`. */
  readonly resume?: string | undefined;
  /** Resumes even if the software has changed or cannot be compared. The result says so. */
  readonly acceptChanges?: boolean | undefined;
  /** How many clusters may run at once. Default: 4 (events: 8) if memory allows. A simulation uses 1. */
  readonly jobs?: number | undefined;
}

/** `review` is absent if no fault has that status. */
export type TrialCounts = Readonly<Record<Exclude<TrialStatus, 'review'>, number>> & {
  readonly review?: number;
};

/** A point that was seen, and the status of each fault that applies to it. */
export interface SweptPoint {
  readonly point: Point;
  /** The fault after which it occurs, if it needs one. */
  readonly cause?: PointFault;
  readonly trials: Readonly<Partial<Record<PointEffect, TrialStatus>>>;
  /** The level of each fault. Absent in sweeps before version 0.4. */
  readonly levels?: Readonly<Partial<Record<PointEffect, SweepLevel>>>;
}

/** The fields that known entries match. They cover all runs of the sweep that had this id. */
interface Occurrences {
  /** The diagnosis, such as `stale-read`. Without one, the signature is the id. */
  readonly id?: string;
  /** All signatures that were reported with it, if there are several. */
  readonly signatures?: readonly string[];
  /** Other hypotheses that fit some of its occurrences. */
  readonly alsoFits?: readonly string[];
  /** The ids that earlier releases gave its occurrences, if all had another one. */
  readonly formerIds?: readonly string[];
  /** The kinds of fault around each occurrence. */
  readonly faultKinds?: readonly (readonly string[])[];
  /** The settings that permit it, each with its remedy. */
  readonly advice?: readonly string[];
  /** The advice for its other triggers in a sweep. */
  readonly otherAdvice?: readonly string[];
}

/** One distinct violation. */
export interface SweepViolation extends Occurrences, Confirmation {
  /** `charged-once/duplicate-effect`. */
  readonly signature: string;
  /** "`charged-once` fails if the reply to `COMMIT` is lost (app → db, in the action `order`)". */
  readonly text: string;
  /** The checker's description. */
  readonly summary: string;
  /** What went wrong inside the cluster in `run`. */
  readonly cause?: string;
  /** The hypothesis behind `id`, and its evidence in `run`. */
  readonly diagnosis?: { readonly title: string; readonly summary: string };
  /** In the order of injection. Empty if the violation needs no fault. */
  readonly faults: readonly PointFault[];
  /** Whether these faults alone reproduced it on a fresh cluster. */
  readonly isConfirmed: boolean;
  /** Only for an unconfirmed violation of a cluster: the one of `faults` in which it appeared. */
  readonly appearedIn?: PointFault;
  /** Set if its evidence in `run` was complete before the first of `faults` began. */
  readonly isBeforeFaults?: boolean;
  /**
   * Set if `text` of a cluster's violation names no trigger. Its scenario was `not-reached` in `run`,
   * its evidence lies `elsewhere`, or else the scenario has not reproduced it: `unconfirmed`.
   */
  readonly whyNoTrigger?: 'not-reached' | 'elsewhere' | 'unconfirmed';
  /** The scenario in which the sweep first saw it, if that is not the one of `run`. */
  readonly firstSeenIn?: string;
  /** Set if this fault alone caused it in every attempt, on followers and on the leader. */
  readonly anyFault?: { readonly kind: TriggerFault; readonly preventsRestart: boolean };
  /** The faults that were skipped, because they could only repeat it. */
  readonly untested?: readonly PointFault[];
  /** Other faults in the same action or worker after which the same violation was observed. */
  readonly similar: readonly PointFault[];
  /** The calls of the failing request. Empty for files. */
  readonly calls: readonly TracedCall[];
  /** Only with footprints. */
  readonly damage?: Damage;
  /** In simulation: the user's code that made the call or file operation of the last fault. */
  readonly site?: CallSite;
  /** The run that shows it, relative to the sweep's directory. */
  readonly run: string;
  /** That of `run`, if the sweep has `workloads`. */
  readonly workload?: string;
  /** The name of the regression test that found it. `faults` is then empty. */
  readonly regression?: string;
  /** Since the start of the sweep. */
  readonly foundAfterMs: number;
}

export type OtherViolation = Pick<
  SweepViolation,
  'signature' | 'text' | 'cause' | keyof Occurrences
>;

/** Damage that may be intended, a crash or a missing timeout. It does not affect the verdict. */
export type ReviewFinding = Pick<
  SweepViolation,
  'signature' | 'text' | 'summary' | 'faults' | 'similar' | 'run'
> & { readonly damage: Damage };

export interface FootprintResults {
  /** The actions that have a stable footprint. */
  readonly swept: readonly string[];
  /** The `text` of each is also one of the sweep's `reasons`. */
  readonly untested: readonly UntestedWrite[];
  readonly review: readonly ReviewFinding[];
  /** Absent if there are none. */
  readonly skipped?: readonly SkippedWrite[];
  /** The stores and services that received writes, but whose state was not read. Absent if none. */
  readonly unobserved?: readonly string[];
}

/** One of the ordinary runs that a sweep consists of. */
export interface SweepRun {
  /** Relative to the sweep's directory. */
  readonly directory: string;
  readonly purpose: 'explore' | 'confirm' | 'control';
  readonly verdict: Verdict;
  readonly faults: number;
  /** The causes of its reasons, if it is inconclusive. */
  readonly causes?: readonly Cause[];
  /** Set if the sweep has `workloads`. */
  readonly workload?: string;
}

/** One of the workloads that share the scenarios of a gate. */
export interface SweptWorkload {
  readonly name: string;
  /** Its runs that had faults, and were `valid` or `invalid`. With none, it was not tested. */
  readonly runs: number;
  /** Absent if its checks have no settings, or it was not tested. */
  readonly guarantee?: CheckedGuarantee;
}

/** The longest time for which clients tried to write, and no write was acknowledged. */
export interface WriteGap {
  readonly ms: number;
  /** Its beginning, since the start of the run. */
  readonly fromMs: number;
  /** Its longest part in which no write was sent, because of the rate or because clients were blocked. */
  readonly untriedMs: number;
  /** Set if no write ended it, so that `ms` is a lower bound. */
  readonly isOpen?: true;
  /** With shards, it is measured for each `key`. If writes have no key, one on `any` shard ends it. */
  readonly shards?: 'key' | 'any';
}

/** The run that represents a scenario: that of its violation, or else the one with the longest gap. */
export interface SweptScenario {
  /** As in its point, such as `leader-killed`. */
  readonly name: string;
  /** Relative to the sweep's directory. */
  readonly run: string;
  /** Its id in the plan and the results of that run. */
  readonly id: string;
  /** Whether all of its steps were performed, and its premises occurred. */
  readonly isReached: boolean;
  /** Absent if no fault was injected, or no write was tried after the first one. */
  readonly writeGap?: WriteGap;
}

export interface RegressionResult {
  readonly name: string;
  /** A resumed sweep repeats a test whose file has changed. */
  readonly digest: string;
  readonly result: 'passed' | 'failed' | 'inconclusive';
  /** Relative to the sweep's directory. */
  readonly runs: readonly string[];
}

export interface LevelResult {
  readonly level: SweepLevel;
  /** `incomplete`: only some of its faults were decided, and none of them failed. */
  readonly result: 'valid' | 'invalid' | 'incomplete' | 'not-run';
  /** Whether the sweep's `valid` needs this level. */
  readonly isRequired: boolean;
  /** Null if the sweep has not searched for its points. */
  readonly faults: number | null;
  readonly tried: number;
  /** The estimated time for its remaining faults. */
  readonly estimatedMs: number;
}

export interface SweepResults {
  readonly verdict: Verdict;
  readonly system: string;
  readonly runtime: RuntimeName;
  readonly seed: number;
  readonly selection: Pick<SweepSettings, 'points' | 'only' | 'shard' | 'levels'>;
  /** The map of the first cluster of a sweep of scenarios. Absent for bundled systems. */
  readonly cluster?: ClusterMap;
  /** Set if the config declares no failover of the main group, and no other node became its leader. */
  readonly hasFixedPrimary?: true;
  /** One for each scenario that has run. Absent if none has, and in sweeps of earlier releases. */
  readonly scenarios?: readonly SweptScenario[];
  /** With `scenarios`: the operations of the workload that count as writes. */
  readonly writeOperations?: readonly string[];
  /** With the level `races`: how many it has learned, and in how many it has held a thread. */
  readonly rareFunctions?: { readonly learned: number; readonly delayed: number };
  /** Set if the user restricted the sweep to these nemeses. */
  readonly nemesis?: readonly string[];
  /** The levels that have or may have faults. Absent in sweeps before version 0.4. */
  readonly levels?: readonly LevelResult[];
  /** Links such as `app → db` whose calls could only be named by their position. */
  readonly opaqueLinks?: readonly string[];
  /** Sentences about faults after which a check failed, and which are neither confirmed nor cleared. */
  readonly suspects?: readonly string[];
  /** Sentences about recoveries that failed on an overloaded host, each with its repetition's result. */
  readonly failedRecoveries?: readonly string[];
  readonly ending: 'complete' | 'time-limit' | 'bail' | 'interrupted' | 'abandoned';
  /** Why the sweep is not `valid`, apart from violations. */
  readonly reasons: readonly string[];
  /** The `reasons` with their codes, and the extra gaps. Absent in sweeps before version 0.5. */
  readonly gaps?: readonly SweepGap[];
  /** What went wrong inside the cluster, in the first inconclusive run that shows it. */
  readonly reasonCause?: string;
  /** Limits of its coverage, such as merged names or encrypted links. */
  readonly notes: readonly string[];
  /** One for each code and subject. Absent in sweeps before version 0.5. */
  readonly warnings?: readonly SweepWarning[];
  /** Set if the sweep used the system's `gateWorkloads`. `guarantee` is then that of the first. */
  readonly workloads?: readonly SweptWorkload[];
  /** The failure detectors that its runs shortened. Absent if there are none. */
  readonly shortenedTimeouts?: readonly ShortenedTimeout[];
  /** The worst verdict of each checker. */
  readonly checkers: Readonly<Record<string, Verdict>>;
  /** Those of `checkers` that had nothing to check in any run, with the reason. Absent if none. */
  readonly idleCheckers?: Readonly<Record<string, string>>;
  /** Absent if the checks have no settings, if nothing was checked, and before version 0.6. */
  readonly guarantee?: CheckedGuarantee;
  readonly violations: readonly SweepViolation[];
  /** One for each id and each signature of its runs that `violations` lacks. Absent if there are none. */
  readonly otherViolations?: readonly OtherViolation[];
  /** Absent if it ran no regression test. */
  readonly regressions?: readonly RegressionResult[];
  /** Only in a sweep without checks. */
  readonly footprints?: FootprintResults;
  readonly points: readonly SweptPoint[];
  readonly counts: TrialCounts;
  readonly runs: readonly SweepRun[];
  /** Including the parts before a resume. */
  readonly durationMs: number;
  /** Internal state for `resume`. */
  readonly resume?: {
    readonly fingerprint: string;
    readonly software?: StoredSoftware | undefined;
    readonly learned?: object | undefined;
    readonly hasEvents?: boolean;
    readonly cluster?: object | undefined;
    readonly missedFailoverIn?: string | undefined;
    readonly facts?: readonly Fact[];
    readonly races?: object | undefined;
    readonly usesSnapshot?: boolean;
    readonly reasons: readonly string[];
    readonly gaps?: readonly SweepGap[];
    readonly undecided?: Readonly<Record<string, readonly string[]>>;
    readonly suspects?: readonly string[];
    /** The passed faults whose stack did not finish its final recovery test. */
    readonly provisional?: readonly string[];
    readonly unsettledDamage?: readonly object[];
  };
}

export interface SweepOutcome {
  readonly results: SweepResults;
  readonly directory: string;
}

export interface SweepProgress {
  readonly points: number;
  /** Faults that were injected, and all that are known so far. */
  readonly tried: number;
  readonly total: number;
  /** Those of `tried` that have a result. The final result counts the others as left to try. */
  readonly finished?: number;
  readonly violations: number;
  /** What the sweep is doing, in a few words. */
  readonly activity: string;
}

/** No method may throw. */
export interface SweepObserver {
  /** Called many times a second. */
  progress?(progress: SweepProgress): void;
  /** Called once at the beginning of a gate, with a function that returns its current progress. */
  gate?(read: () => GateProgress): void;
  gateEvent?(event: GateEvent): void;
  /** Called once, if the sweep has a map of its cluster. */
  cluster?(map: ClusterMap): void;
  /** Called once the first cluster has been measured, with the number of clusters and the budget. */
  plan?(text: string): void;
  /** Called after the search for points, and before each further set of levels. */
  levels?(levels: readonly LevelResult[]): void;
  /** Called as soon as a check stays broken after a fault, before its confirmation. */
  suspect?(text: string): void;
  /** Called once for each id in a sweep of a cluster, when a run first shows it. */
  seen?(violation: SweepViolation, isAccepted: boolean): void;
  violation?(violation: SweepViolation, directory: string): void;
  /** A long wait of any of its runs. Several runs may report the same topic. */
  wait?(report: WaitReport): void;
  warning?(text: string): void;
}
