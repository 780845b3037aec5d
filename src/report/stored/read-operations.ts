// Reads the operations of a report: all of a short run, or a summary and one part of a long run.

import { formatMoment } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { readJsonLines } from '../../history/json-lines.ts';
import type { History, Op } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { findingsOf } from '../failure/account.ts';
import { eventsOf } from '../failure/anomaly-details.ts';
import { diagnosedFindings } from '../failure/diagnoses.ts';
import { violationTime } from '../failure/violation-time.ts';
import { EXPLAINED_MAX } from '../html/anomalies.ts';
import type { Overview } from '../html/overview.ts';
import { detailAround, type Extent } from './long-run.ts';
import { OperationBuilder } from './operation-builder.ts';
import { scanHistory } from './scan-history.ts';
import { lastEvent, opIn, readOperationsAt } from './stored-events.ts';

export interface Operations {
  readonly builder: OperationBuilder;
  /** The events of the anomalies that the page explains. */
  readonly history: History;
  readonly endNs: number;
  /** Lines that are not events. */
  readonly bad: number;
  /** Absent if the builder holds all operations. */
  readonly overview?: Omit<Overview, 'command'>;
  /** The time around which the detail was chosen. */
  readonly focusNs?: number;
}

export function readAllOperations(path: string, results: RunResults | null): Operations {
  const wanted = new Set(explainedEvents(results));
  const builder = new OperationBuilder();
  const kept = new Map<number, Op>();
  const open = new Map<Op['process'], Op>();
  let endNs = 0;
  const bad = readJsonLines(path, (line) => {
    const op = opIn(line);
    if (op === null) return false;
    builder.push(op);
    endNs = Math.max(endNs, op.time);
    if (op.process === 'nemesis') return true;
    const invoke = op.type === 'invoke' ? op : open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    else open.delete(op.process);
    if (!wanted.has(op.index) && !(invoke && wanted.has(invoke.index))) return true;
    if (invoke !== undefined) kept.set(invoke.index, invoke);
    kept.set(op.index, op);
    return true;
  });
  const history = [...kept.values()].sort((a, b) => a.index - b.index);
  return { builder, history, endNs, bad };
}

/** Keeps the operations around `atNs`, else around the violation, else the last ones. */
export function readSomeOperations(
  path: string,
  results: RunResults | null,
  atNs: number | undefined,
  limits: Extent,
): Operations {
  const history = readOperationsAt(path, explainedEvents(results));
  const violationNs = violationTime(history, results);
  const lastNs = lastEvent(path)?.time ?? 0;
  // A cluster that does not recover keeps logging after the last event.
  const endNs = Math.max(lastNs, violationNs ?? 0, ...Object.values(results?.phasesNs ?? {}));
  // Times are shown rounded to milliseconds.
  if (atNs !== undefined && atNs > endNs + 1e6) {
    throw new UsageError({
      message: `--at: expected a time up to ${formatMoment(endNs)}, the end of the run, got ${formatMoment(atNs)}`,
    });
  }
  const focusNs = Math.min(endNs, atNs ?? violationNs ?? endNs);
  const focus = atNs !== undefined ? 'requested' : violationNs !== null ? 'violation' : 'end';
  const detail = detailAround(path, focusNs, endNs, limits);
  const { builder, bad, ...counts } = scanHistory(path, detail, endNs);
  const detailedOperations = builder.rows().size;
  const overview = { ...counts, detail, focus, violationNs, detailedOperations } as const;
  return { builder, history, endNs, bad, overview, focusNs };
}

export function explainedEvents(results: RunResults | null): number[] {
  if (results === null) return [];
  const findings = [...diagnosedFindings(results), ...findingsOf(results).slice(0, EXPLAINED_MAX)];
  return findings.flatMap(({ anomaly }) => eventsOf(anomaly));
}
