// Separates the branches of an action whose calls are opaque. Their positions are the same in all
// branches, but their number often differs. One set of values for each number gets its own points.

import type { CallPoint } from '../../../faults/vocabulary/point.ts';
import type { PointSession } from '../session.ts';
import type { PointIds } from './point-ids.ts';
import type { Strand } from './strand.ts';

const BRANCHES_MAX = 6;
/** Limits the requests that are repeated to confirm one number of calls. */
const CANDIDATES_MAX = 2;
/** Beyond this many different numbers, they depend on something other than the values. */
const NUMBERS_MAX = 20;

interface Request {
  readonly strand: Strand;
  readonly first: CallPoint;
  calls: number;
}

interface Action {
  /** By the number of calls, the values that have given it once. */
  readonly candidates: Map<number, readonly string[]>;
  /** By the number of calls. */
  readonly branches: Map<number, CallPoint>;
}

export class OpaqueBranches {
  readonly #session: PointSession;
  readonly #ids: PointIds;
  readonly #actions = new Map<string | undefined, Action>();
  #request: Request | null = null;

  constructor(session: PointSession, ids: PointIds) {
    this.#session = session;
    this.#ids = ids;
  }

  /** The id of an opaque call's point, if the request's values have their own. */
  idOf(point: CallPoint, strand: Strand): string | undefined {
    const { table, spec } = this.#session;
    if (table === null || point.phase !== 'action' || strand.fault !== null) return undefined;
    if (spec.exploration?.group === null) this.#count(point, strand);
    const id = this.#ids.derive(point.id, valuesOf(point));
    if (table.get(id) !== undefined) return id;
    // The common point must stay reachable with its own values.
    const common = table.get(point.id)?.point as CallPoint | undefined;
    if (common === undefined || valuesOf(common) === valuesOf(point)) return undefined;
    const branches = [...(this.#actions.get(point.action)?.branches.values() ?? [])];
    return branches.length > 1 && branches.map(valuesOf).includes(valuesOf(point)) ? id : undefined;
  }

  #count(point: CallPoint, strand: Strand): void {
    if (this.#request?.strand !== strand) {
      if (this.#request !== null) this.#noteEnd(this.#request);
      this.#request = { strand, first: point, calls: 0 };
    }
    this.#request.calls++;
  }

  /** A handshake also adds calls, so a number counts only if the same values give it again. */
  #noteEnd({ first, calls }: Request): void {
    const action: Action = this.#actions.get(first.action) ?? {
      candidates: new Map(),
      branches: new Map(),
    };
    this.#actions.set(first.action, action);
    const { candidates, branches } = action;
    const { table } = this.#session;
    if (branches.has(calls) || branches.size >= BRANCHES_MAX) return;
    const earlier = candidates.get(calls) ?? [];
    if (earlier.includes(valuesOf(first))) {
      branches.set(calls, first);
      if (branches.size > 1) for (const point of branches.values()) table?.seekAgain(point);
    } else if (earlier.length < CANDIDATES_MAX && candidates.size < NUMBERS_MAX) {
      candidates.set(calls, [...earlier, valuesOf(first)]);
      table?.seekAgain(first);
    }
  }
}

function valuesOf({ values = {} }: CallPoint): string {
  return JSON.stringify(Object.entries(values).sort());
}
