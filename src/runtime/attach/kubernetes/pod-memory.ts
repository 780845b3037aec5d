// An ephemeral container cannot have resources, so the agent uses the memory of its pod. This file
// finds the pods with too little headroom, and the kills that the agent may have caused.

import type { PodApi } from './pod-api.ts';
import type { ContainerStatus, Limited, Pod } from './pods.ts';

const MIB = 2 ** 20;
/** Three processes with 10 to 16 MiB each under load, and 37 MiB of the binary that they share. */
const AGENT_MIB = 80;
/** Without metrics. A limit that was fitted to its server commonly leaves about a quarter free. */
const ASSUMED_USE = 0.75;
const SIGKILL_EXIT_CODE = 137;

export const AGENT_MEMORY: string = `Ordeal's agent needs about ${AGENT_MIB} MiB of the pod's memory`;

/** In bytes; infinite if the pod has none. */
export function memoryLimit({ spec }: Pod): number {
  if (Number.isFinite(limitOf(spec))) return limitOf(spec);
  const { containers, initContainers = [] } = spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  // Other init containers can only raise it, so leaving them out errs on the cautious side.
  return [...containers, ...sidecars].reduce((sum, each) => sum + limitOf(each), 0);
}

/** One sentence for each pod in which the agent may not fit. */
export async function headroomWarnings(
  pods: readonly Pod[],
  api: Pick<PodApi, 'metrics'>,
): Promise<readonly string[]> {
  const limited = pods.filter((pod) => Number.isFinite(memoryLimit(pod)));
  const metrics = limited.length === 0 ? [] : await api.metrics();
  return limited.flatMap((pod) => {
    const { name } = pod.metadata;
    const limit = memoryLimit(pod);
    const used = metrics
      .find(({ metadata }) => metadata.name === name)
      ?.containers.reduce((sum, { usage }) => sum + bytesOf(usage.memory), 0);
    if (limit - (used ?? ASSUMED_USE * limit) >= AGENT_MIB * MIB) return [];
    const use = used === undefined ? 'an unknown part' : `${Math.round(used / MIB)} MiB`;
    return `pod ${name} uses ${use} of its limit of ${Math.round(limit / MIB)} MiB, and ${AGENT_MEMORY}; raise the limit to avoid an out-of-memory kill`;
  });
}

/** Whether the agent's memory may have caused the last exit of a container. */
export function mayBeKilledForAgent(pod: Pod, status: ContainerStatus): boolean {
  const end = status.state?.terminated ?? status.lastState?.terminated;
  const isOutOfMemory = end?.reason === 'OOMKilled';
  // A container runtime can miss the kernel's event, and then reports only the signal.
  if (Number.isFinite(memoryLimit(pod)))
    return isOutOfMemory || end?.exitCode === SIGKILL_EXIT_CODE;
  // The agent shares the machine's memory, but not the limit of a single container.
  const container = pod.spec.containers.find(({ name }) => name === status.name);
  return isOutOfMemory && !Number.isFinite(limitOf(container ?? {}));
}

/** The same for a whole pod. The kubelet evicts pods by their total use, which includes the agent. */
export function mayHaveEndedForAgent(pod: Pod): boolean {
  const { reason, message = '', containerStatuses = [] } = pod.status;
  if (reason === 'Evicted') return /memory/i.test(message);
  if (pod.metadata.deletionTimestamp !== undefined) return false;
  return containerStatuses.some((status) => mayBeKilledForAgent(pod, status));
}

function limitOf({ resources }: Limited): number {
  return bytesOf(resources?.limits?.memory ?? '0') || Number.POSITIVE_INFINITY;
}

/** Parses a Kubernetes quantity, such as `128Mi`, `1G`, `129e6` or `1500m`. */
function bytesOf(quantity: string): number {
  const [, unit, binary] = /([mkKMGTPE])(i?)$/.exec(quantity) ?? [];
  if (unit === undefined) return Number(quantity);
  const power = unit === 'm' ? -1 : 'KMGTPE'.indexOf(unit.toUpperCase()) + 1;
  return Number.parseFloat(quantity) * (binary ? 1_024 : 1_000) ** power;
}
