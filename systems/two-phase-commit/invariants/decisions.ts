// What must hold of decisions: Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery
// in Database Systems" (1987), section 7.3, rules AC1 to AC3.

import type { NodeId } from '../../../src/node/types.ts';
import type { Objection } from '../../../src/system/invariant.ts';
import { agreement, remember } from '../../commit/agreement.ts';
import { sentenceList } from '../../wire/wording.ts';
import { type AttemptId, coordinatorOf } from '../attempts.ts';
import type { Ended, FollowedNode, WatchNode } from './nodes.ts';

/** AC1 and AC2: all who decide decide the same, and nobody decides otherwise later. */
export function oneOutcome(): WatchNode {
  const nodes = new Map<NodeId, FollowedNode>();
  const note = agreement();
  return (node) => {
    const { id } = node;
    const noteAll = (ended: readonly Ended[]): Objection | null => {
      for (const { attempt, outcome } of ended) {
        const objection = outcome === undefined ? null : note(id, attempt, outcome);
        if (objection !== null) return objection;
      }
      return null;
    };
    const restored = noteAll(node.endedSince(nodes.get(id) ?? node));
    nodes.set(id, node);
    return () => {
      const { told, ended } = node.happened;
      for (const { record } of told) {
        const objection = note(id, record.attempt, 'committed');
        if (objection !== null) return objection;
      }
      return restored ?? noteAll(ended);
    };
  };
}

/** AC3: whoever has not promised to, on disk, cannot be told to commit. */
export function promisesBeforeCommit(): WatchNode {
  const nodes = new Map<NodeId, FollowedNode>();
  return (node) => {
    nodes.set(node.id, node);
    return () => {
      for (const { record } of node.happened.decided) {
        const { attempt, participants } = record;
        const missing = participants.filter(
          (id) => nodes.get(id)?.hasOnDisk('prepare', attempt) === false,
        );
        if (missing.length === 0) continue;
        const summary = `${node.id} committed transaction ${attempt}, but no yes vote for it is on disk on ${sentenceList(missing)}`;
        return {
          summary,
          nodes: [...new Set([node.id, ...missing])],
          values: { attempt, missing },
        };
      }
      return null;
    };
  };
}

/** The record of a commit is forced to the disk before anybody hears of it. */
export function commitOnDiskFirst(): WatchNode {
  return (node) => () => {
    const { id, messages, happened } = node;
    const check = (attempt: AttemptId, receivers: readonly NodeId[]): Objection | null => {
      if (coordinatorOf(attempt) !== id || node.hasOnDisk('decision', attempt)) return null;
      const summary = `${id} sent the commit of transaction ${attempt} to ${sentenceList(receivers)} before the decision was on its disk`;
      return { summary, nodes: [id], values: { attempt } };
    };
    // A node's messages to itself do not pass through the network.
    for (const { record } of happened.told) {
      const objection = check(record.attempt, record.participants);
      if (objection !== null) return objection;
    }
    for (const { src, dest, body } of messages) {
      if (src !== id || (body['outcome'] ?? body['answer']) !== 'committed') continue;
      const objection = check(body['attempt'] as AttemptId, [dest]);
      if (objection !== null) return objection;
    }
    return null;
  };
}

/**
 * Who has voted yes learns the decision from others. A commit is its coordinator's; an abort needs
 * somebody who could refuse: a coordinator that is done with it, or a participant that has not
 * voted yes.
 */
export function inDoubtWaits(): WatchNode {
  const nodes = new Map<NodeId, FollowedNode>();
  const isInDoubt = (id: NodeId, attempt: AttemptId): boolean =>
    nodes.get(id)?.state.participant.branches.get(attempt)?.prepared != null;
  const couldBe = (id: NodeId, { attempt, outcome, promise }: Ended): boolean => {
    const coordinator = nodes.get(coordinatorOf(attempt))?.state.coordinator;
    if (promise === null || outcome === undefined || coordinator === undefined) return true;
    if (outcome === 'committed') return coordinator.deliveries.has(attempt);
    if (!coordinator.running.has(attempt) && !coordinator.deliveries.has(attempt)) return true;
    return !promise.record.participants.every((other) => other === id || isInDoubt(other, attempt));
  };
  return (node) => {
    const { id } = node;
    const judge = (ended: readonly Ended[]): Objection | null => {
      const guess = ended.find((each) => !couldBe(id, each));
      if (guess === undefined) return null;
      const { attempt, outcome = null } = guess;
      const summary = `${id} ${outcome} in-doubt transaction ${attempt} before any such decision was made`;
      const concerned = [...new Set([id, coordinatorOf(attempt)])];
      return { summary, nodes: concerned, values: { attempt, outcome } };
    };
    const before = nodes.get(id) ?? node;
    nodes.set(id, node);
    const restored = judge(node.endedSince(before));
    return () => restored ?? judge(node.happened.ended);
  };
}

/**
 * A client's transaction is committed under one attempt, however often it is sent. A commit that
 * was told to nobody may be lost in a crash, and is none.
 */
export function committedOnce(): WatchNode {
  const latest = new Map<string, { readonly sequence: number; readonly attempt: AttemptId }>();
  return (node) => () => {
    for (const { record } of node.happened.told) {
      const { client, sequence, attempt } = record;
      const known = latest.get(client);
      if (known?.sequence !== sequence) remember(latest, client, { sequence, attempt });
      else if (known.attempt !== attempt) {
        const summary = `${node.id} committed transaction ${sequence} of ${client} twice, as ${known.attempt} and as ${attempt}`;
        return { summary, nodes: [node.id], values: { client, sequence, attempt } };
      }
    }
    return null;
  };
}
