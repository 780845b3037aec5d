// What the page's script is told, besides the packed tables: small things, as JSON. The script
// imports the type.

import type { OverTime } from '../../../checkers/checker.ts';
import { intervalOf } from '../../base/proportion.ts';
import { threadCount } from '../../run/clients/thread-count.ts';
import type { CurvePoint } from '../../run/findings/origin.ts';
import { leadingFindings } from '../failure/account.ts';
import { faultText, nodesHit } from '../faults.ts';
import { detailedFaults } from './faults-section.ts';
import type { ClockSample, LogLine, NodeState, ReportData } from './report-data.ts';
import { type RoleTone, roleTone } from './role-tone.ts';

/** One fault as a band: on which nodes, from when to when. */
export interface FaultBand {
  readonly id: string;
  readonly kind: string;
  readonly text: string;
  /** Microseconds since the start of the run, as everything in the page's script. */
  readonly from: number;
  readonly to: number;
  readonly nodes: readonly string[];
}

export interface PhaseMark {
  readonly name: string;
  readonly at: number;
}

/** How many of a hundred futures of a moment fail, with the 95 % interval. */
export interface FuturesPoint {
  readonly at: number;
  readonly percent: number;
  readonly low: number;
  readonly high: number;
}

export interface PageModel {
  /** Present for a history file. Its times are event indexes, and its threads are unknown. */
  readonly file?: { readonly processNames: Readonly<Record<number, string>> };
  readonly nodes: readonly string[];
  /** Clients at one time; process numbers that are equal modulo this share a thread. */
  /** Includes the standby clients. */
  readonly concurrency: number;
  /** The span of the timeline and the plots: the whole run, unless `isPartial`. */
  readonly start: number;
  readonly end: number;
  readonly isPartial: boolean;
  readonly phases: readonly PhaseMark[];
  readonly faults: readonly FaultBand[];
  readonly statuses: readonly (NodeState & { readonly tone: RoleTone })[];
  readonly clocks: readonly ClockSample[];
  /** What checkers and nodes measured. */
  readonly overTime: readonly OverTime[];
  /** All metrics of nodes, to choose from. */
  readonly metrics: readonly OverTime[];
  /** When the first anomaly was complete; null without one. */
  readonly brokeAt: number | null;
  readonly logs: readonly LogLine[];
  /** Indices of the events that the first anomaly names. */
  readonly accused: readonly number[];
  /** The key of the first anomaly. */
  readonly key: string | null;
  readonly hasMessages: boolean;
  /** Empty where nobody has simulated any. */
  readonly futures: readonly FuturesPoint[];
}

/** Times become microseconds, which is as fine as a screen can show. */
export function pageModel(data: ReportData): PageModel {
  const { results, test, nodes, endNs, overview } = data;
  const first = results === null ? undefined : leadingFindings(results)[0];
  const us = (ns: number): number => Math.floor(ns / 1000);
  const plotted = (each: OverTime): OverTime => ({ ...each, times: each.times.map(us) });
  return {
    nodes,
    concurrency: threadCount(test.spec),
    start: us(overview?.detail.from ?? 0),
    end: us(overview?.detail.to ?? endNs),
    isPartial: overview !== undefined,
    phases: Object.entries(results?.phasesNs ?? {}).map(([name, at]) => ({ name, at: us(at) })),
    faults: detailedFaults(data).map((fault) => ({
      id: fault.id,
      kind: fault.kind,
      text: faultText(fault.kind, fault.resolved),
      from: us(fault.injectedAt),
      to: us(fault.healedAt),
      nodes: nodesHit(fault.resolved),
    })),
    statuses: data.statuses.map((each) => ({ ...each, tone: roleTone(each), time: us(each.time) })),
    clocks: data.clocks.map((each) => ({ ...each, time: us(each.time) })),
    overTime: data.overTime.map(plotted),
    metrics: data.metrics.map(plotted),
    brokeAt: data.brokeAtNs === null ? null : us(data.brokeAtNs),
    logs: data.logs.map((each) => ({ ...each, time: us(each.time) })),
    accused: first?.anomaly.ops ?? [],
    key: first?.anomaly.key ?? null,
    hasMessages: data.messages !== null,
    futures: (data.origin?.curve ?? []).map(futuresPoint),
  };
}

/** Not rounded to microseconds: right before and right after a fault are two moments. */
function futuresPoint({ time, hits, of }: CurvePoint): FuturesPoint {
  const [low, high] = intervalOf({ hits, of });
  return { at: time / 1000, percent: (100 * hits) / of, low: 100 * low, high: 100 * high };
}
