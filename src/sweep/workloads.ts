// The workloads that share the scenarios of a gate, and their results.

import { checkedGuarantee, uncheckedGuarantees } from '../run/guarantee.ts';
import type { PointSelection } from '../run/points/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import type { PlannedRun } from '../spec/make-spec.ts';
import type { SweepWarning } from '../verdict/limits.ts';
import type { SweepRun, SweptWorkload } from './types.ts';

export interface PlannedWorkload {
  readonly chosen: Chosen;
  readonly planned: PlannedRun;
}

/** `chosen` and `planned` are those of the first workload. */
export interface WithWorkloads extends PlannedWorkload {
  /** Set if the sweep is a gate, and uses the system's `gateWorkloads`. */
  readonly workloads?: readonly PlannedWorkload[] | undefined;
}

export function workloadNames({ workloads = [] }: WithWorkloads): readonly string[] {
  return workloads.map(({ planned }) => planned.spec.workload);
}

/** Without a name, the sweep's first or only workload. */
export function plannedWorkload(sweep: WithWorkloads, name: string | undefined): PlannedWorkload {
  return sweep.workloads?.find(({ planned }) => planned.spec.workload === name) ?? sweep;
}

export function sweptWorkloads(
  { workloads }: WithWorkloads,
  runs: readonly SweepRun[],
): readonly SweptWorkload[] | undefined {
  const decided = runs.filter(({ verdict, faults }) => verdict !== 'unknown' && faults > 0);
  return workloads?.map(({ planned: { spec } }) => {
    const { length } = decided.filter(({ workload }) => workload === spec.workload);
    return { name: spec.workload, runs: length, ...(length > 0 && checkedGuarantee(spec)) };
  });
}

/** Reasons for `unknown` in a complete sweep. A shard may lack the scenarios of a workload. */
export function untestedWorkloads(
  sweep: WithWorkloads & { readonly selection: PointSelection },
  runs: readonly SweepRun[],
): readonly string[] {
  if (sweep.selection.shard !== undefined) return [];
  return (sweptWorkloads(sweep, runs) ?? [])
    .filter((each) => each.runs === 0)
    .map(({ name }) => `no scenario was checked with workload ${name}; try --workload ${name}`);
}

/** Drops the limits of one workload, if another one has checked all that the config guarantees. */
export function withoutCheckedGuarantees(
  warnings: readonly SweepWarning[],
  sweep: WithWorkloads,
  runs: readonly SweepRun[],
): readonly SweepWarning[] {
  const names = (sweptWorkloads(sweep, runs) ?? []).flatMap((each) =>
    each.runs > 0 ? each.name : [],
  );
  const swept = names.map((name) => plannedWorkload(sweep, name));
  const ofConfig = swept.map(({ chosen, planned }) =>
    uncheckedGuarantees(planned.spec, { ...chosen.system, unchecked: [] }),
  );
  const ofClient = swept
    .flatMap(({ chosen }) => chosen.system.unchecked ?? [])
    .filter(({ checkedBy }) => checkedBy !== undefined && names.includes(checkedBy));
  const checked = [
    ...ofClient,
    ...(ofConfig.some(({ length }) => length === 0) ? ofConfig.flat() : []),
  ];
  return warnings.filter(
    ({ code, subject }) =>
      code !== 'guarantee-unchecked' || checked.every((each) => each.subject !== subject),
  );
}
