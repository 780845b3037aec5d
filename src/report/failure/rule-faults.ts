// The faults that may have caused the violation of a business rule. An effect can be lost or
// repeated long after its request, so the faults up to the observation count too.

import type { Anomaly } from '../../../checkers/checker.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { isActive } from '../faults.ts';
import type { Operation } from '../operations.ts';
import { ruleDetails } from './anomaly-details.ts';

export interface FaultGroup {
  readonly title: string;
  readonly faults: readonly FaultRecord[];
}

/** Omits empty groups. Other anomalies have none. */
export function faultGroupsOf(
  anomaly: Anomaly,
  operations: readonly Operation[],
  faults: readonly FaultRecord[],
): readonly FaultGroup[] {
  const details = ruleDetails(anomaly);
  if (details === null) return [];
  const inOrder = faults.toSorted((a, b) => a.injectedAt - b.injectedAt);
  const ids = new Set(details.faultsUntilObservation);
  const traced = inOrder.filter(({ id }) => ids.has(id));
  const requests = operations.filter(({ invoke }) =>
    details.requests.some(({ operation }) => operation === invoke.index),
  );
  const [first] = requests;
  if (first === undefined) return group('faults up to the observation', traced);
  const during = inOrder.filter((fault) =>
    requests.some(({ invoke, completion }) =>
      isActive(fault, invoke.time, (completion ?? invoke).time),
    ),
  );
  const before = inOrder
    .filter(({ id, healedAt }) => healedAt < first.invoke.time && !ids.has(id))
    .slice(-1);
  const areAcknowledged = requests.every(({ completion }) => completion?.type === 'ok');
  const noun = requests.length === 1 ? 'request' : 'requests';
  return [
    ...(during.length > 0
      ? group(`faults during the ${noun}`, during)
      : group(`last fault before the ${noun}`, before)),
    ...group(
      `faults between the ${areAcknowledged ? 'acknowledgement' : noun} and the observation`,
      traced.filter((fault) => !during.includes(fault)),
    ),
  ];
}

/** Empty without faults. */
export function group(title: string, faults: readonly FaultRecord[]): readonly FaultGroup[] {
  return faults.length === 0 ? [] : [{ title, faults }];
}
