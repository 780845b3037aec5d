// Recognises the statements of a two-phase commit in PostgreSQL and MySQL (XA), and counts the
// transactions that they leave prepared.

import { count } from '../../../base/text.ts';
import type { NodeId } from '../../../node/types.ts';
import type { CallReply, HeldCall } from '../../../runtime/abilities/points.ts';

/** `begin` and `end` delimit the work of an XA transaction, and have no lasting effect. */
export type CommitPhase = 'begin' | 'end' | 'prepare' | 'finish';

const PHASES: ReadonlyMap<string, CommitPhase> = new Map([
  ['XA START', 'begin'],
  ['XA BEGIN', 'begin'],
  ['XA END', 'end'],
  ['XA PREPARE', 'prepare'],
  ['PREPARE TRANSACTION', 'prepare'],
  ['XA COMMIT', 'finish'],
  ['XA ROLLBACK', 'finish'],
  ['COMMIT PREPARED', 'finish'],
  ['ROLLBACK PREPARED', 'finish'],
]);

/** For several statements in one call, the phase of the last. */
export function commitPhaseOf({ name }: Pick<HeldCall, 'name'>): CommitPhase | undefined {
  return PHASES.get(name.slice(name.lastIndexOf(';') + 1).trim());
}

/** In doubt, a transaction counts as finished, so the count is a lower bound. */
export class PreparedCount {
  readonly #prepared = new Map<NodeId, number>();

  note(call: HeldCall, reply: CallReply | null): void {
    const phase = commitPhaseOf(call);
    const held = this.#prepared.get(call.to) ?? 0;
    if (reply?.status === 'error') return;
    if (phase === 'prepare' && reply !== null) this.#prepared.set(call.to, held + 1);
    if (phase === 'finish') this.#prepared.set(call.to, Math.max(0, held - 1));
  }

  get notes(): readonly string[] {
    return [...this.#prepared]
      .filter(([, held]) => held > 0)
      .map(
        ([node, held]) =>
          `a run ended with ${count(held, 'prepared transaction')} in ${node}; to fail if one stays prepared, add an allOrNothing check with an sql part there`,
      );
  }
}
