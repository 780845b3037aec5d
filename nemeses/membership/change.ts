// Carries out one membership change: announce, start and promote the new node, then remove and stop
// the old one. A `rejoin` does both to one node, in the opposite order, and deletes its data in
// between. The roster holds every possible configuration until the system confirms one.

import { assert, messageOf } from '../../src/base/errors.ts';
import type { ProcedureContext } from '../../src/faults/vocabulary/procedure.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import type { Members, Membership } from '../../src/system/changes.ts';
import { type Call, Hooks } from './hooks.ts';
import { rejoinObstacle } from './rejoin-obstacle.ts';
import { type Change, needsSpare } from './series.ts';

export interface ResolvedChange {
  readonly change: Change;
  /** The removed and the added node, which are the same in a `rejoin`. */
  readonly nodes: readonly NodeId[];
  readonly added: NodeId | null;
  readonly removed: NodeId | null;
}

interface Parts extends ProcedureContext {
  readonly membership: Membership;
  readonly hooks: Hooks;
}

/** The measurements of a `rejoin`. Each is null until its step is done. */
interface Rejoined {
  /** The voters that the system reported after the removal. */
  between: NodeId[] | null;
  /** Describes the deleted data. */
  deleted: string | null;
}

/** The nodes that can be removed, as far as that is known without waiting for the system. */
export async function knownVoters(
  context: ProcedureContext,
  signal: AbortSignal,
): Promise<readonly NodeId[]> {
  const { membership } = context.system;
  const { members, bystanders } = context.roster;
  if (membership === undefined || bystanders !== null) {
    return members.filter((node) => !bystanders?.includes(node));
  }
  return (await new Hooks(membership, context).read(signal))?.members.voters ?? members;
}

export async function changeMembership(
  { change, added, removed }: ResolvedChange,
  context: ProcedureContext,
): Promise<Evidence> {
  const { membership } = context.system;
  assert(membership !== undefined, 'the system has membership hooks');
  const hooks = new Hooks(membership, context);
  const parts = { ...context, membership, hooks };
  const { roster } = context;
  let before: readonly NodeId[] | null = null;
  const rejoined: Rejoined = { between: null, deleted: null };
  const evidence = (effective: boolean, summary: string): Evidence => {
    const after = hooks.last?.members.voters;
    const measurements = {
      before: before && [...before],
      after: after === undefined ? null : [...after],
      ...(change === 'rejoin' && rejoined),
      reportedBy: hooks.last?.node ?? null,
      calls: hooks.calls,
    };
    return { effective, summary, mechanism: 'membership hooks', measurements };
  };
  const missed = (summary: string): Evidence => ({ ...evidence(false, summary), missed: true });
  if (needsSpare(change) && added === null) return missed('no spare node is left');
  try {
    const contact = await hooks.carryOut({
      goal: `a settled membership of ${roster.members.join(' ')}`,
      isDone(members) {
        const bystanders =
          roster.bystanders ?? roster.members.filter((node) => !members.voters.includes(node));
        return members.voters.length > 0 && hasVoters(members, roster.members, bystanders);
      },
    });
    const voters = hooks.last?.members.voters ?? [];
    before = voters;
    roster.bystanders ??= roster.members.filter((node) => !voters.includes(node));
    if (change !== 'add' && !voters.some((node) => node === removed)) {
      return missed('its target is not a voter');
    }
    if (change === 'remove' && voters.length <= Math.max(1, membership.minimum)) {
      return missed(`the cluster is at its minimum size of ${voters.length}`);
    }
    const returning = change === 'rejoin' ? removed : null;
    const obstacle = returning && (await rejoinObstacle(returning, voters, context));
    if (obstacle) return missed(obstacle);
    if (!context.isUnderLoad()) return missed('the main phase ended before it could begin');
    if (returning !== null) await rejoin(returning, rejoined, parts);
    else {
      const replaced = membership.replace === undefined ? undefined : (removed ?? undefined);
      if (added !== null) await add(added, replaced, contact, parts);
      if (removed !== null && roster.active.includes(removed)) await remove(removed, parts);
    }
    const after = hooks.last?.members.voters ?? [];
    const stages = [before, rejoined.between, after].flatMap((each) => each?.join(' ') ?? []);
    const loss = returning === null ? '' : `; ${returning} returned without ${rejoined.deleted}`;
    const summary = `voters ${stages.join(' → ')}${loss}`;
    if (!hooks.changedUnderLoad) return missed(`${summary}, but only after the main phase`);
    return evidence(
      true,
      context.isUnderLoad() ? summary : `${summary} (completed after the main phase)`,
    );
  } catch (error) {
    return evidence(false, messageOf(error));
  }
}

async function rejoin(node: NodeId, measured: Rejoined, parts: Parts): Promise<void> {
  const { hooks, nodes } = parts;
  await remove(node, parts);
  assert(hooks.last !== null, 'the system has reported the removal');
  const { members, node: contact } = hooks.last;
  measured.between = [...members.voters];
  measured.deleted = await nodes.replaceDisk(node);
  // Its data may be elsewhere, and a correct system need not accept a new member with old data.
  if (measured.deleted === null)
    throw new Error(`${node} was removed, but had no data to delete in a volume of its own`);
  await add(node, undefined, contact, parts);
}

/** If `old` is set, it leaves in the same change. */
async function add(
  node: NodeId,
  old: NodeId | undefined,
  contact: NodeId,
  { membership, hooks, roster, nodes, until, poll }: Parts,
): Promise<void> {
  const before = roster.members;
  const grown = [...before, node];
  const after = grown.filter((one) => one !== old);
  const announce = (call: Call): Promise<boolean> =>
    call('add', (access, signal) => membership.add?.(access, node, signal));
  const isAnnounced = (members: Members): boolean => !membership.add || lists(members, node);
  const check = async (): Promise<void> => {
    const failure = await nodes.failureOf(node);
    if (failure !== null) throw new Error(`${node} exited while joining: ${failure}`);
  };
  roster.configurations = [before, grown];
  // A successful `add` needs no confirmation yet: the new quorum may depend on the new node.
  const announcing = { goal: `the addition of ${node}`, isDone: isAnnounced, request: announce };
  const beside = membership.add === undefined ? contact : await hooks.carryOut(announcing);
  // A joining server may exit if its peers are unreachable, or have not heard of it yet.
  nodes.allowExit(node, true);
  await nodes.join(node, beside);
  if (old !== undefined) {
    roster.configurations = [before, grown, after];
    nodes.allowExit(old, true);
  }
  await hooks.carryOut({
    goal: `${node} as a voter${old === undefined ? '' : ` in place of ${old}`}`,
    isDone: (members) => hasVoters(members, after, roster.bystanders),
    check,
    async request(call, members) {
      if (!isAnnounced(members)) await announce(call);
      if (old !== undefined) {
        await call('replace', (access, signal) => membership.replace?.(access, old, node, signal));
      } else if (membership.promote !== undefined) {
        await call('promote', (access, signal) => membership.promote?.(access, node, signal));
      }
      return false;
    },
  });
  roster.configurations = [after];
  // If the system keeps the old node as a learner, the caller removes it.
  if (old !== undefined && !hooks.last?.members.learners?.includes(old)) await nodes.retire(old);
  await until(
    async () => {
      await check();
      return nodes.isBeyondRepair(node) || ((await poll()).statuses.get(node) ?? null);
    },
    () => `${node} is a voter, but does not respond`,
  );
  nodes.allowExit(node, false);
}

async function remove(node: NodeId, { membership, hooks, roster, nodes }: Parts): Promise<void> {
  const before = roster.members;
  const after = before.filter((one) => one !== node);
  roster.configurations = [before, after];
  nodes.allowExit(node, true);
  await hooks.carryOut({
    goal: `the removal of ${node}`,
    isDone: (members) => hasVoters(members, after, roster.bystanders) && !lists(members, node),
    async request(call) {
      await call('remove', (access, signal) => membership.remove(access, node, signal));
      return false;
    },
  });
  roster.configurations = [after];
  await nodes.retire(node);
}

function hasVoters(
  { voters, outgoing = [] }: Members,
  nodes: readonly NodeId[],
  bystanders: readonly NodeId[] | null,
): boolean {
  const expected = nodes.filter((node) => !bystanders?.includes(node));
  const areSame =
    voters.length === expected.length && expected.every((one) => voters.includes(one));
  return areSame && outgoing.length === 0;
}

function lists({ voters, learners = [] }: Members, node: NodeId): boolean {
  return voters.includes(node) || learners.includes(node);
}
