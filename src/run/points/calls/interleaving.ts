// If a service's jobs make the same queries as its requests, and at the same time, calls cannot be
// attributed reliably, and nearly every request has a new path. Such a service gets coarser paths.

import type { CallName, CallPoint } from '../../../faults/vocabulary/point.ts';
import type { NodeId } from '../../../node/types.ts';
import { type CallRole, CLIENT } from '../../../runtime/abilities/points.ts';
import { callKey } from './call-names.ts';

/**
 * How many points in actions a service with jobs may have. It is generous, because coarser paths
 * lose points, and interleaving soon exceeds any limit.
 */
const POINTS_MAX = 400;

export class Interleaving {
  readonly services: Set<NodeId>;
  readonly #writes = new Set<string>();
  readonly #withJobs = new Set<NodeId>();
  readonly #points = new Map<NodeId, Set<string>>();

  constructor(services: readonly NodeId[] = []) {
    this.services = new Set(services);
  }

  /** A coarse path has the client's request and, unless the call is a read, the earlier writes. */
  pathOf(call: CallName, role: CallRole, path: CallPoint['path']): CallPoint['path'] {
    if (role === 'write') this.#writes.add(callKey(call));
    if (!this.services.has(call.from)) return path;
    return path.filter(
      (each) => each.from === CLIENT || (role !== 'read' && this.#writes.has(callKey(each))),
    );
  }

  /** The calls of services in a path that may have had an effect. */
  writesIn(path: CallPoint['path']): CallPoint['path'] {
    return path.filter((each) => each.from !== CLIENT && this.#writes.has(callKey(each)));
  }

  /** Returns true if the point's service gets coarse paths from now on. */
  note({ id, phase, call: { from } }: CallPoint): boolean {
    if (this.services.has(from)) return false;
    const ids = this.#points.get(from) ?? new Set();
    if (phase === 'background') this.#withJobs.add(from);
    else this.#points.set(from, ids.add(id));
    if (ids.size <= POINTS_MAX || !this.#withJobs.has(from)) return false;
    this.services.add(from);
    return true;
  }
}
