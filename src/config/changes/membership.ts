// Turns the `membership` hooks of a definition into those of a system.

import { hintFor } from '../../base/suggest.ts';
import type { NodeId } from '../../node/types.ts';
import type { ServerNode } from '../../runtime/implementation.ts';
import type { MemberHook, Members, Membership } from '../../system/changes.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import type {
  HookLinks,
  MembershipDefinition,
  MembershipHook,
  NodePlace,
  SystemDefinition,
} from '../definition.ts';
import { callHook } from '../guards/call-hook.ts';
import type { Guard } from '../guards/guard.ts';
import type { OwnSystem } from '../own.ts';

/** The smallest majority-based cluster that tolerates a fault. */
const VOTERS_MIN = 3;
/** A run prepares only the spares that its plan needs. */
const DEFAULT_SPARES = 16;

export function membershipOf(own: OwnSystem, definition: MembershipDefinition): Membership {
  const { members, add, promote, remove, replace, minimum, rejoin } = definition;
  const spares = own.spares ?? definition.spares;
  const call = <T>(
    name: string,
    access: NodeAccess,
    signal: AbortSignal,
    hook: (links: HookLinks) => Promise<T> | T,
  ): Promise<T> => callHook(own, { path: ['membership', name], access, signal }, hook);
  const adapt =
    (name: string, hook: MembershipHook): MemberHook =>
    async (access, node, signal) => {
      await call(name, access, signal, (links) => hook(links, node, signal));
    };
  return {
    minimum: minimum ?? Math.min(VOTERS_MIN, own.nodes.default),
    ...(rejoin && { rejoin }),
    spares: (nodes) => (spares ?? namesAfter(nodes)).filter((node) => !nodes.includes(node)),
    members: async (access, signal) =>
      asMembers(await call('members', access, signal, (links) => members(links, signal))),
    remove: adapt('remove', remove),
    ...(add && { add: adapt('add', add) }),
    ...(promote && { promote: adapt('promote', promote) }),
    ...(replace && {
      async replace(access, old, node, signal) {
        await call('replace', access, signal, (links) => replace(links, old, node, signal));
      },
    }),
  };
}

/** Validates results. A rejection is passed on unchanged: under faults, hooks often fail. */
export function guardMembership(
  definition: MembershipDefinition,
  guard: Guard,
): MembershipDefinition {
  const { members, env } = definition;
  const listing = guard.at('members');
  return {
    ...definition,
    ...(env && {
      // Keeps the `variables` of a function that was read from YAML.
      env: Object.assign((place: NodePlace) => guard.at('env').call(() => env(place), 'env'), env),
    }),
    async members(member, signal) {
      const result = asMembers(listing.checkResponse(await members(member, signal), 'members'));
      const { voters, learners = [], outgoing = [] } = result;
      for (const node of [...voters, ...learners, ...outgoing]) {
        if (member.allNodes.includes(node)) continue;
        throw listing.doubtfulResult(`unknown node '${node}'`, hintFor(node, member.allNodes));
      }
      const both = learners.find((node) => voters.includes(node));
      if (both !== undefined) throw listing.doubtfulResult(`${both} is both a voter and a learner`);
      return listing.json(result);
    },
  };
}

/** Adds `membership.env` to a node that joins. */
export function withJoiningEnv(
  node: ServerNode,
  place: NodePlace,
  { membership }: SystemDefinition,
): ServerNode {
  if (place.joining === undefined || membership?.env === undefined) return node;
  const env = membership.env(place);
  const processes = node.processes.map((each) => ({ ...each, env: { ...each.env, ...env } }));
  return { ...node, processes };
}

function namesAfter(nodes: readonly NodeId[]): readonly NodeId[] {
  return Array.from({ length: DEFAULT_SPARES }, (_, index) => `n${nodes.length + index + 1}`);
}

function asMembers(result: Members | readonly NodeId[]): Members {
  return 'voters' in result ? result : { voters: result };
}
