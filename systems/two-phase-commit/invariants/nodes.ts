// What happened to the transactions of a node in its last turn. All invariants of two-phase commit
// ask for that, so it is found out once.

import type { Json } from '../../../src/base/json.ts';
import type {
  FollowLife,
  InspectedNode,
  LookInside,
  WatchLife,
} from '../../../src/system/invariant.ts';
import { foldSynced } from '../../wire/synced-records.ts';
import type { AttemptId } from '../attempts.ts';
import { FILE } from '../journal.ts';
import type { TwoPhaseCommitState } from '../node.ts';
import type { Branch } from '../participant.ts';
import type { DecisionRecord, JournalRecord, Outcome, PrepareRecord } from '../records.ts';

/** A record that the node has in memory, and possibly on disk. */
export interface Written<Stored> {
  readonly record: Stored;
}

/** A branch that is over for its participant. */
export interface Ended {
  readonly attempt: AttemptId;
  /** Undefined where it is not remembered. */
  readonly outcome: Outcome | undefined;
  /** Null where it had not voted yes. */
  readonly promise: Written<PrepareRecord> | null;
  /** What the keys that it wrote held before. */
  readonly images: ReadonlyMap<string, Json>;
}

export interface Happened {
  /** Branches that have run their operations, or have voted yes. */
  readonly advanced: readonly Readonly<Branch>[];
  readonly ended: readonly Ended[];
  /** Commits of this node as a coordinator: decided, and told to others for the first time. */
  readonly decided: readonly Written<DecisionRecord>[];
  readonly told: readonly Written<DecisionRecord>[];
}

const NOTHING: Happened = { advanced: [], ended: [], decided: [], told: [] };
const NO_IMAGES: ReadonlyMap<string, Json> = new Map();

interface FollowedBranch {
  readonly images: ReadonlyMap<string, Json>;
  promise: Written<PrepareRecord> | null;
}

/** One life of a node, followed from turn to turn. */
export class FollowedNode {
  readonly id: string;
  readonly state: TwoPhaseCommitState;
  readonly messages: InspectedNode['messages'];
  readonly #branches = new Map<AttemptId, FollowedBranch>();
  readonly #commits = new Map<AttemptId, Written<DecisionRecord> & { isTold: boolean }>();
  /** The kind and attempt of each record on the simulated disk. */
  readonly #synced: () => ReadonlySet<string>;
  /** What happened in the last turn. */
  happened = NOTHING;

  /** Made when a life begins: what is there was read from the disk. */
  constructor(node: InspectedNode) {
    const { id, state, messages } = node;
    this.id = id;
    this.state = state as TwoPhaseCommitState;
    this.messages = messages;
    this.#synced = foldSynced(
      node,
      FILE,
      () => new Set<string>(),
      (records, record: JournalRecord) =>
        'attempt' in record ? records.add(`${record.kind} ${record.attempt}`) : records,
    );
    this.#follow();
  }

  /** A turn is over; whether anything happened in it. */
  follow(): boolean {
    this.happened = this.#follow();
    return this.happened !== NOTHING;
  }

  hasOnDisk(kind: 'prepare' | 'decision', attempt: AttemptId): boolean {
    return this.#synced().has(`${kind} ${attempt}`);
  }

  /** What a former life had promised and this one, which has just begun, does not know any more. */
  endedSince(before: FollowedNode): readonly Ended[] {
    const ended: Ended[] = [];
    for (const [attempt, { promise, images }] of before.#branches) {
      if (promise === null || this.#branches.has(attempt)) continue;
      ended.push(this.#end(attempt, { promise, images }));
    }
    return ended;
  }

  #follow(): Happened {
    const { branches } = this.state.participant;
    const { deliveries } = this.state.coordinator;
    let advanced: Readonly<Branch>[] | null = null;
    let running = 0;
    for (const [attempt, branch] of branches) {
      if (branch.values === null) continue;
      running++;
      const followed = this.#branches.get(attempt);
      if (followed !== undefined && (followed.promise !== null || branch.prepared === null))
        continue;
      this.#advance(branch, followed);
      advanced ??= [];
      advanced.push(branch);
    }
    const ended = this.#branches.size === running ? NOTHING.ended : this.#ended();
    const [decided, told] = deliveries.size === 0 ? [[], []] : this.#decided();
    if (this.#commits.size > deliveries.size) {
      for (const attempt of this.#commits.keys()) {
        if (!deliveries.has(attempt)) this.#commits.delete(attempt);
      }
    }
    const isQuiet = advanced === null && ended.length + decided.length + told.length === 0;
    return isQuiet ? NOTHING : { advanced: advanced ?? [], ended, decided, told };
  }

  #advance({ attempt, prepared }: Readonly<Branch>, followed: FollowedBranch | undefined): void {
    const images = this.state.participant.store.imagesOf(attempt) ?? NO_IMAGES;
    const promise = prepared === null ? null : { record: prepared };
    if (followed === undefined) this.#branches.set(attempt, { images, promise });
    else followed.promise = promise;
  }

  #ended(): readonly Ended[] {
    const ended: Ended[] = [];
    for (const [attempt, followed] of this.#branches) {
      if (this.state.participant.branches.has(attempt)) continue;
      this.#branches.delete(attempt);
      ended.push(this.#end(attempt, followed));
    }
    return ended;
  }

  #end(attempt: AttemptId, { promise, images }: FollowedBranch): Ended {
    const outcome = this.state.participant.finished.outcome(attempt);
    return { attempt, outcome, promise, images };
  }

  #decided(): [Written<DecisionRecord>[], Written<DecisionRecord>[]] {
    const [decided, told]: [Written<DecisionRecord>[], Written<DecisionRecord>[]] = [[], []];
    for (const [attempt, { record, sentAt }] of this.state.coordinator.deliveries) {
      let commit = this.#commits.get(attempt);
      if (commit === undefined) {
        commit = { record, isTold: false };
        this.#commits.set(attempt, commit);
        decided.push(commit);
      }
      if (sentAt === null || commit.isTold) continue;
      commit.isTold = true;
      told.push(commit);
    }
    return [decided, told];
  }
}

/** As `WatchLife`. */
export type WatchNode = (node: FollowedNode) => LookInside;

/** By the state of a life, which is its own. */
const followed = new WeakMap<object, FollowedNode>();

function followedOf(node: InspectedNode): FollowedNode {
  const key = node.state as object;
  const life = followed.get(key) ?? new FollowedNode(node);
  followed.set(key, life);
  return life;
}

export const followNode: FollowLife = (node) => {
  const life = followedOf(node);
  return () => life.follow();
};

/** `begin` begins the watch over a run. */
export function ofNodes(begin: () => WatchNode): () => WatchLife {
  return () => {
    const watch = begin();
    return (node) => watch(followedOf(node));
  };
}
