// Attaches to the pods of a selector, through the user's kubectl.

import type { PodAttachment } from '../../attachment.ts';
import type { Capabilities, Capability, Cluster } from '../../types.ts';
import type { AttachBackend } from '../backend.ts';
import { AGENT_PREFIX, LEASE_MS } from './agent-container.ts';
import { attachRights, checkRights } from './permissions.ts';
import { addContainerWords, deleteWords, execWords, logWords, PodApi } from './pod-api.ts';
import { PodCluster, type PodClusterParts } from './pod-cluster.ts';
import { NO_RELAY } from './pod-facilities.ts';
import { headroomWarnings } from './pod-memory.ts';
import { readSecrets, secretValue } from './pod-secrets.ts';
import {
  changesNetwork,
  choosePods,
  deletesPods,
  lostDirectories,
  type Needs,
  type Pod,
  serverName,
} from './pods.ts';

const RELAYED: Capability = {
  available: false,
  reason: NO_RELAY,
  remedy: 'use --nemesis partition,loss,packet',
};

/** Trying them would change the pods, so `start` checks those that the run needs. */
export const POD_CAPABILITIES: Partial<Capabilities> = {
  kill: { available: true, mechanism: 'forced pod deletion' },
  stop: { available: true, mechanism: 'graceful pod deletion' },
  'cut-links': { available: true, mechanism: 'iptables, acknowledgements too' },
  'lose-messages': { available: true, mechanism: 'iptables statistic' },
  'delay-messages': { available: true, mechanism: 'tc netem' },
  'reorder-messages': { available: true, mechanism: 'tc netem' },
  'duplicate-messages': { available: true, mechanism: 'tc netem or iptables TEE' },
  'limit-bandwidth': { available: true, mechanism: 'tc htb' },
  'cut-outside': { available: true, mechanism: 'iptables' },
  'clog-links': RELAYED,
  'reset-connections': RELAYED,
  'break-exchanges': RELAYED,
};

export function podBackend(attachment: PodAttachment): AttachBackend {
  const api = new PodApi(attachment);
  const findPods = async (count: number, needs: Needs): Promise<readonly Pod[]> => {
    await checkRights(api.kubectl, attachRights(needs), {
      context: attachment.context,
      where: `in namespace ${attachment.namespace}`,
      hint: 'grant the Role in docs/reference/attach-kubernetes.md',
    });
    return choosePods(await api.list(), attachment, count, needs);
  };
  return {
    capabilities: async () => POD_CAPABILITIES,
    async describe(nodes, needs) {
      const pods = await findPods(nodes.length, needs);
      const targets = pods.map(
        (pod, index) =>
          `${nodes[index]} is pod ${pod.metadata.name} at ${pod.status.podIP}, container ${serverName(pod, attachment)}`,
      );
      return [
        ...targets,
        ...commandsOf(api, needs),
        ...(deletesPods(needs) ? lostDirectories(pods) : []),
        ...(await headroomWarnings(pods, api)),
      ];
    },
    async start(spec, signal) {
      const pods = await findPods(spec.nodes.length, spec.needs ?? []).finally(() =>
        signal.throwIfAborted(),
      );
      const secrets = await readSecrets(api.kubectl, spec.secrets, attachment.secrets ?? []);
      const members = pods.map((pod) => ({ pod, api }));
      return await attachTo({ api, spec, members, secrets, signal }, []);
    },
  };
}

/** `neighbours` are the other pods that are known to belong to the system. */
export async function attachTo(
  parts: Omit<PodClusterParts, 'surroundings' | 'ordered'>,
  neighbours: readonly Pod[],
): Promise<Cluster> {
  const { api, spec, members, secrets, signal } = parts;
  const { needs = [] } = spec;
  const pods = members.map(({ pod }) => pod);
  for (const key of api.attachment.secrets ?? []) secretValue(secrets, key);
  for (const text of deletesPods(needs) ? lostDirectories(pods) : [])
    spec.onWarning?.({ code: 'files-outside-volumes', text });
  const [lowMemory, apiServer, ordered] = await Promise.all([
    headroomWarnings(pods, api),
    needs.includes('cut-outside') ? api.apiServer() : [],
    api.orderedOwners(pods),
  ]);
  for (const text of lowMemory) spec.onWarning?.({ code: 'agent-memory-low', text });
  signal.throwIfAborted();
  const surroundings = {
    apiServer,
    neighbours: neighbours.flatMap((pod) => pod.status.podIP ?? []),
  };
  const cluster = new PodCluster({ ...parts, surroundings, ordered });
  await cluster.attach();
  return cluster;
}

export function* commandsOf({ attachment, kubectl }: PodApi, needs: Needs): Iterable<string> {
  const command = (words: readonly string[]): string =>
    ['kubectl', ...kubectl.flags, ...words].join(' ');
  const rights = changesNetwork(needs) ? 'as root with NET_ADMIN and NET_RAW' : 'unprivileged';
  yield `add the agent (${attachment.agentImage}, ${rights}): ${command(addContainerWords(attachment.namespace, 'POD'))}`;
  yield `connect: ${command(execWords('POD', `${AGENT_PREFIX}N`, ['node', '…']))}`;
  yield `logs: ${command(logWords('POD', 'CONTAINER'))}`;
  if (needs.includes('kill')) yield `kill: ${command(deleteWords(['POD'], true))}`;
  if (needs.includes('stop')) yield `restart: ${command(deleteWords(['POD'], false))}`;
  if (changesNetwork(needs)) {
    yield `network faults: iptables and tc in each pod; they expire after ${LEASE_MS / 1_000} s without Ordeal`;
  }
}
