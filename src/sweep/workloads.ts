// The workloads that share the scenarios of a gate, and their results.

import type { Fact } from '../results/facts.ts';
import { checkedGuarantee, guaranteeFacts } from '../run/judging/guarantee.ts';
import type { PointSelection } from '../run/points/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import type { PlannedRun } from '../spec/make-spec.ts';
import type { GuaranteeFacts } from '../verdict/untested/guarantees.ts';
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
  facts: readonly Fact[] = [],
): readonly SweptWorkload[] | undefined {
  const decided = runs.filter(({ verdict, faults }) => verdict !== 'unknown' && faults > 0);
  return workloads?.map(({ planned: { spec } }) => {
    const { length } = decided.filter(({ workload }) => workload === spec.workload);
    return { name: spec.workload, runs: length, ...(length > 0 && checkedGuarantee(spec, facts)) };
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

/** The guarantees of the workloads that have a decided run. */
export function sweptGuarantees(
  sweep: WithWorkloads,
  runs: readonly SweepRun[],
): readonly GuaranteeFacts[] {
  return (sweptWorkloads(sweep, runs) ?? [])
    .filter((each) => each.runs > 0)
    .map(({ name }) => plannedWorkload(sweep, name))
    .map(({ chosen, planned }) => guaranteeFacts(planned.spec, chosen.system));
}
