// The faults that may explain what a final read returned. No fault is active during that read, and
// the damage may have happened long after the anomaly's other operations.

import type { Anomaly } from '../../../checkers/checker.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RunResults } from '../../results/run.ts';
import { type FaultsThen, isActive, nodesHit } from '../faults.ts';
import { nodeOf, type Operation, spanOf } from '../operations.ts';
import { accusedNode } from './anomaly-details.ts';
import { type FaultGroup, group } from './rule-faults.ts';

const LATEST_MAX = 3;

/** `early` has the faults of the operations before the final reads. Empty if it needs no addition. */
export function finalReadFaults(
  anomaly: Anomaly,
  operations: readonly Operation[],
  early: FaultsThen,
  results: RunResults,
): readonly FaultGroup[] {
  const faults = results.faults.toSorted((a, b) => a.injectedAt - b.injectedAt);
  const span = spanOf(operations);
  const between = faults.filter((fault) => span !== null && isActive(fault, span.from, span.to));
  if (early.when !== 'then' && between.length > 0) {
    if (anomaly.kind.startsWith('lost-')) {
      return group('faults between the acknowledgement and the observation', between);
    }
    return [...earlyGroup(early), ...group('faults between these operations', between)];
  }
  const finalNs = results.phasesNs.final ?? Number.POSITIVE_INFINITY;
  const read = operations.findLast(({ invoke }) => invoke.time >= finalNs);
  const node = read && (accusedNode(anomaly) ?? nodeOf(read));
  if (node === undefined) return [];
  const listed: readonly FaultRecord[] = 'faults' in early ? early.faults : [];
  const others = faults.filter(
    (fault) => !listed.includes(fault) && nodesHit(fault.resolved).includes(node),
  );
  if (others.length === 0) return [];
  const title = `${others.length > LATEST_MAX ? 'latest ' : ''}other faults on ${node}`;
  return [...earlyGroup(early), ...group(title, others.slice(-LATEST_MAX))];
}

function earlyGroup(early: FaultsThen): readonly FaultGroup[] {
  if (early.when === 'then') return group('active faults', early.faults);
  return early.when === 'before' ? group('last fault before these operations', early.faults) : [];
}
