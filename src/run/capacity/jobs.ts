// The default number of clusters that run at once.

import { freemem } from 'node:os';
import { freeGroupBytes } from '../../base/host/group-limits.ts';
import { localProcessors } from './processors.ts';

/** More clusters than this hardly shorten a sweep. Scenarios mostly wait, so they get more. */
const JOBS_MAX = { steps: 4, scenarios: 8 };
/** For a stack that has not been measured. Two cores did not carry eight clusters of seven nodes. */
const ASSUMED = { memoryBytes: 2 ** 31, coresPerNode: 1 / 12 };
/**
 * A commit protocol has timeouts of seconds, which an overloaded host trips without any fault. Two cores
 * carried four stacks of three services, but not four stacks of six.
 */
const CORES_PER_COMMITTING_NODE = 1 / 7;
/** A cluster is measured when it is new. Its heaps and data grow, and storage faults add a process. */
const MEMORY_GROWTH = 2;

export interface Host {
  readonly cores: number;
  /** Without the sweep's clusters. */
  readonly freeBytes: number;
}

/** What one cluster uses, with its clients. */
export interface ClusterSize {
  readonly memoryBytes: number;
  readonly cores: number;
}

export function localHost(): Host {
  return { cores: localProcessors().cores, freeBytes: Math.min(freemem(), freeGroupBytes()) };
}

/** For stacks and clusters that have not been measured. */
export function affordableJobs(
  hasScenarios: boolean,
  nodes: number,
  host: Host = localHost(),
): number {
  const { memoryBytes, coresPerNode } = ASSUMED;
  return hasScenarios
    ? fitting({ memoryBytes, cores: nodes * coresPerNode }, host, JOBS_MAX.scenarios)
    : fitting({ memoryBytes, cores: 0 }, host, JOBS_MAX.steps);
}

/** For an application with an `allOrNothing` check. A confirmation needs a second stack. */
export function committingJobs(nodes: number, host: Host = localHost()): number {
  const byCores = Math.floor(host.cores / (nodes * CORES_PER_COMMITTING_NODE));
  return Math.min(affordableJobs(false, nodes, host), Math.max(2, byCores));
}

/** A cluster needs no less processor time under faults, because its nodes restart and clients reconnect. */
export function measuredJobs({ memoryBytes, cores }: ClusterSize, host: Host): number {
  return fitting({ memoryBytes: memoryBytes * MEMORY_GROWTH, cores }, host, JOBS_MAX.scenarios);
}

/** `share` is that of `HostLoad`. Clusters mostly wait, so even a busy host carries two. */
export function sharedJobs(jobs: number, share: number): number {
  return Math.min(jobs, Math.max(2, Math.ceil(jobs * share)));
}

function fitting({ memoryBytes, cores }: ClusterSize, host: Host, maximum: number): number {
  const jobs = Math.min(maximum, host.freeBytes / memoryBytes, host.cores / cores);
  return Math.max(1, Math.floor(jobs));
}
