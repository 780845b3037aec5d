// What one run has shown, as a set of names with numbers: small enough to be kept of every run that
// is not stored itself, and the same for whatever is counted.

import type { FaultRecord } from '../faults/fault-record.ts';
import type { RunResults } from '../results/run.ts';
import { violationsOf } from '../run/findings/signature.ts';
import type { Phase, Size } from '../runtime/faults.ts';

/** Where a fault may strike. */
export interface Situation {
  readonly kind: string;
  readonly size: Size;
  readonly phase: Phase;
  readonly workload: string;
  readonly role: string;
}

/** What is counted; what follows names one of them. */
export type Counted =
  /** Faults of a kind that were planned. */
  | 'planned'
  /** Faults of a kind that struck. */
  | 'struck'
  /** Those that left evidence. */
  | 'shown'
  /** Faults of a kind that met operations, by how many nodes they struck: `kill minority`. */
  | 'size'
  /** Faults in a situation that met operations: a fault has one for each role that it struck. */
  | 'met'
  /** Faults in a situation that met none. */
  | 'idle'
  /** A moment of the system, whether it came. */
  | 'moment'
  /** Faults that struck at a moment. */
  | 'ambush'
  /** An invariant of the system, whether it had anything to look at. */
  | 'invariant'
  /** An assertion in a program: see `Reached.assertions`. */
  | 'assertion'
  /** A role that the system has, and a workload that it can serve. */
  | 'role'
  | 'workload'
  /** A way to fail: a signature. */
  | 'failure';

/** How often each was seen in a run, by `nameOf`; 0 for what there might have been. */
export type Sightings = Readonly<Record<string, number>>;

export function nameOf(counted: Counted, what: string): string {
  return `${counted} ${what}`;
}

/** `kill one healthy register leader`: a role may be of several words. */
export function situationText({ kind, size, phase, workload, role }: Situation): string {
  return `${kind} ${size} ${phase} ${workload} ${role}`;
}

/** What `situationText` gave. */
export function situationOf(text: string): Situation {
  const [kind = '', size, phase, workload = '', ...role] = text.split(' ');
  return { kind, size: size as Size, phase: phase as Phase, workload, role: role.join(' ') };
}

/** Nothing for a run of an older version, which did not write down what it reached. */
export function sightingsOf(
  results: Pick<RunResults, 'reached' | 'faults' | 'checkers'>,
): Sightings {
  const { reached, faults } = results;
  if (reached === undefined) return {};
  const seen: Record<string, number> = {};
  const see = (counted: Counted, what: string, times = 1): void => {
    const name = nameOf(counted, what);
    seen[name] = (seen[name] ?? 0) + times;
  };
  for (const [kind, times] of Object.entries(reached.planned)) see('planned', kind, times);
  const whether = (counted: Counted, came: Readonly<Record<string, boolean>>): void => {
    for (const [name, did] of Object.entries(came)) see(counted, name, Number(did));
  };
  whether('moment', reached.moments);
  whether('invariant', reached.invariants);
  whether('assertion', reached.assertions ?? {});
  whether('workload', reached.workloads);
  for (const role of reached.roles) see('role', role, 0);
  const [workload = ''] = Object.entries(reached.workloads).flatMap(([name, was]) =>
    was ? [name] : [],
  );
  for (const fault of faults) {
    const { kind, evidence, operationsMet = 0, hit } = fault;
    see('struck', kind);
    if (evidence.effective) see('shown', kind);
    if (hit?.moment !== undefined) see('ambush', hit.moment);
    if (hit !== undefined && operationsMet > 0) see('size', `${kind} ${hit.size}`);
    for (const situation of situationsOf(fault, workload)) {
      see(operationsMet > 0 ? 'met' : 'idle', situationText(situation));
    }
  }
  for (const { signature } of violationsOf(results)) see('failure', signature);
  return seen;
}

/** One for each role that it struck. */
function situationsOf({ kind, hit }: FaultRecord, workload: string): readonly Situation[] {
  if (hit === undefined) return [];
  const { size, phase, roles } = hit;
  return roles.map((role) => ({ kind, size, phase, workload, role }));
}
