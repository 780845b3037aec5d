// Reads the periods around a finding's witness from a stored run.

import { join } from 'node:path';
import { scenarioOf } from '../../../nemeses/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { RunFile, readStoredPlan } from '../../run/stored/stored-run.ts';
import type { Finding } from '../failure/anomaly-details.ts';
import { gapNs, isActive } from '../faults.ts';
import type { FindingStrips, Phase, Strip } from '../html/report-data.ts';
import {
  abridgedMarks,
  marksIn,
  overlaps,
  periodsAround,
  witnessMarks,
} from '../html/witness-marks.ts';
import type { Span } from '../operations.ts';
import { shownMap } from '../overview/cluster.ts';
import { readStatuses } from './node-lines.ts';
import { eventAt, lastEvent } from './stored-events.ts';

/** Enough for the steps of a scenario. More lanes would push the nodes off the screen. */
const FAULTS_MAX = 10;
/** A strip covers at most the workload, but does not end so close to a mark that it cuts its dot. */
const EDGE_NS = 1e8;

export interface DrawnRun {
  readonly directory: string;
  readonly results: RunResults;
  readonly nodes: readonly string[];
}

/** `history` holds at least the operations of the finding. */
export function readFindingStrips(
  run: DrawnRun,
  finding: Finding,
  history: History,
): FindingStrips {
  const { directory, results, nodes } = run;
  const all = witnessMarks(finding, history, results);
  const marks = abridgedMarks(all);
  const scenarios = readScenarios(run);
  const { main = 0, final, stop } = results.phasesNs;
  const lastNs = lastEvent(join(directory, RunFile.history))?.time ?? 0;
  const end = Math.max(lastNs, stop ?? 0, ...marks.map(({ to }) => to + EDGE_NS));
  const isFinal = final !== undefined && marks.some(({ to }) => to >= final);
  const finalReads = isFinal ? [{ name: 'final reads', from: final, to: end }] : [];
  const moments = [
    ...(marks.length > 0 ? marks : [{ from: main, to: end }]),
    // The only scenario of a run is the one that the finding's title may name.
    ...(scenarios.length === 1 ? scenarios : []),
  ];
  const contexts = scenarios.length > 0 ? scenarios : results.faults.map(spanOfFault);
  const start = Math.max(0, Math.min(main, ...marks.map(({ from }) => from - EDGE_NS)));
  const periods = periodsAround(moments, contexts, { from: start, to: end });
  const active = ({ from, to }: Span): readonly FaultRecord[] =>
    results.faults.filter((fault) => isActive(fault, from, to));
  const strips = periods.map(
    (span): Strip => ({
      span,
      phases: [...scenarios, ...finalReads].filter((phase) => overlaps(phase, span)),
      faults: nearest(active(span), moments),
      nodes,
      states: readStatuses(directory, span).samples,
      map: shownMap(results),
      marks: marksIn(span, marks),
    }),
  );
  // This includes the faults between two strips.
  const faults = active({ from: periods[0]?.from ?? end, to: periods.at(-1)?.to ?? 0 }).length;
  return {
    // Without faults and roles, a strip would only repeat the times of the operations.
    strips: faults > 0 || strips.some(({ states }) => states.length > 0) ? strips : [],
    omitted: {
      marks: all.length - strips.flatMap((strip) => strip.marks).length,
      faults: faults - new Set(strips.flatMap((strip) => strip.faults)).size,
    },
  };
}

function readScenarios({ directory, results: { scenarios = [] } }: DrawnRun): readonly Phase[] {
  const plan = scenarios.length === 0 ? [] : (readStoredPlan(directory) ?? []);
  const path = join(directory, RunFile.history);
  return scenarios.flatMap(({ id, from: first, until }) => {
    const fault = plan.find((each) => each.id === id);
    const name = `scenario ${(fault && scenarioOf(fault)?.name) ?? id}`;
    const [from, to] = [first, until - 1].map((index) => eventAt(path, index)?.op.time);
    return from === undefined || to === undefined || to <= from ? [] : { name, from, to };
  });
}

function spanOfFault({ injectedAt, healedAt }: FaultRecord): Span {
  return { from: injectedAt, to: healedAt };
}

/** In the order of injection. */
function nearest(faults: readonly FaultRecord[], moments: readonly Span[]): readonly FaultRecord[] {
  const distance = (fault: FaultRecord): number =>
    Math.min(...moments.map(({ from, to }) => gapNs(fault, from, to)));
  return faults
    .toSorted((a, b) => distance(a) - distance(b))
    .slice(0, FAULTS_MAX)
    .sort((a, b) => a.injectedAt - b.injectedAt);
}
