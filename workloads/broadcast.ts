// Messages that are told to one node and have to reach all; and a set to which any node adds, which
// is the same with other words. Counterparts: Maelstrom's workloads `broadcast` and `g-set`.

import type { Checker } from '../checkers/checker.ts';
import { convergenceChecker } from '../checkers/convergence.ts';
import { setFullChecker } from '../checkers/set-full.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json } from '../src/base/json.ts';
import type { Op } from '../src/history/types.ts';
import { isNumbers } from './answers.ts';
import type { OperationsOf } from './client-types.ts';
import { readsUntil, sharedOperations } from './spreading.ts';
import type { OperationShape, Workload, WorkloadOptions, WorkloadRun } from './workload.ts';

const read = {
  summary: 'reads the node’s local elements',
  key: false,
  takes: null,
  gives: 'a list of all elements, in any order',
  fits: isNumbers,
  idempotent: true,
} as const satisfies OperationShape;

export const broadcast: Workload = {
  name: 'broadcast',
  summary: 'messages sent to one node, which must reach all nodes',
  promise: 'a message sent to one node reaches all nodes',
  operations: {
    broadcast: {
      summary: 'broadcasts a message',
      key: false,
      takes: 'the message, a unique number',
      gives: null,
    },
    read,
  } satisfies OperationsOf<'broadcast'>,
  create: (options) => spread(options, 'broadcast'),
};

export const growingSet: Workload = {
  name: 'g-set',
  summary: 'a grow-only set that any node adds to; must converge',
  promise: 'every node’s set eventually contains every added element',
  operations: {
    add: {
      summary: 'adds an element',
      key: false,
      takes: 'a unique element',
      gives: null,
    },
    read,
  } satisfies OperationsOf<'g-set'>,
  create: (options) => spread(options, 'add'),
};

function spread(options: WorkloadOptions, add: 'broadcast' | 'add'): WorkloadRun {
  /** What was acknowledged or seen. */
  const known = new Set<Json>();
  const note = ({ type, f, value = null }: Op): void => {
    if (type !== 'ok') return;
    for (const element of f === 'read' ? elementsIn(value) : [value]) known.add(element);
  };
  return {
    generator: sharedOperations(options, (_, fresh) => ({ f: add, value: fresh }), note),
    final: () =>
      readsUntil((value) => {
        const seen = new Set(elementsIn(value));
        for (const element of seen) known.add(element);
        return [...known].every((element) => seen.has(element));
      }),
    checkers: [
      convergenceChecker,
      inSets(setFullChecker({ linearizable: false }), add),
      statsChecker,
    ],
    required: [add, 'read'],
  };
}

/** A client that gives no list ends the run: nobody goes on from that. */
function elementsIn(value: Json): readonly Json[] {
  return Array.isArray(value) ? value : [];
}

/** Judges a history whose adds have another name. */
function inSets(checker: Checker, add: string): Checker {
  const renamed = (op: Op): Op => (op.f === add ? { ...op, f: 'add' } : op);
  return { ...checker, check: (history, budget) => checker.check(history.map(renamed), budget) };
}
