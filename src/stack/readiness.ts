// Waits until the services of a stack are ready after a fault. A test has no workload that could
// show this, so health checks count too: a database listens before it accepts queries.

import { sleep } from '../base/clock.ts';
import type { FaultController } from '../faults/controller.ts';
import type { NodeId } from '../node/types.ts';
import type { LiveRun } from '../run/live/live-run.ts';
import type { PreparedRun } from '../run/stages/prepare.ts';
import { statusError } from '../run/stages/readiness.ts';
import { needsSupervision, superviseRestarts } from '../run/stages/restarts.ts';
import type { Services } from './services.ts';

const POLL_MS = 50;
const HEALTH_CHECK_MS = 10_000;
/** While other faults are active, a restarted service may be unable to become ready. */
const PARTIAL_WAIT_MS = 10_000;

export interface ReadinessParts {
  readonly run: PreparedRun;
  readonly live: LiveRun;
  readonly controller: FaultController;
  readonly services: Services;
  readonly limitMs: number;
  readonly hasActiveFaults: () => boolean;
}

/** Returns why the services did not recover, or null. The healed fault had stopped `restarted`. */
export async function awaitReady(
  parts: ReadinessParts,
  restarted: readonly NodeId[],
): Promise<string | null> {
  const { live, limitMs, hasActiveFaults } = parts;
  const { clock } = live.cluster;
  const since = clock.now();
  while (!live.signals.work.aborted) {
    const isPartial = hasActiveFaults();
    const problem = await (isPartial ? problemAmong(parts, restarted) : problemOfAll(parts));
    if (problem === null) break;
    const waitedMs = (clock.now() - since) / 1e6;
    if (isPartial && waitedMs > PARTIAL_WAIT_MS) break;
    if (!isPartial && (waitedMs > limitMs || live.exits.hasAbandonedNode)) {
      return `the services were not ready ${Math.ceil(waitedMs / 1000)} s after healing: ${problem}`;
    }
    await sleep(clock, POLL_MS, live.signals.work);
  }
  return null;
}

async function problemOfAll(parts: ReadinessParts): Promise<string | null> {
  const { run, live, controller } = parts;
  const { monitor, roster, supervisor } = live;
  const isAnyDown = (await running(live, roster.members)).length < roster.members.length;
  if (isAnyDown && needsSupervision(live, controller))
    await superviseRestarts(run, live, controller);
  const statuses = await monitor.poll();
  const crash = supervisor.unstable?.exit;
  if (crash !== undefined) return `${crash.node} crashed: ${crash.reason}`;
  // A node with a damaged disk may refuse to start.
  const intact = roster.members.filter((node) => controller.undamaged().includes(node));
  if (monitor.isReady(statuses)) return problemAmong(parts, intact);
  const silent = roster.members.filter((node) => statuses.get(node) === null).join(', ');
  return (
    (silent === '' ? 'ready() returned false' : `${silent} did not respond`) + statusError(live)
  );
}

async function problemAmong(
  { live, services }: ReadinessParts,
  nodes: readonly NodeId[],
): Promise<string | null> {
  const signal = AbortSignal.any([live.signals.work, AbortSignal.timeout(HEALTH_CHECK_MS)]);
  const problems = (await running(live, nodes)).map(async (node) =>
    (await live.monitor.status(node)) === null
      ? `${node} did not respond`
      : services.healthProblem(node, signal),
  );
  return (await Promise.all(problems)).find((problem) => problem !== null) ?? null;
}

async function running({ cluster }: LiveRun, nodes: readonly NodeId[]): Promise<readonly NodeId[]> {
  const states = await Promise.all(nodes.map((node) => cluster.nodeState(node)));
  return nodes.filter((_, index) => states[index]?.status === 'running');
}
