// The procedures of a plan: generation, validation, and the spares and versions that they need.

import { expandScenarios, kindNamed, nemeses } from '../../../nemeses/index.ts';
import { UsageError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultFields, FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';
import type {
  ArrangeOptions,
  ChangingSystem,
  InitialCluster,
  Procedure,
  SeriesProblem,
} from '../vocabulary/procedure.ts';

interface PlannedSeries {
  readonly kind: string;
  readonly procedure: Procedure<FaultFields, object>;
  readonly faults: FaultPlan;
}

/** The spare nodes that a plan adds or names, in the order in which they join. */
export function sparesFor(
  plan: FaultPlan,
  system: ChangingSystem,
  nodes: readonly NodeId[],
): readonly NodeId[] {
  if (!changesNodes(plan)) return [];
  const spares = system.membership?.spares(nodes) ?? [];
  const joining = seriesOf(plan).map(({ procedure, faults }) => procedure.spares?.(faults) ?? 0);
  const named = spares.findLastIndex((spare) => plan.some((fault) => names(fault, spare))) + 1;
  return spares.slice(0, Math.max(named, ...joining));
}

/** The versions that a run uses, the initial one first; empty if no node changes its version. */
export function versionsFor(plan: FaultPlan, system: ChangingSystem): readonly string[] {
  const used = seriesOf(plan).flatMap(
    ({ procedure, faults }) => procedure.versions?.(faults, { system, nodes: [] }) ?? [],
  );
  if (used.length === 0) return [];
  return (system.versions?.names ?? []).filter((name, index) => index === 0 || used.includes(name));
}

/** Whether a plan adds or removes nodes. */
export function changesNodes(plan: FaultPlan): boolean {
  return expandScenarios(plan).some(({ kind }) => kindNamed(kind)?.procedure?.spares !== undefined);
}

/** Throws a `UsageError` if the system lacks what one of these nemeses needs. */
export function requireSupport(requested: readonly Nemesis[], cluster: InitialCluster): void {
  for (const { name, procedure } of requested) {
    const obstacle = procedure?.obstacle(cluster) ?? null;
    if (obstacle === null) continue;
    throw new UsageError({ message: `nemesis ${name} ${obstacle.reason}`, hint: obstacle.remedy });
  }
}

/** Makes the procedures of a generated plan valid. A plan without any is returned as it is. */
export function arrangeChanges(plan: FaultPlan, options: ArrangeOptions): FaultPlan {
  const series = seriesOf(plan);
  if (series.length === 0) return plan;
  requireSupport(
    series.flatMap(({ kind }) => kindNamed(kind) ?? []),
    options,
  );
  const arranged = series.flatMap(({ kind, procedure, faults }) =>
    procedure.arrange(
      faults.map(({ moment: _, ...fault }) => fault),
      {
        ...options,
        random: options.random.fork(kind),
        // A stretched procedure would keep those of other kinds waiting.
        mayStretch: options.mayStretch && series.length === 1,
      },
    ),
  );
  const others = plan.filter(({ kind }) => kindNamed(kind)?.procedure === undefined);
  const optional = (fault: PlannedFault): PlannedFault => ({ ...fault, mayMiss: true });
  // Any fault may lose its target to a removal.
  return [...(changesNodes(plan) ? others.map(optional) : others), ...arranged.map(optional)]
    .sort((a, b) => a.at - b.at)
    .map((fault, index) => ({ ...fault, id: `f${index + 1}` }));
}

/** For each kind of procedure, the first fault that this cluster cannot carry out. */
export function changeProblems(plan: FaultPlan, cluster: InitialCluster): readonly SeriesProblem[] {
  return seriesOf(plan).flatMap(({ kind, procedure, faults }) => {
    const obstacle = procedure.obstacle(cluster, faults);
    if (obstacle !== null) {
      const message = `${kind} ${obstacle.reason}`;
      return { fault: faults[0] as PlannedFault, field: 'kind', message, remedy: obstacle.remedy };
    }
    for (const field of TIMING_FIELDS) {
      const fault = faults.find((one) => one[field] !== undefined);
      if (fault === undefined) continue;
      const message = `${kind} does not support "${field}"`;
      return { fault, field, message, remedy: 'remove the field' };
    }
    return procedure.problem(faults, cluster) ?? [];
  });
}

/** Whether a plan that was edited by a search can still run on this cluster. */
export function fitsCluster(plan: FaultPlan, cluster: InitialCluster): boolean {
  const absent = changesNodes(plan) ? [] : (cluster.system.membership?.spares(cluster.nodes) ?? []);
  const namesAbsent = plan.some((fault) => absent.some((spare) => names(fault, spare)));
  return !namesAbsent && changeProblems(plan, cluster).length === 0;
}

/** A procedure decides itself when it starts and ends. */
const TIMING_FIELDS = ['moment', 'endsWhen'] as const;

function seriesOf(plan: FaultPlan): readonly PlannedSeries[] {
  return nemeses.flatMap(({ name: kind, procedure }) => {
    if (procedure === undefined) return [];
    const faults = expandScenarios(plan).filter((fault) => fault.kind === kind);
    return faults.length === 0 ? [] : [{ kind, procedure, faults }];
  });
}

function names({ targets, params }: PlannedFault, node: NodeId): boolean {
  return JSON.stringify([targets, params]).includes(JSON.stringify(node));
}
