// Decides which calls are the same point, and which faults apply to each.

import type { CallPoint, Point, PointEffect } from '../../../faults/vocabulary/point.ts';
import type { NodeId } from '../../../node/types.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import { BASIC_EFFECTS } from '../levels.ts';
import { keyOf, pointId } from '../selection.ts';
import type { PointSession } from '../session.ts';
import type { SeenPoint } from '../types.ts';
import { callKey } from './call-names.ts';
import { isSession, type TrackedCall } from './call-tracker.ts';
import { classify } from './fault-classes.ts';
import { Interleaving } from './interleaving.ts';
import { Loops } from './loops.ts';
import { OpaqueBranches } from './opaque-branches.ts';
import { ON_REPLY } from './possible-effects.ts';
import type { Strand } from './strand.ts';

/**
 * How many paths to one call are separate points. Further paths are merged to keep the sweep
 * finite. Background calls get fewer, because each attempt must wait for a job.
 */
const PATHS_MAX = { action: 64, background: 16 };

/** Such a statement is the same step wherever it occurs. */
const SCHEMA_CHANGE = /^(CREATE|ALTER|DROP) /;

export interface LocatedCall extends Pick<SeenPoint, 'classes' | 'step'> {
  readonly point: CallPoint;
  readonly effects: readonly PointEffect[];
  readonly isMinor: boolean;
}

export class CallPoints {
  readonly interleaving: Interleaving;
  readonly #loops: Loops;
  readonly #branches: OpaqueBranches;
  readonly #session: PointSession;
  /** For each call that is made without a fault, the ids of its points. */
  readonly #usual = new Map<string, Set<string>>();

  constructor(session: PointSession) {
    this.#session = session;
    this.#branches = new OpaqueBranches(session);
    this.#loops = new Loops(session);
    this.interleaving = new Interleaving(session.spec.exploration?.learned?.interleaved);
    for (const { point, cause } of session.spec.exploration?.points ?? [])
      if (point.kind === 'calls' && cause === undefined) this.#pathsOf(point).add(point.id);
  }

  /** Whether the call is also made without a fault. */
  isUsual({ name: call, strand: { phase, origin } }: TrackedCall): boolean {
    return this.#usual.has(contextOf({ phase, ...origin, call }));
  }

  /** `possible` are the faults that can be injected at this occurrence. */
  locate(held: HeldCall, tracked: TrackedCall, possible: readonly PointEffect[]): LocatedCall {
    const { strand, boundary } = tracked;
    const located = this.#onAnyIteration(held, tracked, possible);
    const common =
      strand.fault === null ? this.#loops.pointOf(located.point, strand, boundary) : located.point;
    const branch = held.protocol === 'opaque' ? this.#branches.idOf(common, strand) : undefined;
    const point = branch === undefined ? common : { ...common, id: branch };
    if (this.#session.table === null) return { ...located, point };
    const known = this.#session.table.get(point.id);
    const { classes, step } =
      known?.classes !== undefined && known.step !== undefined
        ? { classes: known.classes, step: known.step }
        : classify({
            ...{ point, boundary, branch, canFail: held.canFail, protocol: held.protocol },
            isInTransaction: held.isInTransaction === true,
            mergesReads: this.#session.mergesReads,
            writes: this.interleaving.writesIn(point.path),
            transactional: point.path.filter((each) => strand.transactional.has(callKey(each))),
          });
    const effects = located.effects.filter(
      (each) => BASIC_EFFECTS.includes(each) || each in classes,
    );
    return { ...located, point, effects, classes, step };
  }

  #onAnyIteration(
    held: HeldCall,
    { name: call, path, strand, boundary }: TrackedCall,
    effects: readonly PointEffect[],
  ): LocatedCall {
    const { phase, origin, fault } = strand;
    const base = { kind: 'calls', phase, ...origin, call } as const;
    const context = contextOf(base);
    const isMinor = boundary === 'read' || isSession(held);
    const cheap = effects.filter((effect) => effect !== 'hold' && effect !== 'kill');
    const isStart = phase === 'start' || phase === 'restart';
    if (isSession(held)) {
      const point = { ...base, phase: isStart ? phase : ('session' as const), path: [] };
      return { point: { ...point, id: pointId(contextOf(point)) }, effects: cheap, isMinor };
    }
    if (isStart) {
      // A restart skips the migrations that are done, so the whole path would differ each time.
      const previous = path.filter((each) => callKey(each) !== callKey(call)).slice(-1);
      const id = pointId(context, SCHEMA_CHANGE.test(call.name) ? [] : previous.map(callKey));
      return { point: { ...base, id, path: previous }, effects, isMinor };
    }
    if (fault === null)
      return { point: this.#usualPoint(held, base, path, strand), effects, isMinor };
    // A reconnection repeats calls of the start, such as the declaration of a queue.
    const isKnown = [context, contextOf({ phase: 'start', call })].some((each) =>
      this.#usual.has(each),
    );
    const effect =
      ON_REPLY.includes(fault.effect) && fault.effect !== 'kill' ? 'lost-reply' : fault.effect;
    if (!isKnown && held.role !== 'rollback') {
      const id = pointId(context, keyOf({ ...fault, effect }));
      return { point: { ...base, id, path: path.slice(-1) }, effects, isMinor };
    }
    // A retry repeats known calls. What matters is whether the first attempt took effect.
    const isSame = fault.point.kind === 'calls' && callKey(fault.point.call) === callKey(call);
    const id = pointId(context, 'retry', isSame && effect === 'lost-reply');
    return { point: { ...base, id, path: [] }, effects: cheap, isMinor: true };
  }

  #usualPoint(
    held: HeldCall,
    base: Omit<CallPoint, 'id' | 'path'>,
    path: CallPoint['path'],
    strand: Strand,
  ): CallPoint {
    const point = this.#onPath(base, this.interleaving.pathOf(base.call, held.role, path), strand);
    const isSearch = this.#session.spec.exploration?.group === null;
    if (!isSearch || !this.interleaving.note(point)) return point;
    this.#forgetPaths(held.from);
    return this.#usualPoint(held, base, path, strand);
  }

  #forgetPaths(service: NodeId): void {
    const { table, notes } = this.#session;
    const isAffected = (point: Point): point is CallPoint =>
      point.kind === 'calls' &&
      point.call.from === service &&
      ['action', 'background'].includes(point.phase);
    for (const { point } of table?.seen ?? []) if (isAffected(point)) this.#pathsOf(point).clear();
    table?.forget(isAffected);
    notes.add(
      `${service} has too many paths, probably because its jobs overlap with its requests; branches that differ only in their reads count as one`,
    );
  }

  /**
   * A path is a set, which collapses loops and ignores the order of parallel calls. The same calls
   * inside and outside a transaction are different branches.
   */
  #onPath(
    base: Omit<CallPoint, 'id' | 'path'>,
    path: CallPoint['path'],
    strand: Strand,
  ): CallPoint {
    const { phase, call } = base;
    const keys = path.map(callKey).sort();
    const transactional = [...keys, callKey(call)].filter((key) => strand.transactional.has(key));
    const id = pointId(contextOf(base), keys, ...transactional);
    const paths = this.#pathsOf(base);
    const pathsMax = phase === 'action' ? PATHS_MAX.action : PATHS_MAX.background;
    if (paths.size < pathsMax || this.#session.table === null) paths.add(id);
    if (paths.has(id)) return { ...base, id, path };
    this.#session.notes.add(
      `some calls of ${call.from} have more than ${pathsMax} paths; the others count as one point for each call`,
    );
    return { ...base, id: pointId(contextOf(base), 'others'), path };
  }

  #pathsOf(point: Pick<CallPoint, 'phase' | 'action' | 'call'>): Set<string> {
    const paths = this.#usual.get(contextOf(point)) ?? new Set();
    this.#usual.set(contextOf(point), paths);
    return paths;
  }
}

function contextOf({ phase, action, call }: Pick<CallPoint, 'phase' | 'action' | 'call'>): string {
  return `${phase} ${phase === 'action' ? action : ''} ${callKey(call)}`;
}
