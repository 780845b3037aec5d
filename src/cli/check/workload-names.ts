// The values of `ordeal check --workload`.

import { historyJudges } from '../../../workloads/histories.ts';
import { workloads } from '../../../workloads/index.ts';

export function judgedNames(): readonly string[] {
  return [...new Set([...workloads, ...historyJudges].map(({ name }) => name))];
}
