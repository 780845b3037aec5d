// Lists the faults of an exploring run that may have caused its violations.

import type { Explored, Suspicion } from '../results/explored.ts';
import type { RunResults } from '../results/run.ts';
import { INCONCLUSIVE } from '../verdict/assess/types.ts';

/** The violations that the run saw right after their faults: those of rules, and crashes. */
export function directSuspicions(
  { crashes = [], faults }: RunResults,
  { suspicions, tried }: Explored,
): readonly Suspicion[] {
  const ofCrashes = crashes
    .filter(({ restart }) => restart === 'forced')
    .map(({ time }) => ({
      signature: 'recovery/crashed',
      faults: faults
        .flatMap(({ id, injectedAt }) => (injectedAt <= time ? (tried[id] ?? []) : []))
        .slice(-2)
        .reverse(),
    }));
  return [...suspicions, ...ofCrashes];
}

/**
 * Guesses from the events of each anomaly: the faults just before its last event and after its
 * first. `positions` has the length of the history at each injection, by fault id.
 */
export function guessedSuspicions(
  { checkers, verdict }: RunResults,
  { tried }: Explored,
  positions: ReadonlyMap<string, number>,
): readonly Suspicion[] {
  const all = Object.entries(tried).map(([id, key]) => ({ key, index: positions.get(id) ?? 0 }));
  const suspicion = (signature: string, ops: readonly number[]): Suspicion => {
    const before = all.filter(({ index }) => index <= (ops.at(-1) ?? Number.POSITIVE_INFINITY));
    const after = all.find(({ index }) => index > (ops[0] ?? Number.POSITIVE_INFINITY));
    const keys = [before.at(-1), after, before.at(-2)].flatMap((each) => each?.key ?? []);
    return { signature, faults: [...new Set(keys)] };
  };
  if (verdict === 'unknown') return [suspicion(INCONCLUSIVE, [])];
  return Object.entries(checkers).flatMap(([name, result]) => {
    const [first] = result.verdict === 'invalid' ? result.anomalies : [];
    return first === undefined ? [] : suspicion(`${name}/${first.kind}`, first.ops);
  });
}
