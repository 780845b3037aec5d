// The state that the parts of a sweep share, and its results so far.

import { hostMonotonicMs } from '../base/clock.ts';
import { count } from '../base/text.ts';
import type { PointFault } from '../faults/vocabulary/point.ts';
import { keyOf } from '../run/points/selection.ts';
import type { Explored, FaultGroup, Learned } from '../run/points/types.ts';
import { writeRunFile } from '../run/stored-run.ts';
import type { RunSpec, RunWarning } from '../run/types.ts';
import { CheckerVerdicts } from './checker-verdicts.ts';
import { Ledger } from './ledger.ts';
import type { PlannedSweep } from './plan-sweep.ts';
import { SWEEP_FILE } from './stored-sweep.ts';
import { SweepRuns } from './sweep-runs.ts';
import type { SweepObserver, SweepResults, SweepViolation } from './types.ts';
import { Violations } from './violations.ts';

/** The time limit applies only between simulated runs, so they are kept short. */
const SIMULATED_FAULTS_MAX = 100;

export class SweepState {
  readonly ledger: Ledger;
  readonly checkers: CheckerVerdicts;
  readonly runs: SweepRuns;
  readonly violations: Violations;
  /** Inconclusive runs that no single fault explains. */
  readonly reasons: Set<string>;
  readonly notes: Set<string>;
  readonly jobs: number;
  /** Aborted by the user, by `bail` and by an error. */
  readonly signal: AbortSignal;
  /** Undefined until the search for points is complete. */
  learned: Learned | undefined;
  /** Why that search did not succeed. */
  obstacles: readonly string[] = [];
  failure: { readonly error: unknown } | null = null;
  readonly #sweep: PlannedSweep;
  readonly #observer: SweepObserver;
  readonly #end = new AbortController();
  readonly #startedMs = hostMonotonicMs();
  readonly #inconclusive = new Map<string, string>();
  readonly #injected = new Set<string>();
  /** The warnings of a run that also limit the sweep's verdict. */
  readonly #unnoted = new Set<RunWarning['code']>([
    'files-outside-volumes',
    'output-unverified',
    'sync-assumed',
    'syncs-untraced',
  ]);

  constructor(sweep: PlannedSweep, observer: SweepObserver) {
    const { stored, selection, notes, jobs } = sweep;
    const warnings = new Set<string>();
    this.#sweep = sweep;
    this.#observer = observer;
    this.jobs = jobs;
    this.signal = AbortSignal.any([sweep.signal, this.#end.signal]);
    this.learned = stored?.resume?.learned as Learned | undefined;
    this.reasons = new Set(stored?.resume?.reasons);
    this.notes = new Set([...notes, ...(stored?.notes ?? [])]);
    this.ledger = new Ledger(selection, stored?.points, stored?.resume?.suspects);
    this.checkers = new CheckerVerdicts(this.ledger, stored);
    this.violations = new Violations(stored?.violations ?? [], this.ledger, () => this.#elapsedMs);
    this.runs = new SweepRuns(
      {
        ...sweep,
        signal: this.signal,
        startMs: () => this.learned?.startMs ?? 0,
        onWarning: (text) => {
          if (!warnings.has(text)) observer.warning?.(text);
          warnings.add(text);
        },
        onFinished: (run, purpose) => {
          this.checkers.observe(run, purpose);
          this.violations.observe(run);
          for (const warning of run.results.warnings ?? []) this.#noteWarning(warning);
          if (run.results.explored !== undefined) this.#learn(run.results.explored);
          this.save();
        },
      },
      stored,
    );
  }

  get #elapsedMs(): number {
    return Math.round(hostMonotonicMs() - this.#startedMs) + (this.#sweep.stored?.durationMs ?? 0);
  }

  get #leftMs(): number {
    return this.#startedMs + this.#sweep.timeLimitMs - hostMonotonicMs();
  }

  get isLate(): boolean {
    return this.#leftMs <= 0;
  }

  /** Once for each code, because the text can name a temporary file. */
  #noteWarning({ code, text }: RunWarning): void {
    if (this.#unnoted.delete(code)) this.notes.add(text);
  }

  #learn(explored: Explored): void {
    this.ledger.add(explored);
    for (const note of explored.notes) this.notes.add(note);
    const known = this.learned;
    if (known === undefined) return;
    const union = (name: 'background' | 'heads' | 'merged'): readonly string[] => [
      ...new Set([...known[name], ...explored.learned[name]]),
    ];
    this.learned = {
      ...known,
      background: union('background'),
      heads: union('heads'),
      merged: union('merged'),
    };
  }

  /** A simulated run must not depend on the host's speed, so the time left does not shorten it. */
  exploringSpec(group: FaultGroup | null, faultsMax: number, runMs: number): Partial<RunSpec> {
    const { kinds: all, selection, runtime } = this.#sweep;
    const { ledger, learned, violations } = this;
    const kinds = all.filter(
      (kind) =>
        group === null || (kind === 'files') === (group === 'files' || group === 'first-files'),
    );
    const leftMs =
      runtime.name === 'sim'
        ? runMs
        : Math.max(this.#leftMs / 2, this.#leftMs - (learned?.startMs ?? 0));
    const points = ledger.points.filter(({ point }) => kinds.includes(point.kind));
    return {
      timeLimitMs: Math.max(1, Math.ceil(Math.min(runMs, leftMs) / 1_000)) * 1_000,
      exploration: {
        ...{ kinds, group, selection, points, learned },
        faultsMax: runtime.name === 'sim' ? Math.min(faultsMax, SIMULATED_FAULTS_MAX) : faultsMax,
        settled: ledger.withheld(group),
        reported: violations.signatures,
      },
    };
  }

  noteInjected(fault: PointFault): void {
    this.#injected.add(keyOf(fault));
    this.report(this.ledger.labels.faults(fault));
  }

  noteInconclusive(key: string, why: string): void {
    this.ledger.settle(key, 'inconclusive');
    const text = `inconclusive if ${this.ledger.labels.faults(...this.ledger.chainOf(key))}: ${why}`;
    this.#inconclusive.set(key, text);
    this.#observer.warning?.(text);
  }

  report(activity: string): void {
    const { ledger } = this;
    const { passed, violated, inconclusive, pending } = ledger.counts;
    for (const key of this.#injected) if (ledger.statusOf(key)) this.#injected.delete(key);
    const settled = passed + violated + inconclusive;
    this.#observer.progress?.({
      points: ledger.points.length,
      tried: settled + this.#injected.size,
      total: settled + Math.max(pending, this.#injected.size),
      violations: this.violations.all.length,
      activity,
    });
  }

  announce(violations: readonly SweepViolation[]): void {
    this.save();
    for (const each of violations) this.#observer.violation?.(each, this.#sweep.directory);
    if (this.#sweep.bail && violations.length > 0) this.#end.abort();
  }

  /** Ends all runs. The first error is kept. */
  fail(error: unknown): void {
    this.failure ??= { error };
    this.#end.abort();
  }

  /** Until `isFinal`, the file describes the sweep as it would be if its process were killed. */
  save(isFinal = false): SweepResults {
    const results = this.#results(isFinal ? this.#ending : 'interrupted');
    writeRunFile(this.#sweep.directory, SWEEP_FILE, results);
    return results;
  }

  get #ending(): SweepResults['ending'] {
    if (this.#sweep.signal.aborted) return 'interrupted';
    if (this.failure !== null || this.obstacles.length > 0) return 'abandoned';
    if (this.#end.signal.aborted) return 'bail';
    if (this.learned !== undefined && this.ledger.counts.pending === 0) return 'complete';
    return this.isLate ? 'time-limit' : 'abandoned';
  }

  #results(ending: SweepResults['ending']): SweepResults {
    const { planned, selection, fingerprint } = this.#sweep;
    const { system, runtime, seed } = planned.spec;
    const { ledger, runs, learned } = this;
    const violations = this.violations.all;
    const reasons = [...this.#gaps(ending), ...this.#inconclusive.values(), ...this.reasons];
    const unmatched = (ending === 'complete' ? ledger.unmatchedInShard : []).map(
      (flag) => `this shard saw no point that matches ${flag}; check its spelling`,
    );
    return {
      verdict: violations.length > 0 ? 'invalid' : reasons.length > 0 ? 'unknown' : 'valid',
      ...{ system, runtime, seed, selection, ending, reasons, violations },
      notes: [...new Set([...this.notes, ...unmatched])],
      checkers: this.checkers.all,
      counts: ledger.counts,
      runs: [...runs.finished],
      durationMs: this.#elapsedMs,
      points: ledger.swept,
      resume: {
        fingerprint,
        learned,
        reasons: [...this.reasons],
        undecided: this.checkers.undecided,
        suspects: [...ledger.suspects],
      },
    };
  }

  #gaps(ending: SweepResults['ending']): readonly string[] {
    const { passed, violated, inconclusive, pending, skipped } = this.ledger.counts;
    if (this.obstacles.length > 0) return this.obstacles;
    if (ending !== 'complete') {
      const left = this.learned
        ? `with ${count(pending, 'fault')} left to try`
        : 'before it had found all points';
      return [`the sweep ${ENDINGS[ending]} ${left}`];
    }
    if (passed + violated + inconclusive > 0)
      return this.ledger.unmatched.map((flag) => `no point matches ${flag}`);
    if (this.ledger.points.length === 0) return ['no point was seen, so nothing was tested'];
    const why = skipped > 0 ? 'no selected point was reached' : 'no point was reached again';
    return [`${why}, so nothing was tested`];
  }
}

const ENDINGS: Readonly<Record<Exclude<SweepResults['ending'], 'complete'>, string>> = {
  'time-limit': 'reached its time limit',
  bail: 'stopped at its first violation',
  interrupted: 'was interrupted',
  abandoned: 'gave up',
};
