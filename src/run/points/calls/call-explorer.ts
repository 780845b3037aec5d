// Drives a system to its calls: first to find them all, and then to each one that lacks a fault.

import type { StepPoint } from '../../../faults/vocabulary/point.ts';
import { type CallPoint, serviceOf } from '../../../faults/vocabulary/point.ts';
import type { Op } from '../../../history/types.ts';
import type { Learned } from '../../../results/explored.ts';
import type { Driving, Explorer } from '../explorer.ts';
import { readBack } from '../files/read-back.ts';
import type { PointTable } from '../point-table.ts';
import type { PointSession } from '../session.ts';
import type { Request, Stepper } from '../stepper.ts';
import type { Target } from '../targets.ts';
import { CallGate } from './call-gate.ts';
import { callFault } from './faults/index.ts';
import { PointSearch } from './point-search.ts';

/** Long enough to see a job that runs every five seconds. */
const IDLE_MS = 6_000;
/**
 * Work that follows an action has ended after a pause this long. Both times are short, because the
 * wait recurs with every action and a busy service may never pause.
 */
const QUIET = { ns: 8e6, limitMs: 100 };
/**
 * How often a point is aimed at before it counts as not reached. An attempt that needs a first
 * fault or waits for a job is slow, so there are fewer of those. Only the first `renewed` attempts
 * renew a resource, so that the others can reach a refusal's path.
 */
const ATTEMPTS = { alone: 8, afterFault: 2, ofJob: 3, renewed: 3 };
/** A branch may depend on an id or a counter, so actions must miss it this often or this long. */
const MISSES_MIN = { actions: 200, ns: 15e9 };
/** Enough quick requests to fill `IDLE_MS`. More would only lengthen the history. */
const OVERLAPPING_MAX = 750;
/** Bounds the wait for a restarted service's first call, which an idle service may never make. */
const RESTART_MS = 5_000;
/** A job can start late and needs time to run, so a wait of exactly its period could miss it. */
const JOB_MARGIN_MS = 1_000;
/** The first sample may begin just before a periodic job. The second begins right after it. */
const LAG_SAMPLES = 2;
const MULTIPLYING =
  'new points still appeared when the search for them ended; use fewer values, or a longer --budget';

interface Attempts {
  count: number;
  readonly actions: number;
  readonly ns: number;
}

export class CallExplorer implements Explorer {
  readonly gate: Explorer['gate'];
  readonly #session: PointSession;
  readonly #calls: CallGate;
  readonly #attempts = new Map<string, Attempts>();
  /** The actions that reached no wanted point, and their time. */
  readonly #misses = { actions: 0, ns: 0 };

  constructor(session: PointSession) {
    this.#session = session;
    this.#calls = new CallGate(session);
    this.gate = { call: (call) => this.#calls.take(call) };
  }

  op(op: Op): void {
    this.#calls.op(op);
  }

  end(): void {
    this.#calls.end();
  }

  learned(): Partial<Learned> {
    return this.#calls.learned;
  }

  async discover({ stepper, symptoms }: Driving): Promise<void> {
    const table = this.#session.table as PointTable;
    const { required } = stepper.work;
    const actAll = async (): Promise<void> => {
      for (const action of required) await stepper.next({ action });
    };
    table.occasion = 'warm-up';
    await actAll();
    table.occasion = undefined;
    // A second search only adds the points of the first start.
    if (this.#session.spec.exploration?.learned !== undefined) return;
    const { idlePolls } = this.#calls.tracker;
    await idlePolls.watch(() => stepper.sleep(IDLE_MS));
    const search = new PointSearch(table, stepper, (request) => this.#act(stepper, request));
    // A service that gets coarse paths loses its points, so the search is repeated.
    for (let coarse = -1; coarse < this.#calls.interleaved.length && !stepper.isCutShort;) {
      coarse = this.#calls.interleaved.length;
      await search.run();
      await this.#measureLags({ stepper, symptoms }, actAll);
      await search.markSporadic((call) => idlePolls.has(call));
    }
    table.occasion = 'later';
    const note = stepper.isCutShort ? MULTIPLYING : search.note;
    if (note !== undefined) this.#session.notes.add(note);
  }

  async #measureLags({ stepper, symptoms }: Driving, actAll: () => Promise<void>): Promise<void> {
    if (stepper.isCutShort) return;
    await symptoms.settle();
    // Right after a periodic job, an action has the longest wait.
    for (let sample = 0; sample < LAG_SAMPLES; sample++) {
      await actAll();
      await symptoms.settle(true);
      if (Object.values(symptoms.lagsMs).some((lagMs) => lagMs > JOB_MARGIN_MS)) return;
    }
    await stepper.sleep(this.#calls.tracker.background.learned.periodMs);
  }

  async explore(driving: Driving): Promise<void> {
    const session = this.#session;
    const { stepper } = driving;
    this.#calls.drive(stepper);
    await this.#awaitTrial(driving, null);
    // A fault in the first start may have left damage that only some values reveal.
    const hasStartFault = session.injections.some(({ point }) => point.phase === 'start');
    while (!stepper.isOver) {
      const target = this.#nextTarget();
      if (target === undefined) break;
      session.targets.aim(target);
      await this.#attempt(stepper, target);
      await this.#awaitTrial(driving, target);
    }
    session.isArmed = false;
    await this.#awaitTrial(driving, null);
    for (const variant of (hasStartFault && stepper.work.probes?.variants()) || [])
      if (!stepper.isOver) await stepper.next(variant);
    session.isArmed = true;
  }

  /** Points that were missed wait behind the others. */
  #nextTarget(): Target | undefined {
    const { targets } = this.#session;
    for (const target of targets.wanted('calls'))
      if (this.#isOutOfReach(target)) targets.giveUp(target);
    // With replicas, a few misses are usual.
    const countOf = ({ point }: Target): number =>
      Math.floor((this.#attempts.get(point.id)?.count ?? 0) / 3);
    return targets.wanted('calls').toSorted((a, b) => countOf(a) - countOf(b))[0];
  }

  #isOutOfReach({ point, cause, isEarly, occasion }: Target): boolean {
    const first = (cause?.point ?? point).phase;
    if (first === 'start' || point.phase === 'start') return true;
    const attempts = this.#attempts.get(point.id);
    if (attempts === undefined || attempts.count < ATTEMPTS.alone) return false;
    if (isEarly || occasion === 'warm-up' || cause !== undefined || first !== 'action') return true;
    const { actions, ns } = this.#misses;
    return actions - attempts.actions >= MISSES_MIN.actions || ns - attempts.ns >= MISSES_MIN.ns;
  }

  /** How long a background job may take to pick up its work. */
  get #jobMs(): number {
    const { exploration, timeLimitMs } = this.#session.spec;
    if (exploration?.learned === undefined) return timeLimitMs / 4;
    const { periodMs, lagsMs } = exploration.learned;
    return Math.max(periodMs, ...Object.values(lagsMs)) + JOB_MARGIN_MS;
  }

  #attemptsAt({ id }: Target['point']): Attempts {
    const attempts = this.#attempts.get(id) ?? { count: 0, ...this.#misses };
    this.#attempts.set(id, attempts);
    return attempts;
  }

  async #attempt(stepper: Stepper, target: Target): Promise<void> {
    const { point, cause, effect } = target;
    const session = this.#session;
    const { action, values, phase } = (cause?.point ?? point) as CallPoint;
    const attempts = this.#attemptsAt(point);
    const from = stepper.now;
    // The recorded values may be used up, like a coupon. Then each one is varied in turn.
    const fields = Object.entries(values ?? {});
    const varied = (attempts.count % (fields.length + 1)) - 1;
    const kept = Object.fromEntries(fields.filter((_, index) => index !== varied));
    // A point that a renewed resource does not lead to may be on the path of a refusal.
    const skipsRenewal = attempts.count % ATTEMPTS.alone >= ATTEMPTS.renewed;
    await this.#act(stepper, { action, values: kept, skipsRenewal });
    const hasFault = (): boolean => session.trial.length > 0;
    const awaitsJob = phase === 'background' || (phase === 'session' && attempts.count > 0);
    // Without a request's id in its calls, a job may be attributed to the wrong action.
    for (const other of awaitsJob && attempts.count > 0 ? stepper.work.required : [])
      if (!hasFault()) await this.#act(stepper, { action: other });
    if (awaitsJob && callFault(effect).needsOverlap)
      await this.#awaitOverlap(stepper, target, { action, values: kept });
    else if (awaitsJob) await stepper.until(hasFault, this.#jobMs);
    if (hasFault()) {
      if (cause !== undefined) attempts.count += ATTEMPTS.alone / ATTEMPTS.afterFault;
      return;
    }
    this.#misses.actions++;
    if (!awaitsJob) this.#misses.ns += stepper.now - from;
    attempts.count += awaitsJob ? ATTEMPTS.alone / ATTEMPTS.ofJob : 1;
  }

  /**
   * Waits for a job, and after a first miss sends requests meanwhile. The same pool serves all calls of
   * the job, so a wait in vain also counts as an attempt at its other points.
   */
  async #awaitOverlap(stepper: Stepper, target: Target, request: Request): Promise<void> {
    const session = this.#session;
    const { table } = session;
    const hasFault = (): boolean => session.trial.length > 0;
    const others = session.targets
      .wanted('calls')
      .filter(({ point, effect }) => effect === target.effect && point.id !== target.point.id)
      .map(({ point }) => ({ point, sightings: table?.sightingsOf(point) }));
    const end = stepper.now + this.#jobMs * 1e6;
    let left = this.#attemptsAt(target.point).count > 0 ? OVERLAPPING_MAX : 0;
    while (left-- > 0 && stepper.now < end && !hasFault() && !stepper.isOver)
      await this.#act(stepper, request);
    await stepper.until(hasFault, Math.max(0, Math.round((end - stepper.now) / 1e6)));
    if (hasFault()) return;
    for (const { point, sightings } of others)
      if (point.phase === 'background' && table?.sightingsOf(point) !== sightings)
        this.#attemptsAt(point).count += ATTEMPTS.alone / ATTEMPTS.ofJob;
  }

  async #act(stepper: Stepper, request?: Request): Promise<void> {
    await stepper.next(request);
    await this.#awaitQuiet(stepper);
  }

  async #awaitQuiet(stepper: Stepper): Promise<void> {
    const { tracker } = this.#calls;
    await stepper.until(() => stepper.now - tracker.activeAt >= QUIET.ns, QUIET.limitMs);
  }

  /** Reads the system's data before the next write can hide a fault's damage. */
  async #inspect({ stepper, symptoms }: Driving): Promise<void> {
    const { workload } = this.#session.dependencies;
    const read = async (): Promise<void> => {
      this.#calls.tracker.isReadingBack = true;
      if (!workload.needsNoClient) await readBack(stepper, workload);
      this.#calls.tracker.isReadingBack = false;
      await symptoms.inspect();
    };
    await (stepper.live.recovery?.suspendDuring(read) ?? read());
  }

  /** A retry may follow its cause much later than any job that runs without faults. */
  async #awaitSecondFault(stepper: Stepper, { point }: Target): Promise<void> {
    const { spec, table, dependencies } = this.#session;
    const hasCome = (): boolean => this.#session.trial.length > 1;
    await stepper.until(hasCome, this.#jobMs);
    const { delayMs, isRecovery } = table?.get(point.id) ?? {};
    if (delayMs === undefined || !(isRecovery || spec.exploration?.awaitsDelays)) return;
    await stepper.until(() => hasCome() || dependencies.observer.isHurried?.() === true, delayMs);
  }

  /** A plan does not mark such faults, so all second faults of an `allOrNothing` action count. */
  #isOfRecovery({ isRecovery, cause, point }: Target): boolean {
    const { table, dependencies } = this.#session;
    const { action = '' } = (cause?.point ?? {}) as CallPoint;
    const isAtomic = table === null && dependencies.workload.operations[action]?.isAtomic === true;
    return point.phase !== 'action' && (isRecovery ?? isAtomic);
  }

  /** Waits for the recovery from the trial in progress, if there is one. */
  async #awaitTrial({ stepper, symptoms }: Driving, target: Target | null): Promise<void> {
    const session = this.#session;
    let served: Op | null = null;
    if (session.trial.length === 0) return;
    // A second fault may come during the recovery from the first.
    for (let faults = 0; faults < session.trial.length;) {
      faults = session.trial.length;
      await session.idle();
      await this.#calls.idle();
      if (target?.cause === undefined || faults > 1) await this.#inspect({ stepper, symptoms });
      else if (this.#isOfRecovery(target)) {
        // The calls of a recovery would be attributed to any request that overlaps with them.
        await this.#awaitSecondFault(stepper, target);
        if (session.trial.length > faults) continue;
      }
      const { point } = session.trial[0] as Target;
      served = await stepper.awaitService((target?.cause ? target.point : point) as Request);
      await stepper.until(
        () => !this.#calls.tracker.isSilent(serviceOf(point as StepPoint)),
        RESTART_MS,
      );
      await this.#awaitQuiet(stepper);
      if (target?.cause !== undefined && target.point.phase !== 'action' && !target.isRecovery)
        await this.#awaitSecondFault(stepper, target);
    }
    const [first, ...rest] = session.trial;
    for (const fault of target?.cause ? rest : [first])
      this.#attempts.delete(session.table ? (fault?.point.id ?? '') : (target?.point.id ?? ''));
    session.targets.aim(null);
    await symptoms.endTrial(served);
  }
}
