// What must hold inside, of the data nodes; the view service keeps what every replica of Raft does.

import type { NodeId } from '../../src/node/types.ts';
import type { InspectedNode, LookInside, WatchLife } from '../../src/system/invariant.ts';
import type { Invariant } from '../../src/system/system.ts';
import { replicaPatienceMs } from '../raft/invariants/duties.ts';
import { RAFT_INVARIANTS } from '../raft/invariants/invariants.ts';
import { sameStates } from '../replicated/same-states.ts';
import { foldSynced } from '../wire/synced-records.ts';
import { count, sentenceList } from '../wire/wording.ts';
import { type CopyRecord, type Extent, isBehind } from './copy.ts';
import type { Member } from './member.ts';
import { settingsOf } from './settings.ts';

const VERTICAL_PAXOS = 'Lamport, Malkhi and Zhou 2009, Vertical Paxos II';
/** A node may have to be taken in several times, while messages are lost. */
const HEARTBEATS_TO_COME_BACK = 200;

export const PRIMARY_BACKUP_INVARIANTS: readonly Invariant[] = [
  {
    name: 'answered-on-disks',
    promise:
      'Acknowledged operations are on every disk in the view, except up to lagMax with asynchronous backups.',
    source: 'Alsberg and Day 1976',
    ofStates: ofMembers(answeredOnDisks),
  },
  {
    name: 'successor-has-all',
    promise:
      'A new primary has all acknowledged operations, except up to lagMax with asynchronous backups.',
    source: VERTICAL_PAXOS,
    ofStates: ofMembers(successorHasAll),
  },
  {
    name: 'same-copies',
    promise: 'Replicas that have applied the same number of a view’s operations are identical.',
    source: VERTICAL_PAXOS,
    ofStates: ofMembers(sameCopies),
  },
  {
    name: 'loss-is-bounded',
    promise: 'A view change loses at most lagMax of a node’s operations.',
    ofStates: ofMembers(lossIsBounded),
  },
  {
    name: 'nodes-come-back',
    promise: 'Without faults, every data node eventually joins the view.',
    duty: {
      withinMs: (options) =>
        replicaPatienceMs(options) + HEARTBEATS_TO_COME_BACK * settingsOf(options).heartbeatMs,
      undone(statuses) {
        const nodes = [...statuses.keys()].filter((id) => statuses.get(id)?.role === 'spare');
        const summary = `${sentenceList(nodes)} did not rejoin the view`;
        return nodes.length === 0 ? null : { summary, nodes };
      },
    },
  },
  ...RAFT_INVARIANTS,
];

type WatchMember = (id: NodeId, member: Member, node: InspectedNode) => LookInside;

function ofMembers(begin: () => WatchMember): () => WatchLife {
  return () => {
    const watch = begin();
    return (node) => {
      const member = node.state as Member;
      return member.copy === undefined ? null : watch(node.id, member, node);
    };
  };
}

/** How many operations a primary has answered that all others must have. */
const owed = ({ copy, settings }: Member): number =>
  copy.applied - (settings.isSynchronous ? 0 : settings.lagMax);

function answeredOnDisks(): WatchMember {
  const disks = new Map<NodeId, () => Extent>();
  return (id, member, inspected) => {
    disks.set(id, syncedExtent(inspected));
    let seen = 0;
    return () => {
      const { primary, copy } = member;
      if (primary?.isEstablished !== true || copy.name === seen) return null;
      seen = copy.name;
      const answered = { view: primary.view, index: owed(member) };
      const nodes = [id, ...primary.backups.keys()].filter((node) => {
        const synced = disks.get(node);
        return synced === undefined || isBehind(synced(), answered);
      });
      if (nodes.length === 0) return null;
      const summary = `${id} acknowledged operation ${answered.index}, but it is not durable on ${sentenceList(nodes)}`;
      return { summary, nodes, values: answered };
    };
  };
}

function syncedExtent(node: InspectedNode): () => Extent {
  return foldSynced<CopyRecord, Extent>(
    node,
    'copy.journal',
    () => ({ view: 0, index: 0 }),
    ({ view, index }, record) =>
      'contents' in record ? record.contents : { view, index: index + 1 },
  );
}

function successorHasAll(): WatchMember {
  /** By view. */
  const answered = new Map<number, number>();
  return (id, member) => () => {
    const { primary, copy } = member;
    if (primary?.isEstablished !== true) return null;
    const { view } = primary;
    const isNew = !answered.has(view);
    answered.set(view, owed(member));
    if (!isNew) return null;
    const before = [...answered].filter(([other]) => other < view).map(([, index]) => index);
    const missing = Math.max(0, ...before) - copy.applied;
    if (missing <= 0) return null;
    const summary = `${id} started serving in view ${view} without ${count(missing, 'acknowledged operation')}`;
    return { summary, nodes: [id], values: { view, missing } };
  };
}

function sameCopies(): WatchMember {
  const compare = sameStates();
  return (id, { copy }) => {
    let seen = 0;
    return () => {
      const { name, view, applied, machine, durable } = copy;
      // Before that, a crash may make it begin the view anew, with less.
      if (name === seen || durable.view !== view) return null;
      seen = name;
      return compare(id, machine, name, `${count(applied, 'operation')} in view ${view}`);
    };
  };
}

function lossIsBounded(): WatchMember {
  return (id, member) => () => {
    if (member.lost <= member.settings.lagMax) return null;
    return { summary: `${id} lost ${count(member.lost, 'operation')}`, nodes: [id] };
  };
}
