// A long run on one time axis: throughput by outcome, latency, and a lane for each kind of fault.
// The size of the drawing does not depend on the length of the run.

import { formatDuration } from '../../../base/duration.ts';
import { clip, formatNumber } from '../../../base/text.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import { type Markup, markup } from '../markup.ts';
import type { Overview, OverviewInterval } from '../overview.ts';

const WIDTH = 1120;
const LEFT = 96;
const PLOT_WIDTH = 1000;
const PLOT_HEIGHT = 100;
const RATE_TOP = 58;
const LATENCY_TOP = 192;
const FAULTS_TOP = 324;
const LANE = 16;
const TICKS_MAX = 9;
const TICK_SECONDS = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 14_400];

export interface OverviewParts {
  readonly overview: Overview;
  readonly endNs: number;
  readonly faultsByKind: ReadonlyMap<string, readonly FaultRecord[]>;
  /** The times of the first anomaly's operations. */
  readonly anomalyTimes: readonly number[];
}

export function overviewDrawing(parts: OverviewParts): Markup {
  const { overview, faultsByKind, anomalyTimes } = parts;
  const { intervals, detail } = overview;
  const endNs = Math.max(1, parts.endNs);
  const intervalNs = endNs / intervals.length;
  const x = (time: number): number => Math.round(LEFT + (PLOT_WIDTH * time) / endNs);
  const hasFaults = faultsByKind.size > 0;
  const bottom = hasFaults ? FAULTS_TOP + faultsByKind.size * LANE : LATENCY_TOP + PLOT_HEIGHT;
  const lanes = [...faultsByKind].map(([kind, faults], lane) =>
    faultLane(kind, activeShares(faults, intervalNs, intervals.length), FAULTS_TOP + lane * LANE),
  );
  const marks = [...new Set(anomalyTimes.map(x))].map((at) => `M${at} 32l-5 -10h10z`).join('');
  return markup`
<div class="scroll" tabindex="0" role="group" aria-label="Drawing of the whole run"><svg class="overview" viewBox="0 0 ${WIDTH} ${bottom + 36}" width="${WIDTH}" height="${bottom + 36}" role="img" aria-label="Throughput, latency and faults over the whole run">
${ratePlot(intervals, intervalNs)}${latencyPlot(intervals)}${lanes}${timeAxis(endNs, x, bottom)}
<rect class="detail" x="${x(detail.from) - 1}" y="18" width="${x(detail.to) - x(detail.from) + 2}" height="${bottom - 18}"/><text x="${x((detail.from + detail.to) / 2)}" y="12" text-anchor="middle">detail</text>
${marks !== '' && markup`<path class="mark" d="${marks}"/>`}
<text class="title" x="${LEFT}" y="${RATE_TOP - 9}">Completions per second: <tspan class="ok">■ ok</tspan> <tspan class="fail">■ failed</tspan> <tspan class="info">■ indeterminate</tspan></text>
<text class="title" x="${LEFT}" y="${LATENCY_TOP - 9}">Latency of successful operations: <tspan class="ok">― p50</tspan> <tspan class="info">- - p99</tspan> <tspan class="fail">··· maximum</tspan></text>
${hasFaults && markup`<text class="title" x="${LEFT}" y="${FAULTS_TOP - 7}">Share of the time with an active fault</text>`}
</svg></div>`;
}

/** For each interval, the share of it in which at least one of the faults was active. */
export function activeShares(
  faults: readonly Pick<FaultRecord, 'injectedAt' | 'healedAt'>[],
  intervalNs: number,
  intervals: number,
): number[] {
  const shares = new Array<number>(intervals).fill(0);
  let covered = 0;
  for (const { injectedAt, healedAt } of faults.toSorted((a, b) => a.injectedAt - b.injectedAt)) {
    const from = Math.max(covered, injectedAt / intervalNs);
    // A one-shot fault has no duration, but must be visible.
    const to = Math.min(intervals, Math.max(healedAt, injectedAt + 1) / intervalNs);
    if (to <= from) continue;
    for (let place = Math.floor(from); place < to; place++) {
      shares[place]! += Math.min(to, place + 1) - Math.max(from, place);
    }
    covered = to;
  }
  return shares;
}

function ratePlot(intervals: readonly OverviewInterval[], intervalNs: number): Markup {
  const totals = intervals.map(({ ok, fail, info }) => ok + fail + info);
  const highest = Math.max(1, ...totals);
  const base = RATE_TOP + PLOT_HEIGHT;
  const area = (name: string, counts: readonly number[]): Markup => {
    const steps = counts.map(
      (each) => `V${round(base - (PLOT_HEIGHT * each) / highest)}h${PLOT_WIDTH / counts.length}`,
    );
    return markup`<path class="${name}" d="M${LEFT} ${base}${steps.join('')}V${base}z"/>`;
  };
  const levels = [0, 0.5, 1].map((share) => {
    const rate = Number(((share * highest * 1e9) / intervalNs).toPrecision(3));
    return level(base - share * PLOT_HEIGHT, `${rate < 1000 ? rate : formatNumber(rate)}/s`);
  });
  const definite = intervals.map(({ ok, fail }) => ok + fail);
  const succeeded = intervals.map(({ ok }) => ok);
  return markup`${levels}${area('info', totals)}${area('fail', definite)}${area('ok', succeeded)}`;
}

/** On a logarithmic axis. The lines have a gap where no operation succeeded. */
function latencyPlot(intervals: readonly OverviewInterval[]): Markup {
  const exponent = (ms: number): number => Math.log10(Math.max(0.001, ms));
  const known = intervals.flatMap(({ latencyMs }) => latencyMs ?? []);
  const low = Math.floor(Math.min(0, ...known.map(({ p50 }) => exponent(p50))));
  const high = Math.ceil(Math.max(low + 1, ...known.map(({ max }) => exponent(max))));
  const y = (power: number): number =>
    round(LATENCY_TOP + (PLOT_HEIGHT * (high - power)) / (high - low));
  const levels = Array.from({ length: high - low + 1 }, (_, step) => {
    const power = low + step;
    return level(y(power), power < 3 ? `${Number(`1e${power}`)}ms` : `${10 ** (power - 3)}s`);
  });
  const width = PLOT_WIDTH / intervals.length;
  const lines = (['max', 'p99', 'p50'] as const).map((name) => {
    const steps = intervals.map(({ latencyMs }, place) => {
      if (latencyMs === null) return '';
      const start = intervals[place - 1]?.latencyMs ? 'V' : `M${LEFT + place * width} `;
      return `${start}${y(exponent(latencyMs[name]))}h${width}`;
    });
    return markup`<path class="latency ${name}" d="${steps.join('')}"/>`;
  });
  return markup`${levels}${lines}`;
}

function faultLane(kind: string, shares: readonly number[], top: number): Markup {
  const width = PLOT_WIDTH / shares.length;
  const bars = shares.map((share, place) => {
    const height = round(Math.max(1.5, share * (LANE - 2)));
    return (
      share > 0 &&
      markup`<rect x="${LEFT + place * width}" y="${round(top + LANE - height)}" width="${width}" height="${height}"/>`
    );
  });
  return markup`
<g class="band ${kind}">${bars}<text class="small" x="${LEFT - 6}" y="${top + LANE - 3}" text-anchor="end">${clip(kind, 16)}</text></g>`;
}

/** The rest of the page gives times in seconds, so each tick has both forms. */
function timeAxis(endNs: number, x: (time: number) => number, y: number): Markup[] {
  const rough = endNs / 1e9 / TICKS_MAX;
  const step = TICK_SECONDS.find((seconds) => seconds >= rough) ?? Math.ceil(rough);
  return Array.from({ length: Math.floor(endNs / 1e9 / step) + 1 }, (_, tick) => {
    const seconds = tick * step;
    const at = x(seconds * 1e9);
    const texts = tick > 0 && step >= 60 ? [formatDuration(seconds * 1000)] : [];
    const labels = [...texts, `${seconds}s`].map(
      (text, row) =>
        markup`<text class="small" x="${at}" y="${y + 17 + 12 * row}" text-anchor="middle">${text}</text>`,
    );
    return markup`<line class="rule" x1="${at}" x2="${at}" y1="${y}" y2="${y + 6}"/>${labels}`;
  });
}

function level(y: number, label: string): Markup {
  return markup`<line class="rule" x1="${LEFT}" x2="${LEFT + PLOT_WIDTH}" y1="${y}" y2="${y}"/><text class="small" x="${LEFT - 6}" y="${y + 3}" text-anchor="end">${label}</text>`;
}

function round(pixels: number): number {
  return Math.round(10 * pixels) / 10;
}
