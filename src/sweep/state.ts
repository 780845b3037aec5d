// The state that the parts of a sweep share, and its results so far.

import { setMaxListeners } from 'node:events';
import { type Clock, createRealClock, hostMonotonicMs } from '../base/clock.ts';
import type { EventPoint, PointFault } from '../faults/vocabulary/point.ts';
import type { Explored, Learned } from '../results/explored.ts';
import { checkedGuarantee } from '../run/judging/guarantee.ts';
import { levelOfPoint } from '../run/points/levels.ts';
import { keyOf } from '../run/points/selection.ts';
import type { Exploration } from '../run/points/types.ts';
import { writeRunFile } from '../run/stored/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import { obstaclesOfControl } from '../verdict/assess/discovery.ts';
import { sweepGap } from '../verdict/assess/gaps.ts';
import type { SweepGap } from '../verdict/assess/types.ts';
import { shortenedTimeouts } from '../verdict/audit/detectors.ts';
import { lacksFailover, neverFailsOver, withoutRepeatedMisses } from '../verdict/audit/failover.ts';
import type { SweepWarning } from '../verdict/limits.ts';
import { limitKey } from '../verdict/outcome.ts';
import { unfinishedSweep } from '../verdict/untested/endings.ts';
import { untestedWrites } from '../verdict/untested/footprints.ts';
import { withoutCheckedGuarantees } from '../verdict/untested/guarantees.ts';
import { unsweptParts } from '../verdict/untested/points.ts';
import { skippedFault, unreachedWarning } from '../verdict/untested/scenarios.ts';
import { sortSweepResults } from '../verdict/weight.ts';
import { Acceptance } from './acceptance.ts';
import { CheckerVerdicts } from './checker-verdicts.ts';
import { Costs } from './costs.ts';
import { Decisions } from './decisions.ts';
import type { ClusterFacts } from './events/cluster-facts.ts';
import { EarlyFindings } from './events/early-findings.ts';
import { gatesMoments } from './events/gate-moments.ts';
import { whyNotApplied } from './events/only-scenarios.ts';
import { OverloadedRecoveries } from './events/overloaded-recoveries.ts';
import { resumedCluster, resumedPoints } from './events/resumed-cluster.ts';
import { FootprintFindings } from './footprint-findings.ts';
import { Gaps, reasonCauseOf, reasonsOf } from './gaps.ts';
import { Ledger, type Trial, wasInjected } from './ledger.ts';
import { LevelPlan } from './level-plan.ts';
import type { PlannedSweep } from './plan-sweep.ts';
import { ProvisionalPasses } from './provisional.ts';
import { RaceLevel } from './races/race-level.ts';
import { withReviewStatus } from './review-status.ts';
import { OVERTIME_MS } from './run-limit.ts';
import { isResumable } from './stored/resumable.ts';
import { SWEEP_FILE } from './stored/stored-sweep.ts';
import { SweptSoftware } from './stored/swept-software.ts';
import { SweepAudit } from './sweep-audit.ts';
import { type FinishedRun, SweepRuns } from './sweep-runs.ts';
import type { RegressionResult, SweepObserver, SweepResults, SweepViolation } from './types.ts';
import { Violations } from './violations.ts';
import { Warnings } from './warnings.ts';
import { sweptGuarantees, sweptWorkloads, untestedWorkloads } from './workloads.ts';
import { ScenarioRuns } from './write-gaps/scenario-runs.ts';

/** The time limit applies only between simulated runs, so they are kept short. */
const SIMULATED_FAULTS_MAX = 100;
/** Waiting this long for a job would hold up the faults of the actions. */
const SLOW_JOB_MS = 1_000;
/**
 * A run performs all actions three times, in its rehearsal and its last test. If one turn takes this
 * long, that costs more than the late replies of a link.
 */
const SLOW_REHEARSAL_MS = 5_000;

export class SweepState {
  readonly ledger: Ledger;
  readonly provisional: ProvisionalPasses;
  readonly levels: LevelPlan;
  readonly checkers: CheckerVerdicts;
  readonly runs: SweepRuns;
  readonly acceptance: Acceptance;
  readonly violations: Violations;
  readonly decisions: Decisions = new Decisions(this);
  readonly overloads: OverloadedRecoveries = new OverloadedRecoveries(this);
  readonly early: EarlyFindings = new EarlyFindings(this, (text) => this.#observer.warning?.(text));
  readonly gaps: Gaps;
  readonly audit: SweepAudit;
  readonly software: SweptSoftware;
  readonly notes: Set<string>;
  readonly regressions: Map<string, RegressionResult>;
  readonly warnings: Warnings;
  /** Set if the sweep includes that level. */
  readonly races: RaceLevel | undefined;
  readonly clock: Clock;
  readonly jobs: number;
  readonly costs: Costs;
  /** Aborted by the user, by `bail` and by an error. */
  readonly signal: AbortSignal;
  /** Undefined until the search for points is complete. */
  learned: Learned | undefined;
  /** The same for a sweep of events. */
  cluster: ClusterFacts | undefined;
  /** The run that measured a failover, until it has been counted as its scenario's first turn. */
  rehearsal: FinishedRun | undefined;
  /** Set in a gate: the time that its scenarios still need. `costs` estimates all other levels. */
  forecastMs: (() => number) | undefined;
  /** Why the search for points did not succeed. */
  obstacles: readonly SweepGap[] = [];
  failure: { readonly error: unknown } | null = null;
  readonly sweep: PlannedSweep;
  readonly #footprints: FootprintFindings | undefined;
  readonly #scenarios: ScenarioRuns;
  readonly #observer: SweepObserver;
  readonly #end = new AbortController();
  readonly #startedMs = hostMonotonicMs();
  /** The suspects that have been announced, with their sentences. */
  readonly #suspects = new Map<string, string>();
  readonly #crashed = new Set<string>();
  readonly #injected = new Set<string>();

  constructor(sweep: PlannedSweep, observer: SweepObserver, clock: Clock = createRealClock()) {
    const { stored, selection, notes, jobs } = sweep;
    this.sweep = sweep;
    this.clock = clock;
    this.#observer = observer;
    this.jobs = jobs;
    this.signal = AbortSignal.any([sweep.signal, this.#end.signal]);
    // Each run in progress listens.
    setMaxListeners(0, this.signal);
    this.learned = stored?.resume?.learned as Learned | undefined;
    this.cluster = stored ? resumedCluster(stored, selection) : undefined;
    this.audit = new SweepAudit(sweep);
    this.software = new SweptSoftware(sweep, (error) => this.fail(error));
    this.regressions = new Map(stored?.regressions?.map((each) => [each.name, each]));
    this.gaps = new Gaps(stored);
    this.notes = new Set([...notes, ...(stored?.notes ?? [])]);
    this.warnings = new Warnings(stored, this.notes);
    for (const warning of unsweptParts(sweep)) this.warnings.add(warning);
    this.ledger = new Ledger(
      selection,
      stored ? resumedPoints(stored, selection) : [],
      stored?.resume?.suspects,
      stored?.resume?.provisional,
    );
    this.ledger.awaitsMoments = Boolean(selection.only?.length) && gatesMoments(sweep);
    this.ledger.impossibleKinds = sweep.impossibleKinds ?? [];
    this.provisional = new ProvisionalPasses(this.ledger);
    this.ledger.configure({
      isApplication: sweep.isApplication,
      ...(sweep.events && { hasEvents: true }),
    });
    const races = sweep.events?.races;
    this.races = races && new RaceLevel(races, sweep, this.ledger, this.warnings);
    const costs = new Costs(jobs, sweep.runtime.name === 'sim');
    this.costs = costs;
    this.levels = new LevelPlan(
      this.ledger,
      selection,
      (trials) =>
        (trials[0]?.level === 'scenarios' ? this.forecastMs?.() : undefined) ??
        costs.estimateMs(
          trials.flatMap((trial) => this.#attemptsLeft(trial)),
          this.#startMs,
        ),
      (trial) => this.#isBegun(trial),
    );
    this.levels.unsearched = (stored?.levels ?? []).flatMap(({ level, faults }) =>
      faults === null && level !== 'core' ? level : [],
    );
    this.checkers = new CheckerVerdicts(this.ledger, stored);
    this.acceptance = new Acceptance(sweep);
    this.violations = new Violations(stored, this.ledger, () => this.#elapsedMs, sweep.directory);
    this.#footprints = sweep.hasFootprints ? new FootprintFindings(this.ledger, sweep) : undefined;
    this.#scenarios = new ScenarioRuns(sweep);
    this.runs = new SweepRuns(
      {
        ...sweep,
        runtime: this.software.runtime,
        costs,
        clock,
        signal: this.signal,
        interruption: sweep.signal,
        leftMs: () => this.#leftMs,
        startMs: () => this.#startMs,
        onWarning: (text) => observer.warning?.(text),
        onWait: (report) => observer.wait?.(report),
        onAbandoned: (text, subject) =>
          this.warnings.note({ code: 'start-abandoned', text, subject }),
        onFinished: (run, purpose) => {
          this.checkers.observe(run, purpose);
          for (const each of this.violations.observe(run))
            if (sweep.events) observer.seen?.(each, this.acceptance.accepts([each]));
          if (this.acceptance.endsSweep(run)) this.#end.abort();
          this.warnings.observe(run, purpose);
          this.#noteFacts(run);
          this.races?.observe(run);
          this.#scenarios.observe(run);
          if (this.#footprints) this.#footprints.observe(run);
          else this.#noteCrashes(run);
          if (run.results.explored !== undefined) this.#learn(run.results.explored);
          this.save();
        },
      },
      stored,
    );
  }

  get hasPoints(): boolean {
    return (this.cluster ?? this.learned) !== undefined;
  }

  get #startMs(): number {
    return (this.learned ?? this.cluster)?.startMs ?? 0;
  }

  /** Whether the run without faults passed. */
  acceptControl(run: FinishedRun | null): boolean {
    this.obstacles = run === null ? [] : obstaclesOfControl(run);
    return run?.results.verdict === 'valid';
  }

  get #elapsedMs(): number {
    return Math.round(hostMonotonicMs() - this.#startedMs) + (this.sweep.stored?.durationMs ?? 0);
  }

  get #leftMs(): number {
    return this.#startedMs + this.sweep.timeLimitMs - hostMonotonicMs();
  }

  /** How long a new run may inject faults, if it must also start and end within the time limit. */
  get spareMs(): number {
    return this.#leftMs - this.#startMs - (this.learned?.rehearsalMs ?? 0) - OVERTIME_MS;
  }

  get leftMs(): number {
    return Math.max(0, this.#leftMs);
  }

  get isLate(): boolean {
    return this.#leftMs <= 0;
  }

  get hasEnded(): boolean {
    return this.isLate || this.signal.aborted || this.obstacles.length > 0;
  }

  /** A crash is not a violation if a restart policy makes up for it, but the user should know. */
  #noteCrashes({ name, results: { crashes = [], faults, verdict } }: FinishedRun): void {
    for (const { node, time } of verdict === 'valid' ? crashes : []) {
      const fault = faults.findLast(({ injectedAt }) => injectedAt <= time);
      if (fault === undefined || this.#crashed.has(node)) continue;
      this.#crashed.add(node);
      const text = `${node} crashes and is restarted, for example if ${fault.evidence.summary} (${name})`;
      this.notes.add(text);
      // The summary of a cluster's sweep omits the notes.
      if (this.sweep.events) this.warnings.add({ code: 'node-restarted', text });
    }
  }

  #learn(explored: Explored): void {
    this.ledger.add(explored);
    for (const note of explored.notes) this.notes.add(note);
    const known = this.learned;
    if (known === undefined) return;
    const union = (
      name: 'background' | 'heads' | 'merged' | 'opaque' | 'optional',
    ): readonly string[] => [
      ...new Set([...(known[name] ?? []), ...(explored.learned[name] ?? [])]),
    ];
    this.learned = {
      ...known,
      background: union('background'),
      heads: union('heads'),
      merged: union('merged'),
      opaque: union('opaque'),
      ...(known.optional && { optional: union('optional') }),
    };
  }

  /** A simulated run must not depend on the host's speed, so the time left does not shorten it. */
  exploringSpec(
    {
      group,
      kinds,
      faultsMax,
      isRestored,
      tlsServers,
      undecryptable,
    }: Pick<
      Exploration,
      'group' | 'kinds' | 'faultsMax' | 'isRestored' | 'tlsServers' | 'undecryptable'
    >,
    runMs: number,
    withheld: readonly string[] = [],
  ): Partial<RunSpec> {
    const { selection, runtime } = this.sweep;
    const { ledger, learned, violations } = this;
    const leftMs =
      runtime.name === 'sim'
        ? runMs
        : Math.max(this.#leftMs / 2, this.#leftMs - (learned?.startMs ?? 0));
    const points = ledger.points.filter(({ point }) => kinds.some((kind) => kind === point.kind));
    return {
      timeLimitMs: Math.max(1, Math.ceil(Math.min(runMs, leftMs) / 1_000)) * 1_000,
      exploration: {
        ...{ kinds, group, selection, points, learned },
        ...(isRestored && { isRestored }),
        ...(this.sweep.cutsPower && { cutsPower: true }),
        ...(tlsServers && { tlsServers }),
        ...(undecryptable && { undecryptable }),
        ...((this.levels.triesAll || this.levels.required.includes('second-faults')) && {
          awaitsDelays: true,
        }),
        scope: ledger.scope,
        faultsMax: runtime.name === 'sim' ? Math.min(faultsMax, SIMULATED_FAULTS_MAX) : faultsMax,
        settled: [...ledger.withheld(group), ...withheld],
        reported: violations.signatures,
        ...(this.sweep.hasFootprints && { damaged: ledger.suspectedActions }),
      },
    };
  }

  /** Whether a cluster from the snapshot can reach all of these faults. */
  mayRestore(keys: readonly string[]): boolean {
    const { trials, settings } = this.ledger;
    const wanted = new Set(keys);
    const needsFirstStart = trials.some(
      ({ key, seen }) =>
        wanted.has(key) &&
        (seen.point.kind === 'files' || levelOfPoint(seen, settings) === 'startup'),
    );
    return this.runs.hasSnapshot && !needsFirstStart;
  }

  get hasSlowActions(): boolean {
    return (this.learned?.rehearsalMs ?? 0) >= SLOW_REHEARSAL_MS;
  }

  beginFaults(): void {
    const { periodMs = 0, lagsMs = {} } = this.learned ?? {};
    const isSlow = Math.max(periodMs, ...Object.values(lagsMs)) >= SLOW_JOB_MS;
    this.ledger.configure({
      hasSlowJobs: isSlow && this.jobs > 1,
      ...(this.hasSlowActions && { hasCostlyRuns: true }),
    });
    this.announceLevels();
  }

  extendLevels(): void {
    // Each trial of a footprint stands alone, so any part of a level is worth the time that is left.
    const leftMs =
      this.sweep.hasFootprints && this.spareMs > 0 ? Number.POSITIVE_INFINITY : this.#leftMs;
    if (!this.signal.aborted && this.levels.extend(leftMs)) this.announceLevels();
  }

  get footprints(): FootprintFindings | undefined {
    return this.#footprints;
  }

  #noteFacts(run: FinishedRun): void {
    this.audit.observe(run);
    if (!lacksFailover(run.results)) return;
    if (neverFailsOver(this.audit.facts)) this.obstacles = this.audit.result(false).doubts;
    if (run.name !== this.audit.runsWithoutFailover[0]) return;
    const text = `a promised failover did not happen in ${run.name}; it counts only if that recurs on a fresh cluster`;
    this.warnings.note({ code: 'failover-repeated', text });
    this.#observer.warning?.(text);
  }

  announceMap(): void {
    if (this.cluster?.map) this.#observer.cluster?.(this.cluster.map);
  }

  announcePlan(text: string): void {
    this.#observer.plan?.(text);
  }

  announceLevels(): void {
    this.#observer.levels?.(this.levels.results);
  }

  /** The description of the fault follows `lead`. */
  announceSuspect(lead: string, key: string): void {
    if (this.#suspects.has(key)) return;
    const { ledger } = this;
    const chain = ledger.chainOf(key);
    const text = `${lead} ${ledger.labels.faults(...chain)}`;
    this.#suspects.set(key, text);
    ledger.suspect(key);
    this.save();
    this.#observer.suspect?.(text);
  }

  noteInjected(fault: PointFault, activity: string = this.ledger.labels.faults(fault)): void {
    this.#injected.add(keyOf(fault));
    this.report(activity);
  }

  noteInconclusive(key: string, why: readonly SweepGap[]): void {
    this.ledger.settle(key, 'inconclusive');
    const condition = this.ledger.labels.faults(...this.ledger.chainOf(key));
    const gaps = why.map((gap) => ({ ...gap, text: `inconclusive if ${condition}: ${gap.text}` }));
    this.gaps.setOfFault(key, gaps);
    if (this.acceptance.givesUp(gaps)) this.obstacles = gaps;
    for (const text of reasonsOf(gaps)) this.#observer.warning?.(text);
  }

  noteUnmet(key: string, why: string): void {
    const [{ point }] = this.ledger.chainOf(key) as [PointFault];
    if (point.phase === 'race' && point.race?.operation) this.races?.noteUnreached(point, why);
    else this.warnings.add(unreachedWarning((point as EventPoint).scenario, why));
    this.ledger.settle(key, 'not-reached');
  }

  noteSkipped(key: string, why: string): void {
    const { ledger } = this;
    const [fault] = ledger.chainOf(key) as [PointFault];
    const { point } = fault;
    ledger.settle(key, 'skipped');
    if (point.phase === 'race' && this.races) {
      this.races.noteUnreached(point, why);
      return;
    }
    const isScenario = point.kind === 'events' && point.phase === 'scenario';
    const warning = skippedFault(
      ledger.labels.faults(fault),
      why,
      isScenario ? point.scenario : null,
    );
    this.notes.add(warning.text);
    this.warnings.add(warning);
  }

  report(activity: string): void {
    const { ledger } = this;
    const { pending } = ledger.counts;
    for (const key of this.#injected) if (ledger.statusOf(key)) this.#injected.delete(key);
    const settled = ledger.trials.filter(wasInjected).length;
    this.#observer.progress?.({
      points: new Set(ledger.trials.map(({ seen }) => seen.point.id)).size,
      tried: settled + this.#injected.size,
      total: settled + Math.max(pending, this.#injected.size),
      finished: settled,
      violations: this.violations.all.length,
      activity,
    });
  }

  announce(violations: readonly SweepViolation[]): void {
    this.save();
    for (const each of violations) this.#observer.violation?.(each, this.sweep.directory);
    if (!this.sweep.bail || violations.length === 0) return;
    if (!this.acceptance.accepts([...violations, ...this.violations.others])) this.#end.abort();
  }

  /** Ends all runs. The first error is kept. */
  fail(error: unknown): void {
    this.failure ??= { error };
    this.#end.abort();
  }

  /** Until `isFinal`, the file describes the sweep as it would be if its process were killed. */
  save(isFinal = false): SweepResults {
    if (isFinal && !this.signal.aborted) this.levels.dropOptional();
    const ending = isFinal ? this.#ending : 'interrupted';
    const results = sortSweepResults(withReviewStatus(this.#results(ending)));
    writeRunFile(this.sweep.directory, SWEEP_FILE, results);
    return results;
  }

  get #ending(): SweepResults['ending'] {
    if (this.sweep.signal.aborted) return 'interrupted';
    if (this.failure !== null || this.obstacles.length > 0) return 'abandoned';
    if (this.#end.signal.aborted) return 'bail';
    const hasPoints = this.hasPoints && !this.levels.lacksRequiredPoints;
    if (hasPoints && this.ledger.counts.pending === 0) return 'complete';
    return this.isLate ? 'time-limit' : 'abandoned';
  }

  #results(ending: SweepResults['ending']): SweepResults {
    const { planned, selection, fingerprint, chosen } = this.sweep;
    const { nemesis } = chosen.request;
    const { system, runtime, seed } = planned.spec;
    const { ledger, runs, learned } = this;
    const { all: violations, others } = this.violations;
    const footprints = this.#footprints?.results;
    const audited = this.audit.result(ending === 'complete', this.cluster);
    // The audit names the cause if a sweep had no scenario at all.
    const isExplained = audited.doubts.length > 0 && ending === 'complete' && !ledger.points.length;
    const isOpen = ({ text }: SweepGap): boolean =>
      this.obstacles.every((each) => each.text !== text);
    const gaps = [
      ...(isExplained ? [] : this.#endingGaps(ending)),
      ...withoutRepeatedMisses(audited.doubts, this.gaps.all, this.audit.facts).filter(isOpen),
      ...untestedWrites(footprints),
    ];
    const reasons = reasonsOf(gaps);
    const reasonCause = reasonCauseOf(gaps, runs.finished);
    const decided = this.provisional.results;
    const failedRecoveries = this.overloads.texts;
    const unmatched = (ending === 'complete' ? ledger.unmatchedInShard : []).map(
      (flag) => `this shard saw no point that matches ${flag}; check its spelling`,
    );
    const unsafe = violations.length === 0 ? this.warnings.unsafeSettings : [];
    const timeouts = shortenedTimeouts(this.audit.facts);
    const workloads = sweptWorkloads(this.sweep, runs.finished, this.audit.facts);
    const guarantees = sweptGuarantees(this.sweep, runs.finished);
    const warnings = withoutCheckedGuarantees(this.warnings.all, guarantees);
    const dropped = this.warnings.all.flatMap((each) => (warnings.includes(each) ? [] : each.text));
    const isChecked = Object.keys(this.checkers.all).length > 0 && workloads?.[0]?.runs !== 0;
    return {
      verdict: violations.length > 0 ? 'invalid' : gaps.length > 0 ? 'unknown' : 'valid',
      ...{ system, runtime, seed, selection, ending, reasons, gaps, violations },
      notes: [...new Set([...this.notes, ...unmatched, ...unsafe])].filter(
        (text) => !dropped.includes(text),
      ),
      ...(reasonCause !== undefined && { reasonCause }),
      ...(others.length > 0 && { otherViolations: others }),
      ...(this.regressions.size > 0 && { regressions: [...this.regressions.values()] }),
      ...(nemesis && { nemesis }),
      ...(this.cluster?.map && { cluster: this.cluster.map }),
      ...(this.cluster?.isFixed && { hasFixedPrimary: true }),
      ...this.#scenarios.results({ violations, runs: runs.finished, points: decided.points }),
      ...(footprints && { footprints }),
      ...(this.races && { rareFunctions: this.races.coverage }),
      warnings: [
        // An earlier release may have stored the same gap.
        ...warnings.filter((each) => !audited.warnings.map(limitKey).includes(limitKey(each))),
        ...audited.warnings,
        ...unmatched.map((text): SweepWarning => ({ code: 'only-unmatched', text })),
      ],
      levels: this.levels.results,
      opaqueLinks: learned?.opaque ?? [],
      suspects: [...this.#suspects].flatMap(([key, text]) => (ledger.statusOf(key) ? [] : text)),
      ...(failedRecoveries.length > 0 && { failedRecoveries }),
      checkers: this.checkers.all,
      ...(this.checkers.idle && { idleCheckers: this.checkers.idle }),
      ...(isChecked && checkedGuarantee(planned.spec, this.audit.facts)),
      ...(workloads && { workloads }),
      ...(timeouts.length > 0 && { shortenedTimeouts: timeouts }),
      runs: [...runs.finished],
      durationMs: this.#elapsedMs,
      ...decided,
      resume: {
        fingerprint,
        software: this.software.record,
        learned,
        ...(this.sweep.events && { hasEvents: true, cluster: this.cluster }),
        missedFailoverIn: this.audit.runsWithoutFailover[0],
        facts: this.audit.facts,
        races: this.races?.facts,
        usesSnapshot: runs.hasSnapshot,
        reasons: reasonsOf(this.gaps.lasting),
        gaps: this.gaps.lasting,
        undecided: this.checkers.undecided,
        suspects: [...ledger.suspects],
        ...(this.#footprints && {
          provisional: this.provisional.keys,
          unsettledDamage: this.#footprints.unsettledDamage,
        }),
      },
    };
  }

  /** Whether this is a scenario that has passed on some of its clusters, but not yet on all. */
  #isBegun({ seen: { point }, effect, status }: Trial): boolean {
    if (point.kind !== 'events' || effect !== 'scenario' || status !== 'pending') return false;
    return (this.cluster?.turns[point.scenario] ?? 0) > 0;
  }

  /** In `core`, a scenario may run on two clusters. */
  #attemptsLeft(trial: Trial): readonly Trial[] {
    return trial.effect === 'scenario' && !this.#isBegun(trial) ? [trial, trial] : [trial];
  }

  #endingGaps(ending: SweepResults['ending']): readonly SweepGap[] {
    if (this.obstacles.length > 0) return this.obstacles;
    if (ending === 'complete') return this.#shortfalls().map(sweepGap);
    const { ledger, levels, sweep } = this;
    const { counts, trials, points } = ledger;
    const lacksEvents = trials.some(
      ({ seen, status }) => ledger.isPrerequisite(seen) && status === 'pending',
    );
    const hasEvents = points.some(({ point }) => point.phase === 'event');
    return unfinishedSweep({
      ending,
      isResumable: isResumable({ ending, counts }),
      hasAllPoints: this.hasPoints && !levels.lacksRequiredPoints && !lacksEvents,
      pending: counts.pending,
      provisional: this.provisional.keys.length,
      begun: trials.filter((trial) => this.#isBegun(trial)).length,
      hasOnlyScenarios: String(sweep.selection.levels) === 'scenarios' && !hasEvents,
    });
  }

  /** Why a complete sweep is inconclusive. */
  #shortfalls(): readonly string[] {
    const { skipped, passed, violated, inconclusive } = this.ledger.counts;
    const { only = [] } = this.sweep.selection;
    const lacksPremises = only.length > 0 && passed + violated + inconclusive === 0;
    const inapplicable = only.flatMap((text) => {
      const { cluster, ledger } = this;
      return (cluster && ledger.isUnmatched(text) && whyNotApplied(text, cluster.hasLeader)) || [];
    });
    if (this.ledger.trials.some(wasInjected))
      return [
        ...(lacksPremises ? ['no scenario that --only selects was reached'] : []),
        ...this.ledger.unmatched.map((flag) => `no point matches ${flag}`),
        ...inapplicable,
        ...this.ledger.untestedFlags.map((flag) => `no fault that matches ${flag} was injected`),
        ...this.levels.gaps,
        ...untestedWorkloads(this.sweep, this.runs.finished),
        ...(this.races?.gaps ?? []),
      ];
    if (this.ledger.points.length === 0) return ['no point was seen, so nothing was tested'];
    const why = skipped > 0 ? 'no selected point was reached' : 'no point was reached again';
    const unmatched = this.ledger.unmatched.map((flag) => `no point matches ${flag}`);
    return [
      ...(inapplicable.length > 0 ? inapplicable : unmatched),
      `${why}, so nothing was tested`,
    ];
  }
}
