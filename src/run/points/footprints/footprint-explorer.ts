// Drives a sweep without checks: learns each action's footprint, and then sends one request per fault.

import { type Episode, faultOf, type Model } from '../../../../checkers/footprints/episodes.ts';
import { type Assessment, assess } from '../../../../checkers/footprints/findings.ts';
import { FOOTPRINTS } from '../../../../checkers/footprints/reading.ts';
import type { Probes } from '../../../../workloads/probes.ts';
import { OVER, sleep } from '../../../base/clock.ts';
import { hook } from '../../../base/hook.ts';
import { objectIn } from '../../../base/json.ts';
import type { CallPoint } from '../../../faults/vocabulary/point.ts';
import type { Op } from '../../../history/types.ts';
import type {
  ExploredFootprints,
  Learned,
  SeenPoint,
  Suspicion,
} from '../../../results/explored.ts';
import { crashesOf } from '../../recovery/crashes.ts';
import { CallGate } from '../calls/call-gate.ts';
import type { Driving, Explorer } from '../explorer.ts';
import { keyOf } from '../selection.ts';
import type { Injection, PointSession } from '../session.ts';
import type { Target } from '../targets.ts';
import { Aftermath } from './aftermath.ts';
import { FootprintSearch } from './footprint-search.ts';
import { LateReplies } from './late-replies.ts';
import { actionOf, nextTarget } from './order.ts';
import { RequestWatch } from './request-watch.ts';
import { type PreparedRequest, Sampler, type Variant, variantKey } from './sampler.ts';
import { screen } from './screen.ts';
import { serviceFindings } from './service-findings.ts';
import { Unobserved } from './unobserved.ts';

/** Long enough to see a job that runs every five seconds. */
const IDLE_MS = 6_000;
/**
 * With replicas, only some requests reach a point. If one in three does, 20 requests all miss it
 * with a chance of 0.03 %. Each miss costs the preparation of a request.
 */
const MISSES_MAX = 20;

export class FootprintExplorer implements Explorer {
  readonly gate: Explorer['gate'];
  readonly #session: PointSession;
  readonly #calls: CallGate;
  readonly #watch: RequestWatch;
  readonly #lateReplies: LateReplies;
  readonly #unobserved = new Unobserved();
  /** The variants that have no footprint in this run, or have used up their resource. */
  readonly #unusable = new Set<string>();
  #variants: readonly Variant[] = [];
  #sampler: Sampler | null = null;
  #search: FootprintSearch | null = null;
  #assessment: Assessment = { findings: [], undecided: [], optional: [] };
  #assessed: readonly Episode[] = [];
  /** Set while a request may get a fault. */
  #isAiming = false;
  /** Set if new requests inherit the damage of the last trial. */
  #isSpoiled = false;

  constructor(session: PointSession) {
    this.#session = session;
    this.#calls = new CallGate(session);
    // After damage, a failed read's calls outlast it. As a job, they would hide the same calls of requests.
    this.#calls.tracker.learnsJobs = session.spec.exploration?.group === null;
    this.#watch = new RequestWatch(session, this.#calls);
    this.#lateReplies = new LateReplies(session, this.#calls.tracker);
    session.mergesReads = true;
    session.replyDelays = this.#lateReplies;
    this.gate = {
      call: (call) => {
        if (session.stage === 'main') this.#unobserved.call(call);
        this.#watch.take(call);
      },
    };
    hook(session, 'screen', (seen) => this.#screen(seen));
  }

  op(op: Op): void {
    this.#calls.op(op);
    this.#unobserved.op(op);
  }

  learned(): Partial<Learned> {
    return { ...this.#calls.learned, optional: this.#assessment.optional };
  }

  get results(): ExploredFootprints {
    const { swept = [], untested = [], skipped = [] } = this.#search ?? {};
    const { episodes, stepper } = this.#sampler ?? {};
    const exits = stepper?.live.exits.unexpected ?? [];
    const ofServices = serviceFindings(
      episodes?.trials ?? [],
      crashesOf(exits, this.#session.records, Number.POSITIVE_INFINITY),
      this.#lateReplies.withoutTimeout.keys(),
    );
    const findings = [...this.#assessment.findings, ...ofServices].flatMap(({ trial, finding }) =>
      this.#keysOf(trial).map((fault) => ({ ...finding, fault })),
    );
    return { swept, untested, skipped, findings, unobserved: [...this.#unobserved.services] };
  }

  get suspicions(): readonly Suspicion[] {
    const { findings, undecided } = this.#assessment;
    const of = (trial: Episode, kind: string): Suspicion => ({
      signature: `${FOOTPRINTS}/${kind}`,
      faults: this.#keysOf(trial),
    });
    return [
      ...findings.flatMap(({ trial, finding }) => (finding.fails ? of(trial, finding.kind) : [])),
      ...undecided.map((trial) => of(trial, 'undecided')),
    ];
  }

  get decided(): readonly string[] {
    const suspects = new Set(this.suspicions.flatMap(({ faults }) => faults));
    return this.#assessed
      .flatMap((trial) => this.#keysOf(trial))
      .filter((key) => !suspects.has(key));
  }

  #keysOf(trial: Episode): readonly string[] {
    return [this.#session.table?.tried.get(faultOf(trial)?.id ?? '') ?? []].flat();
  }

  #screen(sighting: SeenPoint): SeenPoint | null {
    const { table, trial } = this.#session;
    const seen = this.#watch.isOpen && trial.length === 0 ? screen(sighting) : null;
    if (seen === null) return null;
    this.#search?.sightings.push(seen);
    return this.#isAiming && (table === null || table.get(seen.point.id)) ? seen : null;
  }

  #begin({ stepper }: Driving): Sampler {
    this.#variants = (stepper.work.probes as Probes).variants();
    this.#sampler = new Sampler(stepper, this.#watch, this.#calls.tracker, () =>
      this.#search?.sightings.splice(0),
    );
    return this.#sampler;
  }

  async discover(driving: Driving): Promise<void> {
    await driving.stepper.sleep(IDLE_MS);
    // A service that gets coarse paths loses its points, so the search is repeated.
    for (let coarse = -1; coarse < this.#calls.interleaved.length;) {
      coarse = this.#calls.interleaved.length;
      this.#search = new FootprintSearch(this.#session, this.#begin(driving));
      await this.#search.run(this.#variants);
    }
  }

  async explore(driving: Driving): Promise<void> {
    const { stepper } = driving;
    const { targets, table, spec } = this.#session;
    const sampler = this.#begin(driving);
    const misses = new Map<string, number>();
    let action: string | undefined;
    this.#calls.drive(stepper);
    while (!stepper.isOver) {
      const target = nextTarget(targets.wanted('calls'), action, spec.exploration?.damaged);
      if (target === undefined) break;
      // Only all trials of an action show which of its writes are optional.
      if (actionOf(target) !== action) this.#assess(sampler, driving);
      action = actionOf(target);
      // Otherwise the reads that precede a write would get their faults first.
      targets.aim(target);
      if (await this.#attempt(sampler, driving, target)) continue;
      // Each request could have reached any point of its action that has the same values.
      const key =
        table === null
          ? keyOf(target)
          : JSON.stringify([action, (target.point as CallPoint).values]);
      misses.set(key, (misses.get(key) ?? 0) + 1);
      if ((misses.get(key) as number) >= MISSES_MAX) {
        // A saved plan may name a call that occurs only if no read has filled a cache.
        const variant = table === null && this.#variantOf(sampler, target.point as CallPoint);
        if (variant && (await sampler.omitEarlyReads(variant))) misses.delete(key);
        else targets.giveUp(target);
      }
      await stepper.sleep(1);
    }
    this.#assess(sampler, driving);
    // Tentative damage may be refuted, and only the last test finds an outage of another action.
    if (table !== null && !this.#isSpoiled) return;
    // Each trial had its recovery. A last test of all actions would only find this damage again.
    const hasDamage = this.#assessment.findings.some(({ finding }) => finding.fails);
    stepper.isFrozen ||= hasDamage && !stepper.isStopped;
  }

  #assess({ episodes }: Sampler, { announce }: Driving): void {
    this.#assessment = assess(episodes);
    this.#assessed = episodes.trials;
    announce?.();
  }

  /** The values of the point, or others if those are used up. */
  #variantOf({ stepper }: Sampler, point: CallPoint): Variant | undefined {
    const { probes, required } = stepper.work;
    const { action = required[0] as string } = point;
    if (!required.includes(action)) return undefined;
    const { id, round, ...values } = objectIn(probes?.request(action, point.values).value);
    return [{ action, values }, ...this.#variants].find(
      (each) => each.action === action && !this.#unusable.has(variantKey(each)),
    );
  }

  /** Returns whether a fault was injected. */
  async #attempt(sampler: Sampler, driving: Driving, { point }: Target): Promise<boolean> {
    const variant = this.#variantOf(sampler, point as CallPoint);
    if (variant === undefined) return false;
    const model = await sampler.learn(variant);
    if (typeof model === 'string') {
      this.#unusable.add(variantKey(variant));
      return false;
    }
    const request = await sampler.begin(variant);
    if (request === null) return false;
    const op = await this.#sendWithFault(sampler, request);
    const [fault] = this.#session.trial;
    if (fault !== undefined) await this.#conclude(sampler, driving, request, model, fault);
    else if (op === null) this.#unusable.add(variantKey(variant));
    return fault !== undefined;
  }

  /** During a hold, the same request is sent again until it ends or blocks. */
  async #sendWithFault(sampler: Sampler, request: PreparedRequest): Promise<Op | null> {
    let twin: Promise<unknown> | undefined;
    hook(this.#session, 'rival', (blockedMs) => {
      const ended = new AbortController();
      twin = sampler.stepper.perform(request.op).finally(() => ended.abort(OVER));
      return sleep(this.#session.clock, blockedMs, ended.signal);
    });
    this.#isAiming = true;
    const op = await this.#lateReplies.outlast(sampler.stepper, () => sampler.sendFirst(request));
    this.#isAiming = false;
    if (this.#session.trial[0]?.effect === 'hold') await this.#session.idle();
    await twin;
    return op;
  }

  async #conclude(
    sampler: Sampler,
    { stepper, symptoms }: Driving,
    request: PreparedRequest,
    model: Model,
    fault: Injection,
  ): Promise<void> {
    const aftermath = new Aftermath(this.#session, sampler, request, model);
    const isRecorded = await aftermath.record(fault);
    if (!isRecorded) {
      const text = `the changes after ${fault.id} could not be read: ${sampler.problem ?? 'the run ended'}`;
      this.#session.doubts.push({ code: 'checker-undecided', check: FOOTPRINTS, text });
    }
    if (aftermath.isServing === false) this.#unusable.add(variantKey(request.variant));
    this.#isSpoiled = aftermath.isSpoiled;
    stepper.isEnded ||= aftermath.isSpoiled || !isRecorded;
    await symptoms.endTrial();
  }
}
