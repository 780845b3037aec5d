// Attaches to the pods of a selector, through the user's kubectl.

import type { PodAttachment } from '../../attachment.ts';
import type { Capabilities, Capability } from '../../types.ts';
import type { AttachBackend } from '../backend.ts';
import { AGENT_PREFIX, LEASE_MS } from './agent-container.ts';
import { addContainerWords, deleteWords, execWords, logWords, PodApi } from './pod-api.ts';
import { PodCluster } from './pod-cluster.ts';
import { NO_RELAY } from './pod-facilities.ts';
import { headroomWarnings } from './pod-memory.ts';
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
const CAPABILITIES: Partial<Capabilities> = {
  kill: { available: true, mechanism: 'forced pod deletion' },
  stop: { available: true, mechanism: 'graceful pod deletion' },
  'cut-links': { available: true, mechanism: 'iptables, acknowledgements too' },
  'lose-messages': { available: true, mechanism: 'iptables statistic' },
  'delay-messages': { available: true, mechanism: 'tc netem' },
  'reorder-messages': { available: true, mechanism: 'tc netem' },
  'duplicate-messages': { available: true, mechanism: 'tc netem or iptables TEE' },
  'limit-bandwidth': { available: true, mechanism: 'tc htb' },
  'clog-links': RELAYED,
  'reset-connections': RELAYED,
  'break-exchanges': RELAYED,
};

export function podBackend(attachment: PodAttachment): AttachBackend {
  const api = new PodApi(attachment);
  const findPods = async (count: number, needs: Needs): Promise<readonly Pod[]> => {
    await api.checkPermissions(needs);
    return choosePods(await api.list(), attachment, count, needs);
  };
  return {
    capabilities: async () => CAPABILITIES,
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
      for (const text of deletesPods(spec.needs ?? []) ? lostDirectories(pods) : [])
        spec.onWarning?.({ code: 'files-outside-volumes', text });
      for (const text of await headroomWarnings(pods, api))
        spec.onWarning?.({ code: 'agent-memory-low', text });
      signal.throwIfAborted();
      const cluster = new PodCluster(api, spec, pods);
      await cluster.attach(signal);
      return cluster;
    },
  };
}

function* commandsOf({ attachment, kubectl }: PodApi, needs: Needs): Iterable<string> {
  const command = (words: readonly string[]): string =>
    ['kubectl', ...kubectl.flags, ...words].join(' ');
  const rights = changesNetwork(needs) ? 'as root with NET_ADMIN and NET_RAW' : 'unprivileged';
  yield `add the agent (${attachment.agentImage}, ${rights}): ${command(addContainerWords(attachment.namespace, 'POD'))}`;
  yield `connect: ${command(execWords('POD', `${AGENT_PREFIX}N`, ['node', '…']))}`;
  yield `logs: ${command(logWords('POD', 'CONTAINER'))}`;
  if (needs.includes('kill')) yield `kill: ${command(deleteWords('POD', true))}`;
  if (needs.includes('stop')) yield `restart: ${command(deleteWords('POD', false))}`;
  if (changesNetwork(needs)) {
    yield `network faults: iptables and tc in each pod; they expire after ${LEASE_MS / 1_000} s without Ordeal`;
  }
}
