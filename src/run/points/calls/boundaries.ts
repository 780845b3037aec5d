// Places each call relative to the commits of its connection.

import { type HeldCall, mayWrite } from '../../../runtime/abilities/points.ts';
import { commitPhaseOf } from './two-phase.ts';

/** `commit` is any call with a lasting effect, such as a write outside a transaction. */
export type Boundary = 'session' | 'begin' | 'read' | 'first-write' | 'later-write' | 'commit';

export class Boundaries {
  /** By connection, whether its latest write was in a transaction. */
  readonly #written = new Map<string, boolean>();

  /** Takes every call, in order. */
  place(call: HeldCall, connection: string): Boundary {
    const { role, isInTransaction = false } = call;
    if (role === 'session' || role === 'read') return role;
    if (role === 'delivery') return 'commit';
    const written = this.#written.get(connection);
    const phase = commitPhaseOf(call);
    if (phase === 'begin' || phase === 'end') return phase === 'begin' ? phase : 'later-write';
    if (role === 'write') {
      this.#written.set(connection, isInTransaction);
      return !isInTransaction ? 'commit' : written ? 'later-write' : 'first-write';
    }
    this.#written.delete(connection);
    if (role === 'begin') return role;
    return role === 'commit' && (written !== undefined || mayWrite(call)) ? 'commit' : 'read';
  }
}
