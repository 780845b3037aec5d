// Chooses the log lines that mention the requests of an anomaly.

import type { Anomaly } from '../../../checkers/checker.ts';
import { ruleDetails } from './anomaly-details.ts';

export interface RequestLogLine {
  /** The id of the request that it mentions. */
  readonly id: string;
  readonly time: number;
  readonly node: string;
  readonly event: string;
  readonly text: string;
}

export function requestIdsOf(anomaly: Anomaly): readonly string[] {
  return ruleDetails(anomaly)?.requests.map(({ id }) => id) ?? [];
}

/** The lines of each request stay together. */
export function logsOfRequests(
  anomaly: Anomaly,
  lines: readonly RequestLogLine[],
): readonly RequestLogLine[] {
  return requestIdsOf(anomaly).flatMap((id) => lines.filter((line) => line.id === id));
}
