// What must hold inside: what the proof of Paxos stands on, and what it proves.

import type { Json } from '../../src/base/json.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { InspectedNode, WatchLife } from '../../src/system/invariant.ts';
import type { Invariant } from '../../src/system/system.ts';
import { sameJson } from '../kv/same-json.ts';
import { numbersOf } from '../option-values.ts';
import { agreement, lagging, type News, neverFalls } from '../replicated/invariants.ts';
import { foldSynced } from '../wire/synced-records.ts';
import { count } from '../wire/wording.ts';
import type { LedgerRecord } from './ledger.ts';
import type { PaxosReplica } from './replica.ts';
import { PAXOS_KV_OPTIONS } from './settings.ts';

const SOURCE = 'Lamport 2001 ("Paxos Made Simple")';

const stateOf = ({ state }: InspectedNode): PaxosReplica => state as PaxosReplica;

export const PAXOS_KV_INVARIANTS: readonly Invariant[] = [
  {
    name: 'promises-are-kept',
    promise: 'An acceptor never returns to a lower ballot, even across crashes.',
    source: `${SOURCE}, section 2.2, P1a`,
    ofStates: neverFalls('promised ballot', (node) => {
      const { acceptor } = stateOf(node);
      return () => acceptor.promised;
    }),
  },
  {
    name: 'one-value-per-ballot',
    promise: 'All votes for a slot in one ballot are for the same value.',
    source: `${SOURCE}, section 2.2, P2c`,
    ofStates: agreement(votesOf),
  },
  {
    name: 'one-value-per-slot',
    promise: 'All replicas apply the same value for a slot.',
    source: `${SOURCE}, sections 2.1 and 3`,
    ofStates: agreement(appliedBy),
  },
  {
    name: 'chosen-on-disks',
    promise: 'Every applied value is on a majority of disks.',
    source: `${SOURCE}, sections 2.2 and 2.4`,
    ofStates: chosenOnDisks,
  },
  {
    name: 'replicas-catch-up',
    promise: 'Without faults, every replica eventually applies all chosen values.',
    source: `${SOURCE}, section 2.3`,
    duty: {
      // Elections may fail before a leader brings everybody up.
      withinMs: (options) => 60 * numbersOf(PAXOS_KV_OPTIONS, options)('leaseMs'),
      undone: lagging,
    },
  },
];

function votesOf(node: InspectedNode): News {
  const { acceptor } = stateOf(node);
  let { latest } = acceptor;
  return () => {
    if (acceptor.latest === latest) return [];
    latest = acceptor.latest;
    return latest.map(({ slot, ballot, value }) => [`slot ${slot} in ballot ${ballot}`, value]);
  };
}

function appliedBy(node: InspectedNode): News {
  const { acceptor, learner } = stateOf(node);
  let { applied } = learner;
  return () => {
    const news: [string, Json][] = [];
    while (applied < learner.applied) {
      const vote = acceptor.votes.get(++applied);
      // A snapshot has taken the place of the others.
      if (vote !== undefined) news.push([`slot ${applied}`, vote.value]);
    }
    return news;
  };
}

/** Looked at when a slot is applied for the first time. */
function chosenOnDisks(): WatchLife {
  const holds = new Map<NodeId, (slot: number, value: Json) => boolean>();
  let applied = 0;
  return (node) => {
    const { acceptor, learner, members } = stateOf(node);
    const { id } = node;
    const synced = foldSynced(
      node,
      'paxos.ledger',
      () => ({ snapshotSlot: 0, votes: new Map<number, Json>() }),
      (ledger, record: LedgerRecord) => {
        if ('vote' in record) ledger.votes.set(record.vote.slot, record.vote.value);
        if ('snapshot' in record) ledger.snapshotSlot = record.snapshot.slot;
        return ledger;
      },
    );
    holds.set(id, (slot, value) => {
      const { snapshotSlot, votes } = synced();
      const vote = votes.get(slot);
      return slot <= snapshotSlot || (vote !== undefined && sameJson(vote, value));
    });
    return () => {
      const vote = acceptor.votes.get(learner.applied);
      if (learner.applied <= applied || vote === undefined) return null;
      applied = learner.applied;
      const holders = [...holds].filter(([, has]) => has(applied, vote.value)).map(([of]) => of);
      if (2 * holders.length > members.length) return null;
      const summary = `${id} applied slot ${applied}, which is on only ${holders.length} of ${count(members.length, 'disk')}`;
      return { summary, nodes: [id], values: { slot: applied, onDisk: holders } };
    };
  };
}
