// One test from start to verdict. Whatever happens on the way, what was broken is healed, what was
// started is stopped, and what was recorded is kept.

import type { CheckResult } from '../../checkers/checker.ts';
import type { LivenessAttempt } from '../../checkers/liveness.ts';
import { nemesisOf } from '../../nemeses/index.ts';
import type { WorkloadRun } from '../../workloads/workload.ts';
import { hostMonotonicMs, hostTimestamp, sleep } from '../base/clock.ts';
import { EngineLostError, InterruptedError, messageOf } from '../base/errors.ts';
import { hook } from '../base/hook.ts';
import type { JsonObject } from '../base/json.ts';
import { ownerName } from '../base/owner.ts';
import { buildCommit } from '../base/package-root.ts';
import { createRandom, type Random, randomSeed } from '../base/random.ts';
import { reachedBy } from '../coverage/reached.ts';
import { brokenAssumptions } from '../faults/assumptions.ts';
import { checkCapabilities, needsOf } from '../faults/capabilities.ts';
import { FaultController } from '../faults/controller.ts';
import { OwnFaults } from '../faults/own-faults.ts';
import { makePlan } from '../faults/plan/make-plan.ts';
import type { Generator } from '../generator/generator.ts';
import { script } from '../generator/script.ts';
import type { History } from '../history/types.ts';
import type { NodeId } from '../node/types.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import type { Capabilities } from '../runtime/types.ts';
import { nodeNames } from '../system/node-names.ts';
import type { RunDependencies } from './dependencies.ts';
import { lookAtFiles } from './invariants/files.ts';
import { awaitRest } from './invariants/rest.ts';
import { type InvariantWatch, watchInvariants } from './invariants/watch.ts';
import { asksForFaults, asksForLiveness, judgeHistory, untallied } from './judge.ts';
import { describeStatuses, LiveRun, lossOf } from './live-run.ts';
import { leaveCoreAlone } from './liveness-phase.ts';
import { mainGenerator } from './main-generator.ts';
import { surveyOf } from './monitor.ts';
import { coreOf, placed } from './parts.ts';
import { DEFAULT_CHECK_MEMORY_BYTES, DEFAULT_CHECK_TIME_MS } from './run-checkers.ts';
import { openMessageLog } from './run-files.ts';
import { pointLatest, RUN_FORMAT, RunFile, type StoredTest, writeRunFile } from './stored-run.ts';
import type { Doubt, RunOutcome, RunPhase, RunResults, RunSpec } from './types.ts';
import { countOperations, judgeRun, reachedRate } from './verdict.ts';

/** How long a cluster may take to serve after its nodes have started; some take a minute. */
const START_TIMEOUT_MS = 120_000;
/** The same after everything is healed. */
const READY_TIMEOUT_MS = 30_000;
/** How long the final reads may take. */
const FINAL_TIMEOUT_MS = 20_000;
/** How long a fault that is due waits for nodes to say what they are. */
const GLANCE_MS = 50;
/** How often the nodes are asked for their status while a run goes on. */
const STATUS_INTERVAL_MS = 500;

/** Runs one test. Throws an `OrdealError` where no verdict can be given at all. */
export async function runTest(spec: RunSpec, dependencies: RunDependencies): Promise<RunOutcome> {
  return new Run(spec, placed(spec, dependencies)).run();
}

/** What a run leaves in memory. */
type Happened = Pick<LiveRun, 'faults' | 'stopped' | 'moments'> & {
  readonly recorder: { readonly history: History };
};

const NOTHING: Happened = { recorder: { history: [] }, faults: [], stopped: null, moments: {} };

class Run {
  readonly #spec: RunSpec;
  readonly #dependencies: RunDependencies;
  readonly #random: Random;
  readonly #invariants: InvariantWatch;
  readonly #runId: string;
  readonly #doubts: Doubt[] = [];
  readonly #durations: Partial<Record<RunPhase, number>> = {};
  readonly #phases: Partial<Record<RunPhase, number>> = {};
  #plan: FaultPlan = [];
  #liveness: LivenessAttempt | null = null;
  #statuses: Readonly<Record<NodeId, JsonObject | null>> = {};
  #phase: { readonly name: RunPhase; readonly since: number } | null = null;

  constructor(spec: RunSpec, dependencies: RunDependencies) {
    this.#spec = spec;
    this.#dependencies = dependencies;
    this.#random = dependencies.random ?? createRandom(spec.seed);
    this.#invariants = watchInvariants(spec, dependencies.system);
    this.#runId = `${spec.system}-${hostTimestamp().replace(/[^0-9]/g, '')}-${randomSeed()}`;
  }

  async run(): Promise<RunOutcome> {
    const { runtime, workload, nemeses, system, intensity = null } = this.#dependencies;
    const { concurrency, operationsPerKeyMax, keys, settings, shape } = this.#spec;
    const capabilities = await runtime.capabilities(system.implementation);
    const nodes = nodeNames(this.#spec);
    this.#plan = makePlan(this.#spec, { nodes, nemeses, system, intensity });
    checkCapabilities(this.#plan, capabilities, runtime.name);
    const work = workload.create({
      random: this.#random.fork('workload'),
      concurrency,
      operationsPerKeyMax,
      keys,
      systemOptions: this.#spec.options,
      ...(settings === undefined ? {} : { settings }),
      ...(shape === undefined ? {} : { shape }),
    });
    try {
      return await this.#judge(await this.#perform(work, capabilities), work);
    } catch (error) {
      if (!(error instanceof EngineLostError)) throw error;
      this.#doubts.push(lossOf(error));
      return this.#finish(this.#results(NOTHING, {}));
    }
  }

  /** Everything from the start of the cluster to its end. */
  async #perform(work: WorkloadRun, capabilities: Capabilities): Promise<LiveRun> {
    const { runtime, signal, directory, observer, keepMessages, onMessage } = this.#dependencies;
    const { system, bugs, options, workload, seed } = this.#spec;
    const nodes = nodeNames(this.#spec);
    const startedAt = hostTimestamp();
    // First of all, so that a run that is killed before its cluster is there can be seen.
    this.#storeTest(capabilities, {}, startedAt);
    this.#storePlan();
    this.#enter('start', `${nodes.length} nodes of ${system} on ${runtime.name}`);
    const messages = openMessageLog(keepMessages === true ? directory : null, onMessage);
    try {
      const cluster = await runtime.start(
        {
          ...{ system, nodes, bugs, options, workload, seed },
          runId: this.#runId,
          implementation: this.#dependencies.system.implementation,
          directory: directory ?? '',
          needs: needsOf(this.#plan, this.#dependencies.watchClients ? ['disturb-clients'] : []),
          onlyCopies: this.#dependencies.system.disks?.onlyCopies?.(nodes) ?? [],
          ...messages.recorder,
          ...this.#invariants.listener,
        },
        signal,
      );
      const { intensity = null } = this.#dependencies;
      const drawn = intensity === null ? {} : { intensity: { ...intensity } };
      const live = new LiveRun(this.#spec, this.#dependencies, cluster, this.#random, work);
      hook(live, 'onPoll', (polled) => this.#invariants.polled(polled, cluster.clock.now()));
      hook(live, 'onExit', (exit) => this.#invariants.exited(exit, cluster.clock.now()));
      try {
        this.#storeTest(capabilities, { ...cluster.facts, ...drawn }, startedAt);
        if (directory !== null) pointLatest(directory);
        await this.#drive(live, work, capabilities);
      } catch (error) {
        live.fail(error);
      } finally {
        await this.#stop(live);
      }
      if (live.broken !== null) throw live.broken;
      return live;
    } finally {
      const failure = messages.close();
      if (failure !== null) observer.warning?.(`the record of messages is not whole: ${failure}`);
    }
  }

  #enter(phase: RunPhase, detail: string, live?: LiveRun): void {
    if (live !== undefined) this.#phases[phase] = live.cluster.clock.now();
    const now = hostMonotonicMs();
    if (this.#phase !== null) {
      const { name, since } = this.#phase;
      this.#durations[name] = Math.round((this.#durations[name] ?? 0) + now - since);
    }
    this.#phase = { name: phase, since: now };
    this.#dependencies.observer.phase?.(phase, detail);
  }

  /** Everything between a started and a stopped cluster. */
  async #drive(live: LiveRun, work: WorkloadRun, capabilities: Capabilities): Promise<void> {
    const signal = live.signal;
    if (!(await live.awaitStart(START_TIMEOUT_MS))) {
      if (!signal.aborted) {
        this.#doubts.push({
          code: 'no-recovery',
          text: `the cluster did not serve within ${START_TIMEOUT_MS / 1000} s of its start`,
        });
      }
      return;
    }
    const watching = live.watch(STATUS_INTERVAL_MS).catch((error) => live.fail(error));
    const judging = live.watchViolations();
    const faults = this.#createController(live, capabilities);
    hook(live, 'excuses', (exit) => faults.excuses(exit));
    try {
      this.#enter('main', `${this.#plan.length} faults planned`, live);
      const rest = await this.#mainPhase(live, work, faults);
      await this.#livenessPhase(live, work, faults, { capabilities, rest });
    } finally {
      this.#enter('heal', 'healing everything', live);
      await faults
        .healAll()
        .then(() => faults.hold({}))
        .catch((error) => live.fail(error));
      this.#doubts.push(...faults.doubts);
      live.faults = faults.records;
    }
    // A violation stands, whatever the final reads would show.
    const goesOn = !signal.aborted && live.stopped === null;
    if (goesOn && (await this.#recover(live))) {
      await this.#finalPhase(live, work);
      if (asksForLiveness(this.#spec)) await awaitRest(live, this.#invariants, faults.undamaged());
    }
    this.#statuses = describeStatuses(live.monitor.last);
    live.endWatch();
    await Promise.all([watching, judging]);
    if (!signal.aborted) await lookAtFiles(live, this.#invariants);
  }

  #createController(live: LiveRun, capabilities: Capabilities): FaultController {
    const { monitor } = live;
    const { system } = this.#dependencies;
    const oneByOne = this.#spec.runtime === 'sim';
    return new FaultController({
      cluster: live.cluster,
      capabilities,
      plan: this.#plan,
      // Of the seed itself: the faults stay as they are where the run branches.
      random: createRandom(this.#spec.seed).fork('targets'),
      recorder: live.recorder,
      observer: this.#dependencies.observer,
      survey: async (isAsked) => {
        if (!isAsked) return surveyOf(monitor.last, system);
        return surveyOf(await (oneByOne ? monitor.poll() : monitor.glance(GLANCE_MS)), system);
      },
      moments: system.moments ?? [],
      nemesisOf,
      clocks: live.clocks,
      encounters: live.encounters,
      own: new OwnFaults(system.faults ?? [], (node) => monitor.accessTo(node)),
      oneByOne,
      store: live.storeFault,
    });
  }

  /** Returns what is left for the clients to ask. */
  async #mainPhase(live: LiveRun, work: WorkloadRun, faults: FaultController): Promise<Generator> {
    const { timeLimitMs, script: scripted } = this.#spec;
    const generator = mainGenerator(this.#spec, this.#random.fork('pace'), work.generator);
    const injecting = faults.run(live.workSignal);
    // Both must have come to their end, whichever fails first: what a fault still changes cannot be
    // healed behind it.
    const { clock } = live.cluster;
    const end = clock.now() + timeLimitMs * 1e6;
    const [worked, injected] = await Promise.allSettled([
      live.interpret(generator, timeLimitMs),
      injecting,
    ]);
    if (worked.status === 'rejected') throw worked.reason;
    if (injected.status === 'rejected') throw injected.reason;
    // A script may be over sooner; what comes after it still comes at its time.
    if (scripted !== null) await sleep(clock, (end - clock.now()) / 1e6, live.workSignal);
    return worked.value.rest;
  }

  async #livenessPhase(
    live: LiveRun,
    work: WorkloadRun,
    faults: FaultController,
    { capabilities, rest }: { readonly capabilities: Capabilities; readonly rest: Generator },
  ): Promise<void> {
    if (!asksForLiveness(this.#spec) || live.workSignal.aborted) return;
    this.#enter('liveness', 'a core is left in peace, the others are broken', live);
    const core = coreOf(this.#dependencies.system, this.#spec);
    const parts = { core, work, rest, capabilities, random: this.#random.fork('liveness') };
    this.#liveness = await leaveCoreAlone(live, faults, parts);
  }

  async #recover(live: LiveRun): Promise<boolean> {
    // Whether and when it serves again is then for the final phase to see, and to be judged.
    if (this.#dependencies.workload.needsNoClient) return true;
    if (await live.monitor.untilReady(READY_TIMEOUT_MS, live.signal)) return true;
    if (!live.signal.aborted) {
      this.#doubts.push({
        code: 'no-recovery',
        text: `the cluster did not serve again within ${READY_TIMEOUT_MS / 1000} s of healing`,
      });
    }
    return false;
  }

  async #finalPhase(live: LiveRun, work: WorkloadRun): Promise<void> {
    const { script: scripted } = this.#spec;
    if (work.final === null) return;
    const generator = scripted === null ? work.final() : script(scripted.final);
    this.#enter('final', 'final reads', live);
    const { ended } = await live.interpret(generator, FINAL_TIMEOUT_MS);
    if (!ended && !live.workSignal.aborted) {
      const text = `the final reads were not done within ${FINAL_TIMEOUT_MS / 1000} s`;
      this.#doubts.push({ code: 'final-reads-failed', text });
    }
  }

  async #stop(live: LiveRun): Promise<void> {
    this.#enter('stop', 'stopping the cluster');
    const left = await live.stop();
    for (const text of left) this.#dependencies.observer.warning?.(text);
    this.#doubts.push(...live.allDoubts);
  }

  async #judge(live: LiveRun, work: WorkloadRun): Promise<RunOutcome> {
    const { signal, directory, tally = true } = this.#dependencies;
    const { history } = live.recorder;
    if (signal.aborted) {
      this.#doubts.push({ code: 'interrupted', text: 'the run was interrupted' });
      this.#storeResults(this.#results(live, {}));
      throw new InterruptedError({
        message: `interrupted after ${history.length} events`,
        ...(directory === null ? {} : { hint: `the partial run is in ${directory}` }),
      });
    }
    this.#enter('check', `${history.length} events`);
    const about = {
      work: tally ? work : untallied(work),
      plan: asksForFaults(this.#spec) ? this.#plan : null,
      faults: live.faults,
      liveness: this.#liveness,
      inside: this.#invariants.result,
      stopped: live.stopped,
      runtime: this.#spec.runtime,
      availability: this.#spec.availability,
    };
    const { checkers, doubts } = await judgeHistory(history, about, {
      timeMsMax: DEFAULT_CHECK_TIME_MS,
      memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
      now: hostMonotonicMs,
    });
    this.#doubts.push(...doubts);
    this.#enter('check', 'done');
    return this.#finish(this.#results(live, checkers));
  }

  /**
   * Stores what the run came to. Where that cannot be stored, only a violation is worth telling: it
   * stands by itself.
   */
  #finish(results: RunResults): RunOutcome {
    const { directory, observer } = this.#dependencies;
    try {
      this.#storeResults(results);
    } catch (error) {
      if (results.verdict !== 'invalid') throw error;
      observer.warning?.(`what the run came to is not stored: ${messageOf(error)}`);
    }
    return { spec: this.#spec, results, directory: directory ?? '' };
  }

  #results(
    { recorder, faults, stopped, moments }: Happened,
    checkers: Readonly<Record<string, CheckResult>>,
  ): RunResults {
    const { verdict, doubts } = judgeRun(checkers, this.#doubts);
    return {
      verdict,
      checkers,
      doubts,
      faults,
      operations: countOperations(recorder.history),
      reachedRate: reachedRate(recorder.history, this.#phases),
      ...brokenAssumptions(faults, this.#dependencies.system, this.#spec.options),
      nodes: this.#statuses,
      durationsMs: this.#durations,
      phasesNs: this.#phases,
      stopped,
      liveness: this.#liveness,
      reached: reachedBy(this.#dependencies, this.#plan, moments, this.#invariants.reached),
    };
  }

  #storePlan(): void {
    const { directory } = this.#dependencies;
    if (directory !== null) writeRunFile(directory, RunFile.plan, this.#plan);
  }

  #storeTest(capabilities: Capabilities, facts: JsonObject, startedAt: string): void {
    const { directory, version, system } = this.#dependencies;
    if (directory === null) return;
    const { source, roles } = system;
    const test: StoredTest = {
      format: RUN_FORMAT,
      version,
      commit: buildCommit(),
      runId: this.#runId,
      startedAt,
      owner: ownerName(),
      ...(source === undefined ? {} : { source }),
      roles,
      spec: this.#spec,
      capabilities,
      facts,
    };
    writeRunFile(directory, RunFile.test, test);
  }

  #storeResults(results: RunResults): void {
    const { directory } = this.#dependencies;
    if (directory !== null) writeRunFile(directory, RunFile.results, results);
  }
}
