// Membership changes: a node joins as a learner, and is promoted once it has caught up. The suite
// turns etcd's strict reconfiguration check off by default: it refuses changes until the members
// have been connected for 5 s, which generated faults rarely allow.

import type { HookLinks, MembershipDefinition, NodeId } from 'ordeal';
import { base64, type Member, post, prefixed } from './gateway.ts';

export const membership: MembershipDefinition = {
  async members(links, signal) {
    const members = [...(await listMembers(links, signal))];
    return {
      voters: members.filter(([, { isLearner }]) => !isLearner).map(([node]) => node),
      learners: members.filter(([, { isLearner }]) => isLearner).map(([node]) => node),
    };
  },
  async add(links, node, signal) {
    // The new member gets the scheme, the port and the kind of address that this one has.
    const url = new URL((await listMembers(links, signal)).get(links.home)?.peerURLs[0] ?? '');
    url.hostname = url.hostname === links.home ? node : links.host(node);
    const learner = { peerURLs: [url.origin], isLearner: true };
    await post(links, 'cluster/member/add', learner, signal);
  },
  promote: (links, node, signal) => change('promote', links, node, signal),
  remove: (links, node, signal) => change('remove', links, node, signal),
};

async function change(
  action: 'promote' | 'remove',
  links: HookLinks,
  node: NodeId,
  signal: AbortSignal,
): Promise<void> {
  const member = (await listMembers(links, signal)).get(node);
  if (member === undefined) throw new Error(`${node} is not a member`);
  await post(links, `cluster/member/${action}`, { ID: member.ID }, signal);
}

async function listMembers(
  links: HookLinks,
  signal: AbortSignal,
): Promise<ReadonlyMap<NodeId, Member>> {
  // etcd 3.4 lists members from local state. After a linearizable read, that state is current.
  await post(links, 'kv/range', { key: base64(prefixed(links, 'ordeal-members')) }, signal);
  const { members = [] } = await post(links, 'cluster/member/list', {}, signal);
  return new Map(members.map((member) => [nodeOf(member, links), member]));
}

/** A member has no name until it has started, so its address identifies it. */
function nodeOf({ name, peerURLs }: Member, { allNodes, host }: HookLinks): NodeId {
  const hosts = peerURLs.map((url) => new URL(url).hostname);
  const node =
    allNodes.find((each) => hosts.includes(each) || hosts.includes(host(each))) ??
    allNodes.find((each) => each === name);
  if (node === undefined) throw new Error(`no node has the address ${peerURLs.join(', ')}`);
  return node;
}
