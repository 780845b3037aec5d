// Chooses the iterations of a loop that are points of their own. Paths already distinguish the first
// two. A loop's length is known only afterwards, so its last iteration is a point in later requests.

import type { CallPoint } from '../../../faults/vocabulary/point.ts';
import type { PointSession } from '../session.ts';
import type { Boundary } from './boundaries.ts';
import type { PointIds } from './point-ids.ts';
import type { Strand } from './strand.ts';

/** Up to this many like writes may well be separate statements of the program. */
const LIKE_WRITES_MAX = 6;
/** A loop over a growing list has another length in each request. */
const SIGHTINGS_MIN = 2;
/** Limits the requests that are repeated to measure one loop. */
const REPEATS_MAX = 8;

interface Loop {
  /** The latest request that made it, and how far that request has come. */
  strand: Strand;
  latest: CallPoint;
  /** By length. */
  readonly sightings: Map<number, number>;
  /** The end of its longest recurring form. */
  last?: CallPoint;
  repeats: number;
}

export class Loops {
  readonly #session: PointSession;
  readonly #ids: PointIds;
  /** By the id of the point that stands for all later iterations. */
  readonly #loops = new Map<string, Loop>();

  constructor(session: PointSession, ids: PointIds) {
    this.#session = session;
    this.#ids = ids;
  }

  /** Returns the point of this iteration, which may be the given one. */
  pointOf(point: CallPoint, strand: Strand, boundary: Boundary): CallPoint {
    const { table, spec } = this.#session;
    if (point.phase !== 'action' || !strand.revisits(point.id)) return point;
    const iteration = strand.countOf(point.call);
    if (iteration < 3) return point;
    const own = { ...point, id: this.#ids.derive(point.id, iteration), iteration };
    if (table === null || (boundary === 'commit' && iteration <= LIKE_WRITES_MAX)) return own;
    const isLast = spec.exploration?.group === null && this.#note(point.id, own, strand);
    return isLast || table.get(own.id) !== undefined ? own : point;
  }

  /** Returns whether this iteration is known as the last. */
  #note(id: string, own: CallPoint, strand: Strand): boolean {
    const loop: Loop = this.#loops.get(id) ?? {
      strand,
      latest: own,
      sightings: new Map(),
      repeats: 0,
    };
    if (loop.strand !== strand) this.#noteEnd(loop);
    this.#loops.set(id, Object.assign(loop, { strand, latest: own }));
    return loop.last?.id === own.id;
  }

  #noteEnd(loop: Loop): void {
    const { latest, last, sightings } = loop;
    const length = latest.iteration ?? 0;
    const count = (sightings.get(length) ?? 0) + 1;
    sightings.set(length, count);
    const { table } = this.#session;
    if (length <= (last?.iteration ?? 0) || loop.repeats++ >= REPEATS_MAX) return;
    // The same request confirms this length, or reaches the new point.
    table?.seekAgain(latest);
    if (count < SIGHTINGS_MIN) return;
    loop.last = latest;
    if (last !== undefined) table?.forget(({ id }) => id === last.id);
  }
}
