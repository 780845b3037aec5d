// What the engine measures of a container, in the names of Prometheus.

import type Docker from 'dockerode';
import type { MetricValues } from '../../../node/types.ts';

/** What a container does not use is missing. */
type Stats = Partial<Docker.ContainerStats>;

/** Of all these containers together; empty where the engine does not tell. */
export async function containerMetrics(
  containers: readonly Docker.Container[],
): Promise<MetricValues> {
  const all = await Promise.all(
    containers.map((container) => statsOf(container).then(figuresOf)),
  ).catch(() => []);
  const sums: Record<string, number> = {};
  for (const figures of all) {
    for (const [name, value] of Object.entries(figures)) sums[name] = (sums[name] ?? 0) + value;
  }
  return sums;
}

export function statsOf(container: Docker.Container): Promise<Stats> {
  // Without `one-shot` the engine waits a second for a second reading.
  return container.stats({ stream: false, 'one-shot': true } as { stream: false });
}

function figuresOf({ cpu_stats, memory_stats, blkio_stats, networks }: Stats): MetricValues {
  const transferred = (wanted: string): number =>
    (blkio_stats?.io_service_bytes_recursive ?? [])
      .filter(({ op }) => op.toLowerCase() === wanted)
      .reduce((sum, { value }) => sum + value, 0);
  const crossed = (name: 'rx_bytes' | 'tx_bytes'): number =>
    Object.values(networks ?? {}).reduce((sum, one) => sum + one[name], 0);
  return {
    container_cpu_seconds_total: (cpu_stats?.cpu_usage?.total_usage ?? 0) / 1e9,
    container_memory_bytes: memory_stats?.usage ?? 0,
    container_disk_read_bytes_total: transferred('read'),
    container_disk_written_bytes_total: transferred('write'),
    container_network_received_bytes_total: crossed('rx_bytes'),
    container_network_sent_bytes_total: crossed('tx_bytes'),
  };
}
