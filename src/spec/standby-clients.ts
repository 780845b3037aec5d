// Decides which runs have standby clients, which send requests while the ordinary clients are blocked.

import { findWorkload } from '../../workloads/index.ts';
import { runDefaults } from '../run/defaults.ts';
import { statedGuarantee } from '../run/judging/guarantee.ts';
import type { RunSpec } from '../run/types.ts';
import type { RuntimeName } from '../runtime/types.ts';
import type { Chosen } from './choose-parts.ts';
import { suppliedLoad } from './load-settings.ts';

/**
 * With the default timeout of 2 s, 30 clients send a request every 67 ms. A cluster without a leader
 * needs them only to measure its downtime, for which one request in 200 ms is enough.
 */
const GATE_CLIENTS = { withLeader: 30, leaderless: 10 };

/**
 * In these workloads, any client may perform any operation, and keeps no state between operations.
 * Queues are absent because each indeterminate dequeue excuses a lost element.
 */
const WORKLOADS: readonly string[] = [
  'append',
  'atomic-commit',
  'bank',
  'counter',
  'list-append',
  'register',
  'rw-register',
  'set',
  'write-skew',
];

export function supportsStandby({ workload, request }: Chosen): boolean {
  // A custom workload may have the name of a bundled one.
  const isBundled = findWorkload(workload.name) === workload;
  return isBundled && WORKLOADS.includes(workload.name) && request.likeMaelstrom !== true;
}

/** The standby clients of a sweep's scenarios. There are none where they could change a verdict. */
export function gateStandby(
  chosen: Chosen,
  runtime: RuntimeName,
  hasLeader = true,
): Pick<RunSpec, 'standbyClients'> {
  // Blocked requests are expensive to simulate: 6 clients made the gate of two-phase-commit 40 % slower.
  if (runtime === 'sim' && !hasLeader) return {};
  if (!supportsStandby(chosen)) return {};
  const { system, workload, request } = chosen;
  // A supplied number of clients may reflect a connection limit, or an assumption about order.
  const isLimited = suppliedLoad(chosen).concurrency !== undefined;
  // Further requests during an outage would lower the share that succeeds.
  const availability = request.availability ?? statedGuarantee(system, chosen)?.availability;
  // The indeterminate writes of many outages would accumulate on one key, and slow down its check.
  const keepsKeys =
    system.singleKeyWorkloads?.includes(workload.name) === true ||
    (request.operationsPerKeyMax ?? 0) > runDefaults.operationsPerKeyMax;
  const isSafe = !isLimited && availability === undefined && !keepsKeys;
  const usual = GATE_CLIENTS[hasLeader ? 'withLeader' : 'leaderless'];
  return isSafe ? { standbyClients: Math.min(usual, system.standbyClientsMax ?? usual) } : {};
}
