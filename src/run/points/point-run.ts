// The part of a run that deals with points: the cluster's gate, the main phase and the results.

import { usesFootprints } from '../../../checkers/footprints/reading.ts';
import { pointOf } from '../../../nemeses/index.ts';
import type { ProbedRun } from '../../../workloads/probes.ts';
import { UsageError } from '../../base/errors.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { Need } from '../../faults/vocabulary/nemesis.ts';
import { needsByKind, type StepKind } from '../../faults/vocabulary/point.ts';
import { limit } from '../../generator/limit.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { Explored, Learned } from '../../results/explored.ts';
import type { PointGate } from '../../runtime/abilities/points.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { RunDependencies } from '../dependencies.ts';
import type { RunSpec } from '../types.ts';
import { CallExplorer } from './calls/call-explorer.ts';
import { TlsGate } from './calls/tls-gate.ts';
import type { Driving, Explorer } from './explorer.ts';
import { FileExplorer } from './files/file-explorer.ts';
import { FootprintExplorer } from './footprints/footprint-explorer.ts';
import { keyOf } from './selection.ts';
import { PointSession } from './session.ts';
import { type SteppedRun, Stepper } from './stepper.ts';
import { SymptomWatch } from './symptom-watch.ts';

const explorers: Record<StepKind, (session: PointSession) => Explorer> = {
  calls: (session) =>
    usesFootprints(session.dependencies.system, session.dependencies.workload)
      ? new FootprintExplorer(session)
      : new CallExplorer(session),
  files: (session) => new FileExplorer(session),
};

/**
 * The concurrent load that ends a sweep's first run, if the config renews a resource. One round can
 * miss a race, so there are up to 25. The time limit bounds the cost for a slow application.
 */
const COMPETITION = { requests: 100, limitMs: 5_000 };

const NOTHING_LEARNED: Learned = {
  background: [],
  heads: [],
  merged: [],
  lagsMs: {},
  periodMs: 0,
  startMs: 0,
};

/** Null if the run neither explores points nor has a fault at one. */
export function pointRunOf(
  spec: RunSpec,
  dependencies: RunDependencies,
  plan: FaultPlan,
): PointRun | null {
  const kinds =
    spec.exploration?.kinds ?? plan.flatMap((fault) => pointOf(fault)?.point.kind ?? []);
  const hasOnlyCalls = kinds.length > 0 && !kinds.includes('files') && spec.script === null;
  if (!hasOnlyCalls && usesFootprints(dependencies.system, dependencies.workload)) {
    throw new UsageError({
      message: `${spec.workload} has no checks, so it needs a sweep, or a plan with faults at calls`,
      hint: 'use `ordeal sweep`, or add checks to the config',
    });
  }
  if (kinds.length === 0) return null;
  return new PointRun(new PointSession(spec, dependencies, plan), [...new Set(kinds)]);
}

export class PointRun {
  readonly session: PointSession;
  readonly gate: PointGate<NodeExit>;
  readonly needs: readonly Need[];
  readonly #explorers: readonly Explorer[];
  readonly #footprints: FootprintExplorer | undefined;
  readonly #tls: TlsGate;
  #symptoms: SymptomWatch | null = null;
  /** The results before the concurrent load, whose calls cannot be attributed. */
  #discovered: Explored | undefined;
  #scarce: readonly string[] = [];
  #startMs = 0;
  #rehearsalMs = 0;
  #announcedPoints = 0;
  #isComplete = false;
  #hasEnded = false;
  #hasRecovered = false;
  #stepper: Stepper | null = null;

  constructor(session: PointSession, kinds: readonly StepKind[]) {
    this.session = session;
    const cutsPower = session.spec.exploration?.group === 'power';
    this.needs = [
      ...kinds.flatMap((kind) => needsByKind[kind]),
      ...(cutsPower ? ['power-loss' as const] : []),
    ];
    this.#explorers = kinds.map((kind) => explorers[kind](session));
    this.#footprints = this.#explorers.find((each) => each instanceof FootprintExplorer);
    const common: PointGate<NodeExit> = {
      attach: (control) => session.attach(control),
      absorbs: (exit) => {
        const isAbsorbed = session.absorbs(exit);
        if (isAbsorbed && session.stage === 'start' && session.start.looping) this.#announce();
        return isAbsorbed;
      },
    };
    const gate: typeof common = Object.assign(common, ...this.#explorers.map((each) => each.gate));
    const { call } = gate;
    this.#tls = new TlsGate(
      session.spec,
      (server, wasDecrypting) => this.#announceRefusal(server, wasDecrypting),
      (text) => session.notes.add(text),
    );
    this.gate = {
      ...gate,
      hasInjected: () => this.session.injections.length > 0,
      call: call && ((held) => this.#tls.take(held) || call(held)),
    };
  }

  op(op: Op): void {
    for (const explorer of this.#explorers) explorer.op?.(op);
    if (this.#stepper && this.session.dependencies.observer.isHurried?.())
      this.#stepper.isEnded = true;
    const points = this.session.table?.size ?? 0;
    if (this.session.spec.exploration?.group !== null || points === this.#announcedPoints) return;
    this.#announcedPoints = points;
    this.#announce();
  }

  noteReady(): void {
    this.session.start.stop();
    this.session.stage = 'rehearsal';
    this.#startMs = Math.ceil(this.session.clock.now() / 1e6);
  }

  /** Called before the cluster stops. */
  end(): void {
    this.session.start.stop();
    if (this.session.stage !== 'end') for (const explorer of this.#explorers) explorer.end?.();
    this.session.stage = 'end';
  }

  /** The main phase, including the last recovery. */
  async drive(live: SteppedRun, work: ProbedRun, faults: FaultController): Promise<void> {
    const { session } = this;
    const stepper = new Stepper(session.spec, session.dependencies.workload, work, live);
    const driving = {
      stepper,
      announce: () => this.#announce(),
      symptoms: new SymptomWatch(session, stepper, () => this.#announce()),
    };
    this.#symptoms = driving.symptoms;
    this.#stepper = stepper;
    this.#rehearsalMs = Math.ceil(stepper.now / 1e6) - this.#startMs;
    session.beginMain(faults);
    await this.#explore(driving);
    this.#isComplete = !stepper.isCutShort;
    await this.disarm();
    // The next run need not wait for the confirmation of the damage that ended this one.
    if (stepper.isFrozen && this.#footprints) this.#announceEnd();
    if (stepper.isFrozen) return live.recovery?.cancel();
    await stepper.next();
    await driving.symptoms.endTrial();
    this.#announceEnd();
    if (session.injections.length > 0) await stepper.awaitRecovery();
    else live.recovery?.cancel();
    this.#hasRecovered = !stepper.isStopped;
    if (session.spec.exploration?.group !== null || session.spec.exploration.learned) return;
    this.#scarce = work.probes?.usedUp() ?? [];
    if (this.#footprints === undefined) await this.#compete(stepper);
  }

  /** Holding a call cannot reveal a race inside one process, so clients also compete directly. */
  async #compete({ work: { probes, required }, live, load }: Stepper): Promise<void> {
    if (probes === undefined || !required.some((action) => probes.renewalOf(action))) return;
    this.#discovered = this.#explored(true);
    const rounds = probes.inRounds(limit(COMPETITION.requests, load));
    await live.clients.interpret(rounds, COMPETITION.limitMs);
  }

  /** Waits for the faults in progress, and allows no further one. */
  async disarm(): Promise<void> {
    this.session.isArmed = false;
    await this.session.idle();
    if (this.session.error !== null) throw this.session.error;
  }

  async #explore(driving: Driving): Promise<void> {
    const isDiscovery = this.session.spec.exploration?.group === null;
    for (const explorer of this.#explorers)
      await (isDiscovery ? explorer.discover(driving) : explorer.explore(driving));
  }

  /** Lets the sweep show progress and begin its confirmations while this run continues. */
  #announce(): void {
    const { observer } = this.session.dependencies;
    const explored = this.#explored(false);
    if (explored !== undefined) observer.explored?.(explored);
  }

  #announceEnd(): void {
    this.#hasEnded = true;
    this.#announce();
  }

  #announceRefusal(tlsServer: NodeId, wasDecrypting: boolean): void {
    const { stage, dependencies } = this.session;
    const explored = stage === 'end' ? undefined : this.#explored(false);
    if (explored !== undefined)
      dependencies.observer.explored?.({ ...explored, tlsServer, wasDecrypting });
  }

  /** Undefined if the run has a written plan. */
  conclude(): Explored | undefined {
    this.#symptoms?.conclude();
    return this.#explored(true);
  }

  #explored(isFinal: boolean): Explored | undefined {
    const { table, spec, notes, injections, start } = this.session;
    if (table === null) return undefined;
    if (this.#discovered !== undefined) return { ...this.#discovered, notes: [...notes] };
    const symptoms = this.#symptoms;
    const repaired = [...(symptoms?.repaired ?? [])];
    const hurried = new Set(repaired.map(({ point }) => point.id));
    const last = injections.slice(-2).reverse().map(keyOf);
    const unstarted = start.looping ? [{ signature: 'recovery/crash-loop', faults: last }] : [];
    return {
      points: table.seen.map((seen) =>
        hurried.has(seen.point.id) ? { ...seen, needsPatience: true } : seen,
      ),
      tried: Object.fromEntries(table.tried),
      cleared: this.session.cleared.map(keyOf),
      missed: [...table.missed],
      hidden: [...repaired, ...(symptoms?.masked ?? [])].map(keyOf),
      suspicions: [
        ...(symptoms?.suspicions(isFinal) ?? unstarted),
        ...(this.#footprints?.suspicions ?? []),
      ],
      ...(this.#footprints && {
        footprints: this.#footprints.results,
        decided: this.#footprints.decided,
        hasRecovered: this.#hasRecovered,
      }),
      isComplete: this.#isComplete,
      hasEnded: this.#hasEnded,
      learned: Object.assign(
        { ...NOTHING_LEARNED, startMs: this.#startMs, lagsMs: symptoms?.lagsMs ?? {} },
        this.#footprints && { rehearsalMs: this.#rehearsalMs },
        this.#scarce.length > 0 && { scarce: this.#scarce },
        this.#tls.plaintext.length > 0 && { plaintext: this.#tls.plaintext },
        spec.exploration?.learned,
        ...this.#explorers.map((explorer) => explorer.learned?.()),
      ),
      notes: [...notes],
    };
  }
}
