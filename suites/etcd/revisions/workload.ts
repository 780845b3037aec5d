// The `revisions` workload: puts, deletions, compactions, and reads and watches of past revisions.

import { defineWorkload, type Workload } from 'ordeal';
import { statsChecker } from 'ordeal/checkers';
import {
  type Drawn,
  eachThread,
  evolve,
  finalOperations,
  type Generator,
  type Op,
  type OpTemplate,
  once,
  phases,
  type Random,
} from 'ordeal/generator';
import { revisionCheckers } from './checkers.ts';
import {
  GUARD_KEY,
  NOT_OFFERED,
  type RevisionRequest,
  type WriteRequest,
  type WriteResult,
} from './operations.ts';

const DIRECTORY = 'revisions';
/** Operations per compaction. With fewer, most watches would be cancelled before they catch up. */
const ROUND = 32;
/** Early in the round, so that a short run also compacts. */
const DELETION_TURN = 6;
/** About half the revisions of a round, so that some requested revisions are compacted. */
const REVISIONS_BACK = 8;
/** Half of it is for catching up, which takes etcd 100 ms. The margin is for a busy host. */
const FINAL_WATCH_TIMEOUT_MS = 10_000;

interface State {
  /** Counts the operations, and provides the unique values. */
  readonly turn: number;
  /** The revisions of this run's acknowledged writes. An earlier run may have compacted older ones. */
  readonly known: { readonly first: number; readonly last: number } | null;
  readonly compacts: boolean;
  /** The revision of a deletion of the guard key, until a compaction has been requested for it. */
  readonly deleted: number | null;
  /** The revision of a compaction, until a watch has started there. */
  readonly compacted: number | null;
}

export const revisions: Workload = defineWorkload({
  name: 'revisions',
  summary: 'deletions, compactions, and reads and watches of past revisions in etcd',
  promise: 'all reads and watches agree with one sequence of revisions',
  operations: {
    write: {
      summary: 'reads a directory, and puts and deletes keys in it, in one transaction',
      key: true,
      takes: '`{changes, at}`: a value or null for each key, and a past revision to read',
      gives: '`{revision, changes, before, snapshot}`',
      refused: 'the revision is compacted',
    },
    read: {
      summary: 'reads a directory',
      key: true,
      takes: '`{at}`: the revision; default: the current one',
      gives: '`{revision, snapshot}`',
      refused: 'the revision is compacted',
      idempotent: true,
    },
    watch: {
      summary: 'watches a directory briefly, and requests progress notifications',
      key: true,
      takes: '`{at}`: the first revision; default: the next one',
      gives: '`{from, responses, compacted}`',
      idempotent: true,
    },
    'final-watch': {
      summary: 'watches a directory after the recovery, until the watch has caught up',
      key: true,
      takes: '`{at}`: the revision of the last acknowledged change',
      gives: '`{from, responses, compacted, stalled}`',
      idempotent: true,
      timeoutMs: FINAL_WATCH_TIMEOUT_MS,
    },
    compact: {
      summary: 'discards the history of all keys before a revision',
      key: true,
      takes: '`{at}`: the revision',
      gives: null,
      refused: 'the revision is compacted',
      optional: true,
    },
  },
  create({ random, keys, systemOptions: { compaction } }) {
    // A user's system has no such option. Its client declines to compact, unless it is allowed to.
    const compacts = compaction !== 'off';
    let lastChange = 0;
    return {
      generator: evolve<State>({
        random,
        start: { turn: 0, known: null, compacts, deleted: null, compacted: null },
        draw: (draws, state) => nextOperation(draws, state, keys),
        after(state, event) {
          lastChange = Math.max(lastChange, revisionCreatedBy(event));
          return stateAfter(state, event);
        },
      }),
      final: () => finalPhase(lastChange),
      checkers: [...revisionCheckers(compacts), statsChecker],
      required: ['write', 'read', 'watch'],
    };
  },
});

function operation(f: string, value: WriteRequest | RevisionRequest): OpTemplate {
  return { f, key: DIRECTORY, value };
}

function revisionCreatedBy({ type, f, value }: Op): number {
  if (type !== 'ok' || f !== 'write') return 0;
  const { revision, changes } = value as WriteResult;
  return Object.keys(changes).length > 0 ? revision : 0;
}

/**
 * The workload never compacts beyond its last change, so every member must still deliver that.
 * Each client tries only once, because a member with a damaged disk need not return.
 */
function finalPhase(lastChange: number): Generator {
  const read = operation('read', {});
  if (lastChange === 0) return finalOperations([read]);
  const watch = operation('final-watch', { at: lastChange });
  return phases(finalOperations([read, watch]), eachThread(once(watch)));
}

function nextOperation(random: Random, state: State, keys: number): Drawn<State> {
  const { turn, known, deleted, compacted } = state;
  if (deleted !== null && known !== null) {
    const at = random.chance(3, 4) ? deleted : recent(random, known.first, deleted);
    return { op: operation('compact', { at }), state: { ...state, deleted: null } };
  }
  if (compacted !== null) {
    return { op: operation('watch', { at: compacted }), state: { ...state, compacted: null } };
  }
  return { op: regularOperation(random, state, keys), state: { ...state, turn: turn + 1 } };
}

function regularOperation(
  random: Random,
  { turn, known, compacts }: State,
  keys: number,
): OpTemplate {
  if (turn % ROUND === DELETION_TURN) return operation('write', { changes: { [GUARD_KEY]: null } });
  if (known === null || turn % ROUND === 2 * DELETION_TURN) {
    return operation('write', { changes: { [GUARD_KEY]: turn } });
  }
  const at = recent(random, known.first, known.last);
  if (random.chance(1, 2)) {
    return operation(random.chance(1, 4) ? 'watch' : 'read', random.chance(2, 3) ? { at } : {});
  }
  const key = (): string => `k${random.int(keys) + 1}`;
  const change = { [key()]: random.chance(1, 2) ? turn : null };
  if (random.chance(1, 2)) return operation('write', { changes: change });
  // The put identifies the transaction if it takes effect despite a refusal.
  return operation('write', { changes: { ...change, [key()]: turn }, ...(compacts && { at }) });
}

function recent(random: Random, first: number, last: number): number {
  return Math.max(Math.min(first, last), last - random.int(REVISIONS_BACK));
}

function stateAfter(state: State, { type, f, value, error }: Op): State {
  if (error?.code === NOT_OFFERED) return { ...state, compacts: false };
  if (type !== 'ok') return state;
  if (f === 'compact') return { ...state, compacted: (value as RevisionRequest).at ?? null };
  if (f !== 'write') return state;
  const { revision, changes } = value as WriteResult;
  const { first = revision, last = revision } = state.known ?? {};
  return {
    ...state,
    known: { first, last: Math.max(last, revision) },
    ...(state.compacts && changes[GUARD_KEY] === null && { deleted: revision }),
  };
}
