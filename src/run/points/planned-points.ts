// The faults at points in a written plan. Each is injected once, in the plan's order.

import { pointOf } from '../../../nemeses/index.ts';
import type {
  CallName,
  Point,
  PointEffect,
  PointKind,
  PointParams,
} from '../../faults/vocabulary/point.ts';
import type { SeenPoint } from '../../results/explored.ts';
import { CLIENT } from '../../runtime/abilities/points.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { Target, Targets } from './targets.ts';

const HTTP_CALL = /^[A-Z]+ \/\S*$/;

export class PlannedPoints implements Targets {
  readonly #left: (PointParams & { readonly fault: PlannedFault })[];
  readonly #mainMs: () => number;

  /** `mainMs` returns the time since the start of the main phase, and 0 before it. */
  constructor(plan: FaultPlan, mainMs: () => number) {
    this.#mainMs = mainMs;
    this.#left = plan.flatMap((fault) => {
      const params = pointOf(fault);
      return params === undefined ? [] : { ...params, fault };
    });
  }

  see({ point, effects, cause }: SeenPoint): readonly PointEffect[] {
    const [next] = this.#left;
    if (next === undefined || (cause !== undefined && next.follows !== true)) return [];
    const now = this.#mainMs();
    const isArmed = point.phase === 'start' || (now >= next.fault.at && now <= next.fault.until);
    return isArmed && matches(next.point, point)
      ? effects.filter((effect) => effect === next.effect)
      : [];
  }

  take(): PlannedFault {
    return this.#left.shift()?.fault as PlannedFault;
  }

  wanted(kind: PointKind): readonly Target[] {
    const [next, after] = this.#left;
    if (next?.point.kind !== kind) return [];
    return [after?.follows ? { ...after, cause: next } : next];
  }

  aim(): void {
    // A plan lists each cause as a fault of its own.
  }

  giveUp(): void {
    if (this.#mainMs() >= (this.#left[0]?.fault.at ?? 0)) this.#left.shift();
  }
}

/** A run may mistake background calls for an action's, so a path may contain more than the planned one. */
function matches(planned: Point, seen: Point): boolean {
  if (planned.id === seen.id) return true;
  if (planned.kind === 'events' || seen.kind === 'events') return false;
  if (planned.isEmpty !== seen.isEmpty) return false;
  if (planned.kind === 'files' && seen.kind === 'files') {
    // A sweep's point lacks a field only if the operation does, so its id must match.
    if (/^[\da-f]{10}$/.test(planned.id)) return false;
    const fields = [
      'phase',
      'node',
      'operation',
      'file',
      'target',
      'previous',
      'maintenance',
      'isLoaded',
      'syncs',
    ] as const;
    return fields.every((name) => planned[name] === undefined || planned[name] === seen[name]);
  }
  if (planned.kind === 'files' || seen.kind === 'files') return false;
  if ((planned.iteration ?? seen.iteration) !== seen.iteration) return false;
  const { phase, action = seen.action, call, path } = planned;
  // A request that an action does not await may arrive before or after the action's response.
  const isUnawaited =
    [phase, seen.phase].sort().join() === 'action,background' &&
    action === seen.action &&
    [...path, ...seen.path].every(({ from }) => from === CLIENT);
  const isAnywhere =
    phase === 'session' && (seen.phase === 'action' || seen.phase === 'background');
  if (isUnawaited || isAnywhere) return isSameCall(call, seen.call);
  // Earlier versions did not number the opaque calls of a job.
  const isSecond = call.name === 'exchange' && path.some((each) => isSameCall(each, call));
  const names = isSecond ? [call.name, `${call.name} 2`] : [call.name];
  return (
    phase === seen.phase &&
    (phase !== 'action' || action === seen.action) &&
    names.some((name) => isSameCall({ ...call, name }, seen.call)) &&
    path.every((earlier) => seen.path.some((each) => isSameCall(earlier, each)))
  );
}

function isSameCall({ from, to, name, shape }: CallName, seen: CallName): boolean {
  return (
    from === seen.from &&
    to === seen.to &&
    // A plan may name `POST /graphql` without the operation that follows.
    (name === seen.name || (HTTP_CALL.test(name) && seen.name.startsWith(`${name} `))) &&
    (shape ?? seen.shape) === seen.shape
  );
}
