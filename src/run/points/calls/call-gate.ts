// Takes each stopped call, and either lets it pass or injects a fault that its point has not had.

import { pointOf } from '../../../../nemeses/index.ts';
import { sleep } from '../../../base/clock.ts';
import { hook } from '../../../base/hook.ts';
import type { Json } from '../../../base/json.ts';
import type { CallPoint, PointEffect, PointFault } from '../../../faults/vocabulary/point.ts';
import type { Op } from '../../../history/types.ts';
import type { NodeId } from '../../../node/types.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import { pointId } from '../selection.ts';
import type { PointSession } from '../session.ts';
import type { Stepper } from '../stepper.ts';
import { CallNames, callKey } from './call-names.ts';
import { CallPoints, type LocatedCall } from './call-points.ts';
import { CallTracker, type TrackedCall } from './call-tracker.ts';
import { effectsOf, ON_REPLY } from './possible-effects.ts';
import { Race } from './race.ts';
import { StartChain } from './start-chain.ts';
import type { Origin, Strand } from './strand.ts';

const LOOK_MS = 5;
/** The hold of a run whose operations come from a script. */
const SCRIPTED_HOLD_MS = 1_000;
/** Time for the callee to process a request that has no reply. */
const DELIVERY_MS = 20;

export class CallGate {
  readonly tracker: CallTracker;
  readonly names: CallNames;
  /** Runs other actions, and resolves when a held call may continue. Set for the main phase. */
  race: ((origin: Origin) => Promise<void>) | null = null;
  readonly #session: PointSession;
  readonly #points: CallPoints;
  /** The calls of services that are being killed. */
  readonly #doomed = new Map<NodeId, HeldCall[]>();
  readonly #chain = new StartChain();
  readonly #race = new Race();

  constructor(session: PointSession) {
    this.#session = session;
    this.tracker = new CallTracker(session);
    this.#points = new CallPoints(session);
    this.names = new CallNames(mergedNames(session), ({ name, to }, members) => {
      session.notes.add(`too many names of calls to ${to} match \`${name}\`, so they were merged`);
      session.table?.forget(
        (point) =>
          point.kind === 'calls' &&
          [point.call, ...point.path].some((call) => members.has(callKey(call))),
      );
    });
    if (session.spec.script !== null)
      hook(this as CallGate, 'race', () => sleep(session.clock, SCRIPTED_HOLD_MS));
    session.onDown.push((service) => this.#chain.noteExit(service));
  }

  /** The services with coarse paths. */
  get interleaved(): readonly NodeId[] {
    return [...this.#points.interleaving.services];
  }

  op(op: Op): void {
    this.tracker.op(op);
    if (this.#session.trial.length === 0) this.#race.op(op);
  }

  /** Enables the faults that send further requests. */
  drive(stepper: Stepper): void {
    hook(this as CallGate, 'race', (origin) => this.#race.run(stepper, origin));
  }

  /** Resolves when those requests have ended. */
  idle(): Promise<void> {
    return this.#race.idle();
  }

  take(call: HeldCall): void {
    const doomed = this.#doomed.get(call.from);
    if (doomed !== undefined) return void doomed.push(call);
    const tracked = this.tracker.track(call, this.names.nameOf(call));
    if (tracked === null || this.#isIgnored(tracked))
      return void call.send(false, (reply) => tracked?.finish(reply));
    const located = this.#points.locate(call, tracked, effectsOf(call, tracked.strand.phase));
    // Only the reply shows whether a poll has found work.
    const effects = located.effects.filter((each) => !(tracked.isPoll && ON_REPLY.includes(each)));
    const [effect] = this.#wanted({ ...located, effects }, tracked);
    if (effect !== undefined && !ON_REPLY.includes(effect))
      return void this.#inject(call, tracked, located.point, effect);
    const holdsReply = effect !== undefined || tracked.isPoll;
    call.send(holdsReply, (reply) => {
      const isEmpty = tracked.finish(reply);
      if (holdsReply && reply !== null) this.#takeReply(call, tracked, located, isEmpty);
    });
  }

  /** A sweep goes two faults deep. */
  #isIgnored(tracked: TrackedCall): boolean {
    const { strand } = tracked;
    const { trial, stage, table } = this.#session;
    if (strand.phase === 'start' || table === null) return false;
    // A held request may overlap with its own retry, which would mix their paths.
    if (trial[0]?.effect === 'hold' && this.#points.isUsual(tracked)) return true;
    return (
      stage === 'end' ||
      trial.length > 1 ||
      (strand.fault !== null && strand.fault.point !== trial[0]?.point)
    );
  }

  #takeReply(call: HeldCall, tracked: TrackedCall, located: LocatedCall, isEmpty: boolean): void {
    if (this.#doomed.has(call.from)) return void this.#doomed.get(call.from)?.push(call);
    const found = { ...located.point, ...tracked.strand.origin };
    const point = isEmpty ? { ...found, id: pointId(found.id, 'empty'), isEmpty } : found;
    const effects = located.effects.filter((each) => ON_REPLY.includes(each));
    const [effect] = this.#isIgnored(tracked)
      ? []
      : this.#wanted({ ...located, point, effects, isMinor: located.isMinor || isEmpty }, tracked);
    if (effect === undefined) call.release();
    else this.#inject(call, tracked, point, effect);
  }

  #wanted(located: LocatedCall, { strand }: TrackedCall): readonly PointEffect[] {
    const { phase } = located.point;
    const wanted = this.#session.see({ ...located, ...this.#causeOf(strand) });
    if (phase !== 'start') {
      if (!this.tracker.hasActed) return [];
      return wanted.filter((effect) => effect !== 'hold' || this.race !== null);
    }
    return this.#session.table === null ? wanted : this.#chain.allowed(located, wanted);
  }

  /** A job may deal with a failed request long after the trial of its fault. */
  #causeOf({ phase, requests, fault }: Strand): { readonly cause?: PointFault } {
    const { injections, table } = this.#session;
    const [request] = requests;
    if (phase !== 'background' || requests.size !== 1 || fault !== null || table === null)
      return {};
    const cause = injections.find((each) => each.requests.has(request as string));
    return cause ? { cause: { point: cause.point, effect: cause.effect } } : {};
  }

  #inject(call: HeldCall, tracked: TrackedCall, point: CallPoint, effect: PointEffect): void {
    const session = this.#session;
    const { strand, traced } = tracked;
    traced.fault = effect;
    strand.fault = { point, effect };
    if (effect === 'kill') this.#doomed.set(call.from, [call]);
    else if (point.phase === 'start' || point.phase === 'restart') session.allowExit(call.from);
    if (point.phase === 'start')
      this.#chain.noteFault(point.call, effect, ['write', 'commit'].includes(call.role));
    const perform = async (): Promise<Json> => {
      await this.#apply(call, tracked, effect);
      // The evidence shows how the action went on.
      while (this.tracker.action?.strand === strand && session.stage !== 'end')
        await sleep(session.clock, LOOK_MS);
      return { calls: strand.trace.map(({ shape, ...each }) => each) };
    };
    session.inject({ point, effect }, { mechanism: 'relay', requests: strand.requests, perform });
  }

  async #apply(call: HeldCall, tracked: TrackedCall, effect: PointEffect): Promise<void> {
    const session = this.#session;
    if (ON_REPLY.includes(effect) && !call.hasReply) await sleep(session.clock, DELIVERY_MS);
    if (effect === 'hold') {
      await this.race?.(tracked.strand.origin);
      call.send(false, tracked.finish);
    } else if (effect === 'kill') {
      await session.kill(call.from);
      for (const each of this.#doomed.get(call.from) ?? []) each.reset();
      this.#doomed.delete(call.from);
      await session.restart(call.from);
    } else if (effect === 'error') {
      call.fail();
      tracked.finish(null);
    } else {
      call.reset();
      if (effect === 'lost-request') tracked.finish(null);
    }
  }
}

/** A written plan has the merged names in its points. */
function mergedNames({ spec }: PointSession): readonly string[] {
  const planned = (spec.plan ?? [])
    .flatMap((fault) => pointOf(fault)?.point ?? [])
    .flatMap((point) => (point.kind === 'calls' ? [point.call, ...point.path] : []))
    .flatMap(({ to, name }) => (name.includes('*') ? `${to} ${name}` : []));
  return spec.exploration?.learned?.merged ?? planned;
}
