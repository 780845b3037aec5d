// Names the calls of an encrypted or unknown protocol by their position.

import type { CallName } from '../../../faults/vocabulary/point.ts';
import { CLIENT } from '../../../runtime/abilities/points.ts';
import type { PointSession } from '../session.ts';
import type { Strand } from './strand.ts';

/** The position that stands for all later ones. */
const POSITION_MAX = { request: 40, job: 8 };
/** A worker's next job begins after a pause this long. */
const PAUSE_NS = 80e6;

export class OpaqueCalls {
  /** As `app → db`. */
  readonly links = new Set<string>();
  readonly #session: PointSession;
  /** By link, the time of the latest call in the background. */
  readonly #latest = new Map<string, number>();

  constructor(session: PointSession) {
    this.#session = session;
  }

  nameOf(call: CallName, strand: Strand): CallName {
    const link = `${call.from === CLIENT ? 'client' : call.from} → ${call.to}`;
    const isJob = strand.phase === 'background';
    // A job's first call has no number, as in the plans of earlier versions.
    const at = (position: number): CallName =>
      isJob && position === 1 ? call : { ...call, name: `${call.name} ${position}` };
    this.links.add(link);
    if (isJob) {
      // The traffic between a cluster's nodes has no beginning to count from.
      if (!this.#session.dependencies.system.recovery?.isApplication) return call;
      const now = this.#session.clock.now();
      if (now - (this.#latest.get(link) ?? now) > PAUSE_NS) strand.rewind(call);
      this.#latest.set(link, now);
    }
    let position = 1;
    while (position < POSITION_MAX[isJob ? 'job' : 'request'] && strand.has(at(position)))
      position++;
    return at(position);
  }
}
