// Names the workloads that shared the scenarios of a gate.

import type { SweepResults, SweptWorkload } from '../../sweep/types.ts';
import { guaranteeTexts } from '../overview/check-notes.ts';

/** "register (linearizable), set". Null if the sweep has no list of workloads. */
export function workloadsText({ workloads }: SweepResults): string | null {
  return workloads?.map(workloadText).join(', ') ?? null;
}

function workloadText({ name, runs, guarantee }: SweptWorkload): string {
  const detail = runs === 0 ? 'not tested' : guarantee?.text;
  return detail === undefined ? name : `${name} (${detail})`;
}

/** With several workloads, each has its own guarantee, which `workloadsText` names. */
export function sharedGuaranteeTexts(results: SweepResults): readonly string[] {
  return results.workloads === undefined ? guaranteeTexts(results) : [];
}
