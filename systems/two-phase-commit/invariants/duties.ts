// What the nodes of two-phase-commit have to do by themselves: bring all that was begun to its end.

import type { LookInside } from '../../../src/system/invariant.ts';
import type { Duty } from '../../../src/system/system.ts';
import { comeToNothing } from '../../commit/duty.ts';
import type { FollowedNode } from './nodes.ts';

/** Nothing is left to be decided, told, or locked. */
export const allIsDecided: Duty = {
  withinMs: () => 20_000,
  undone: comeToNothing(['running', 'in_doubt_count', 'undelivered', 'locks']),
};

/** A journal holds what a node needs to go on from, not all that ever happened. */
export function journalIsCompacted(): (node: FollowedNode) => LookInside {
  return ({ id, state }) =>
    () =>
      state.journal.isLarge
        ? { summary: `the journal of ${id} has grown without being compacted`, nodes: [id] }
        : null;
}
