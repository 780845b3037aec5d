// Carries out one rolling upgrade, and records what each node runs before and after its restart.

import { messageOf } from '../../src/base/errors.ts';
import type { Json } from '../../src/base/json.ts';
import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { ProcedureContext } from '../../src/faults/vocabulary/procedure.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Evidence } from '../../src/runtime/faults.ts';

export interface ResolvedUpgrade {
  /** In the order of their restarts. */
  readonly nodes: readonly NodeId[];
  readonly from: string;
  readonly to: string;
  /** Whether the nodes then return to `from`, in reverse order. */
  readonly rollback: boolean;
}

type Observed = {
  readonly version: string;
  readonly fingerprint: string;
  /** The node's own report, `status.details.version`. */
  readonly reported: Json;
};

/** Times are nanoseconds since the start of the run. */
type Step = {
  readonly node: NodeId;
  readonly before: Observed;
  readonly after: Observed;
  readonly stoppedAt: number;
  readonly respondedAt: number;
  readonly underLoad: boolean;
};

export async function roll(upgrade: ResolvedUpgrade, context: ProcedureContext): Promise<Evidence> {
  const { nodes, from, to, rollback } = upgrade;
  const moves = [
    ...nodes.map((node) => ({ node, version: to })),
    ...(rollback ? nodes.toReversed().map((node) => ({ node, version: from })) : []),
  ];
  const steps: Step[] = [];
  const measured = { mechanism: 'rolling restart', measurements: { steps } };
  try {
    for (const [index, { node, version }] of moves.entries()) {
      if (index > 0) await context.pace(moves.length - index);
      const step = await move(node, version, index > 0, context);
      if (step !== null) steps.push(step);
    }
  } catch (error) {
    const summary = `${messageOf(error)} (after ${steps.length} of ${moves.length} restarts)`;
    return { effective: false, summary, ...measured };
  }
  if (!rollback) context.roster.version = to;
  return { ...conclude(upgrade, steps), ...measured };
}

/** Null if a damaged disk keeps the node from starting. */
async function move(
  node: NodeId,
  version: string,
  needsReady: boolean,
  context: ProcedureContext,
): Promise<Step | null> {
  const { cluster, nodes } = context;
  const before = await observe(node, needsReady, context);
  if (before === null) return null;
  const stoppedAt = cluster.clock.now();
  await nodes.restartIn(node, version);
  // A poll that began before the restart may still return the old incarnation's status.
  await context.poll();
  const after = await observe(node, false, context).catch(async (error: unknown) => {
    // The final reads need a cluster that serves.
    const mayRevert = context.system.versions?.rollback !== false;
    if (mayRevert && (await nodes.failureOf(node))) await nodes.restartIn(node, before.version);
    throw new Error(`version ${version} did not start: ${messageOf(error)}`);
  });
  if (after === null) return null;
  if (after.version !== version) throw new Error(`${node} runs ${after.version}, not ${version}`);
  const respondedAt = cluster.clock.now();
  return { node, before, after, stoppedAt, respondedAt, underLoad: context.isUnderLoad() };
}

/** Waits until a node responds, and optionally until the cluster is ready. */
async function observe(
  node: NodeId,
  needsReady: boolean,
  { cluster, nodes, poll, until }: ProcedureContext,
): Promise<Observed | null> {
  let obstacle = `${node} was not checked`;
  const attempt = async (): Promise<Observed | 'damaged' | null> => {
    if (nodes.isBeyondRepair(node)) return 'damaged';
    const failure = await nodes.failureOf(node);
    if (failure !== null) throw new Error(`${node} is down: ${failure}`);
    const { statuses, isReady } = await poll();
    const status = statuses.get(node);
    obstacle = status ? 'the cluster is not ready' : `${node} does not respond`;
    if (!status || (needsReady && !isReady)) return null;
    const running = await abilityOf(cluster, 'launches').runningVersion(node);
    obstacle = `the version of ${node} is unknown`;
    const reported = status.details['version'] ?? null;
    return running && { version: running.name, fingerprint: running.fingerprint, reported };
  };
  const observed = await until(attempt, () => obstacle);
  return observed === 'damaged' ? null : observed;
}

function conclude(
  { from, to, rollback }: ResolvedUpgrade,
  steps: readonly Step[],
): Pick<Evidence, 'effective' | 'missed' | 'summary'> {
  const changed = steps.filter(({ before, after }) => before.fingerprint !== after.fingerprint);
  const [first] = changed;
  if (first === undefined && steps.length > 0) {
    return {
      effective: false,
      summary: `${from} and ${to} have the same fingerprint on all nodes`,
    };
  }
  if (first?.underLoad !== true) {
    return { effective: false, missed: true, summary: `no node ran ${to} during the main phase` };
  }
  const nodes = [...new Set(changed.map(({ node }) => node))].join(' ');
  const parts = [`${nodes}: ${[from, to, ...(rollback ? [from] : [])].join(' → ')}`];
  const { node, before, after } = first;
  if (after.reported !== null && after.reported !== to) {
    parts.push(`${node} reported ${before.reported ?? 'no version'}, then ${after.reported}`);
  }
  const late = steps.filter(({ underLoad }) => !underLoad).length;
  if (late > 0) parts.push(`${late} of ${steps.length} restarts ended after the main phase`);
  return { effective: true, summary: parts.join('; ') };
}
