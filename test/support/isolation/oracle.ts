// Which models a small history satisfies, by their definitions: every choice of indeterminate
// transactions, every order of transactions, every set of transactions that one may see. Slow and
// meant to be plainly right; docs/histories/transactions.md has the definitions in words.

import { causalBiswasEnea, readAtomicBiswasEnea, readCommittedBiswasEnea } from './commit-order.ts';
import { type Admit, someOrder } from './orders.ts';
import { readUncommitted } from './read-uncommitted.ts';
import { guarantees } from './session-guarantees.ts';
import type { SmallHistory } from './small-history.ts';
import { updateSerializable } from './update-serializable.ts';
import {
  consistentView,
  cursorStability,
  monotonicAtomicView,
  monotonicSnapshotRead,
  monotonicView,
  readCommitted,
} from './versions.ts';
import { type Axioms, visibility } from './visibility.ts';
import { choicesOf, type Sessions, type World, worldOf } from './world.ts';

interface Definition {
  readonly sessions: Sessions;
  readonly holds: (world: World) => boolean;
}

const ordering = <Note>(admit: Admit<Note>, sessions: Sessions = 'none'): Definition => ({
  sessions,
  holds: (world) => someOrder(world, admit),
});
const seeing = (axioms: Axioms, sessions: Sessions = 'none') =>
  ordering(visibility(axioms), sessions);

const SNAPSHOT: Axioms = { prefix: true, noConflict: true };
const SERIAL: Axioms = { totalVis: true };
const serializable = seeing(SERIAL);
const aConsistentView = ordering(consistentView);

/** Of each key alone there is a serial order in real time. */
function eachKeyIsLinearizable(world: World): boolean {
  return Array.from({ length: world.keys }, (_, key) => key).every((key) => {
    const members = world.members.map((member) => ({
      ...member,
      operations: member.operations.filter((operation) => operation.key === key),
    }));
    return serializable.holds({ ...world, members });
  });
}

/** Every model that is defined, weakest first. */
export const DEFINITIONS: Readonly<Record<string, Definition>> = {
  'read-uncommitted': { sessions: 'none', holds: readUncommitted },
  'read-committed': ordering(readCommitted),
  'monotonic-view': ordering(monotonicView),
  'cursor-stability': ordering(cursorStability),
  'monotonic-snapshot-read': ordering(monotonicSnapshotRead),
  'monotonic-atomic-view': ordering(monotonicAtomicView),
  'read-atomic': seeing({}),
  'update-atomic': seeing({ noConflict: true }),
  'causal-cerone': seeing({ transVis: true }),
  'consistent-view': aConsistentView,
  'forward-consistent-view': aConsistentView,
  'parallel-snapshot-isolation': seeing({ transVis: true, noConflict: true }),
  prefix: seeing({ prefix: true }),
  'snapshot-isolation': seeing(SNAPSHOT),
  'repeatable-read': serializable,
  'update-serializable': { sessions: 'none', holds: updateSerializable },
  'view-serializable': serializable,
  serializable,
  'strong-session-read-uncommitted': { sessions: 'process', holds: readUncommitted },
  'strong-session-read-committed': ordering(readCommitted, 'process'),
  'strong-session-snapshot-isolation': seeing(SNAPSHOT, 'process'),
  'strong-session-serializable': seeing(SERIAL, 'process'),
  'strong-read-uncommitted': { sessions: 'realtime', holds: readUncommitted },
  'strong-read-committed': ordering(readCommitted, 'realtime'),
  'strong-snapshot-isolation': seeing(SNAPSHOT, 'realtime'),
  'strict-serializable': seeing(SERIAL, 'realtime'),
  'read-committed-biswas-enea': ordering(readCommittedBiswasEnea, 'process'),
  'read-atomic-biswas-enea': ordering(readAtomicBiswasEnea, 'process'),
  'causal-biswas-enea': ordering(causalBiswasEnea, 'process'),
  'read-your-writes': { sessions: 'process', holds: guarantees('read-your-writes') },
  'monotonic-reads': { sessions: 'process', holds: guarantees('monotonic-reads') },
  'monotonic-writes': { sessions: 'process', holds: guarantees('monotonic-writes') },
  'writes-follow-reads': { sessions: 'process', holds: guarantees('writes-follow-reads') },
  pram: { sessions: 'process', holds: guarantees('pram') },
  'linearizable-keys': { sessions: 'realtime', holds: eachKeyIsLinearizable },
};

/** For each of the models whether the history satisfies it. */
export function judgeByDefinition(
  history: SmallHistory,
  models: readonly string[] = Object.keys(DEFINITIONS),
): ReadonlyMap<string, boolean> {
  const choices = choicesOf(history);
  const worlds = new Map<Sessions, readonly World[]>();
  // Some models have several names.
  const known = new Map<Definition, boolean>();
  const decide = (definition: Definition): boolean => {
    const { sessions, holds } = definition;
    if (!worlds.has(sessions)) {
      const made = choices.map((chosen) => worldOf(history, chosen, sessions));
      worlds.set(sessions, made);
    }
    return worlds.get(sessions)!.some(holds);
  };
  return new Map(
    models.map((model) => {
      const definition = DEFINITIONS[model]!;
      const verdict = known.get(definition) ?? decide(definition);
      known.set(definition, verdict);
      return [model, verdict];
    }),
  );
}
