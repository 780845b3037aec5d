// A run makes no progress where nothing of a kind succeeds. Who leaves operations out can bring
// that about in any system: an append to a file that nobody creates any more is rightly refused. So
// what is asked in vain must still end as it mostly did.

import type { RunSpec } from '../../run/types.ts';
import type { Attempts } from './attempts.ts';
import type { Observed } from './operation-passes.ts';

/** To come before all passes that cut. */
export async function keepErrors(
  attempts: Attempts,
  observe: (spec: RunSpec) => Promise<Observed | null>,
): Promise<void> {
  if (!attempts.isOfLiveness) return;
  const counts = errorsIn(await observe(attempts.best));
  const [commonest] = [...counts].sort(([, one], [, other]) => other - one)[0] ?? [];
  if (commonest === undefined) return;
  attempts.confirms = async (candidate) => errorsIn(await observe(candidate)).has(commonest);
}

/** How often the operations that were asked in vain ended with each code. */
function errorsIn(observed: Observed | null): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const result = observed?.results.checkers['liveness'];
  if (result?.verdict !== 'invalid') return counts;
  for (const index of result.anomalies[0]?.ops ?? []) {
    const code = observed?.history[index]?.error?.code;
    if (code !== undefined) counts.set(code, (counts.get(code) ?? 0) + 1);
  }
  return counts;
}
