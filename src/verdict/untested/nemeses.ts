// Nemeses that were unavailable or injected no fault, and planned faults that were left out.

import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RunWarning } from '../../results/run.ts';
import type { Capability } from '../../runtime/types.ts';

/** `omitted` had no turn in the plan, and `inapplicable` need HTTP traffic that did not occur. */
export function unusedNemeses(
  omitted: readonly string[],
  inapplicable: readonly string[],
): readonly RunWarning[] {
  const warning = (subject: string, text: string): RunWarning => ({
    code: 'nemesis-untested',
    text,
    subject,
  });
  return [
    ...omitted.map((name) => warning(name, `not injected: ${name}; raise --time-limit`)),
    ...inapplicable.map((name) =>
      warning(
        name,
        `left out ${name} faults: no plain HTTP between services was seen before the first fault`,
      ),
    ),
  ];
}

/** `omitted` names the planned faults that did not fit into `limit`, the longest default run. */
export function faultsWithoutTime(
  omitted: readonly string[],
  limit: string,
): readonly RunWarning[] {
  if (omitted.length === 0) return [];
  const text = `a default run lasts at most ${limit}, which left no time for: ${omitted.join(', ')}; set a longer --time-limit`;
  return [{ code: 'faults-omitted', text }];
}

/** Without a violation, the outage is a reason for `unknown` that no known entry can accept. */
export function faultsAfterOutage(
  outage: Pick<FaultRecord, 'id'> | undefined,
  hasViolation: boolean,
): readonly RunWarning[] {
  if (outage === undefined || !hasViolation) return [];
  const text = `the system did not recover from ${outage.id}, so no later fault could be tested`;
  return [{ code: 'faults-omitted', text }];
}

export function unavailableDefault(name: string, reason: string): RunWarning {
  return unavailable(name, `leaving out the default nemesis ${name}: ${reason}`);
}

/** One gap for each kind of these faults, which proved impossible only when they were tried. */
export function impossibleFaults(faults: readonly FaultRecord[]): readonly RunWarning[] {
  const reasons = new Map(faults.map(({ kind, evidence }) => [kind, evidence.summary]));
  return [...reasons].map(([kind, reason]) =>
    unavailable(kind, `the nemesis ${kind} is unavailable: ${reason}`),
  );
}

/** A fake would lose its records in a crash, and any other store has no disk that can lose power. */
export function storeWithoutVolume(service: string, isFake: boolean): RunWarning {
  const text = `${service} has no volume, so it ${isFake ? 'did not crash' : 'lost no power'} during a commit`;
  return unavailable(isFake ? 'kill' : 'power', text);
}

export function nemesisWithoutScenario(name: string, reason: string): RunWarning {
  return unavailable(name, `no scenario uses the nemesis ${name}: ${reason}`);
}

/** One gap for all faults that a runtime lacks for the same reason. */
export function faultsLeftOut(
  names: readonly string[],
  { reason, remedy, cause }: Extract<Capability, { readonly available: false }>,
): RunWarning {
  const text = `left out ${names.map((name) => `${name} faults`).join(', ')}: ${reason}; ${remedy}`;
  if (cause === undefined) return unavailable(names.join(', '), text);
  return {
    code: cause === 'no-signals' ? 'signals-unavailable' : 'machine-faults-unavailable',
    text,
  };
}

export function commitsWithoutPowerLoss(reason: string): RunWarning {
  return unavailable('power', `no store lost power during a commit: ${reason}`);
}

function unavailable(subject: string, text: string): RunWarning {
  return { code: 'nemesis-unavailable', text, subject };
}
