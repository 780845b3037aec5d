// One scenario on a time axis: its faults, the nodes' roles, the writes, and the violation. Positions
// are percentages, so the strip fits any screen while its text keeps its size.

import { groupBy } from '../../../checkers/group-by.ts';
import { formatMoment } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { WriteGap } from '../../sweep/types.ts';
import type { ScenarioActivity } from '../../sweep/write-gaps/read-activity.ts';
import type { ClusterMap } from '../../system/cluster-map.ts';
import { groupLabel } from '../cluster.ts';
import { faultText, resolvedText } from '../faults.ts';
import { changeText, roleChanges, rolesLabel, roleText } from '../html/drawings/node-strip.ts';
import { type Content, type Markup, markup } from '../html/markup.ts';
import { spanText } from '../html/overview-section.ts';
import type { NodeState } from '../html/report-data.ts';
import { roleTone } from '../html/role-tone.ts';
import type { Span } from '../operations.ts';
import { writeGapTime } from './write-gap-words.ts';

const HEIGHTS = { lane: 16, fault: 20, violation: 24, writes: 26 };
/** About four pixels each on a desktop. It bounds the size of a strip at any rate. */
const INTERVALS = 240;
/** This many labels fit on a phone. */
const TICKS_MAX = 6;
/** In percent of the width. A narrower bar has no room for a readable part of its label. */
const LABELLED_MIN = 4;

/** The leading finding of the scenario's run. */
export interface StripViolation {
  readonly kind: string;
  readonly time: number | null;
  /** The completions of its first operations, such as the write that was lost. */
  readonly operations: readonly { readonly time: number; readonly f: string }[];
}

export interface ScenarioStrip extends ScenarioActivity {
  readonly nodes: readonly string[];
  readonly states: readonly NodeState[];
  readonly map: ClusterMap | null;
  readonly writeGap: WriteGap | undefined;
  readonly violation: StripViolation | null;
}

interface Lane {
  readonly name: Content;
  /** For screen readers. */
  readonly label: string;
  readonly height: number;
  readonly content: Content;
}

/** A violation outside the scenario's time is shown only if the scenario `isViolated`. */
export function scenarioStrip(strip: ScenarioStrip, isViolated: boolean): Markup {
  const { span, violation } = strip;
  const time = violation?.time ?? null;
  const at = time !== null && isWithin(span, time) ? percent(span, time) : null;
  const lanes = [
    ...(violation && (isViolated || at !== null) ? [violationLane(violation, span, at)] : []),
    ...faultLanes(strip),
    ...nodeLanes(strip),
    ...writeLanes(strip),
  ];
  // In the first lane, the line begins below its caption.
  const mark = (place: number): Content =>
    at !== null &&
    markup`<line class="mark" x1="${at}%" x2="${at}%" y1="${place === 0 ? 12 : 0}" y2="100%"/>`;
  const row = ({ name, label, height, content }: Lane, overlay: Content): Markup => markup`
<span>${name}</span><svg class="node-strip" height="${height}" role="img" aria-label="${label}">${content}${overlay}</svg>`;
  return markup`<div class="lanes">${lanes.map((lane, place) => row(lane, mark(place)))}${row(timeLane(span), null)}</div>`;
}

function violationLane(
  { kind, time, operations }: StripViolation,
  span: Span,
  at: number | null,
): Lane {
  const isEarlier = time !== null && time < span.from;
  const where = at !== null ? '' : isEarlier ? ', before this strip' : ', after this strip';
  const label = time === null ? kind : `${kind} at ${formatMoment(time)}${where}`;
  const x = at ?? (isEarlier ? 0 : 100);
  const dots = operations.map(
    (each) =>
      isWithin(span, each.time) &&
      markup`<circle cx="${percent(span, each.time)}%" cy="18" r="3.5"><title>${each.f} at ${formatMoment(each.time)}</title></circle>`,
  );
  return {
    name: markup`<b class="fact-invalid">violation</b>`,
    label,
    height: HEIGHTS.violation,
    content: markup`<g class="violated">${dots}${caption(label, Math.min(100, x + 0.5), x - 0.5)}</g>`,
  };
}

/** The repetitions of a fault share a lane. */
function faultLanes({ faults, span }: ScenarioStrip): readonly Lane[] {
  const alike = groupBy(faults, ({ kind, resolved }) => faultText(kind, resolved));
  return [...alike].map(([text, same]) => {
    const { kind, resolved, injectedAt, healedAt } = same[0] as FaultRecord;
    const spans = same.map((each) => ({ from: each.injectedAt, to: each.healedAt }));
    const label = `${text}: ${spans.map(spanText).join(', ')}`;
    const [left, right] = [percent(span, injectedAt), percent(span, healedAt)];
    const bars = spans.map((each) => markup`<rect ${extent(span, each)} y="13" height="5"/>`);
    const content = markup`<g class="band ${kind}"><title>${label}</title>${bars}${caption(resolvedText(resolved), left, right)}</g>`;
    return { name: kind, label, height: HEIGHTS.fault, content };
  });
}

/** Begins at `left` or ends at `right`. On a narrow screen, it needs the whole lane instead. */
function caption(text: string, left: number, right: number): Markup {
  const anchor = left > 50 ? markup`x="${right}%" text-anchor="end"` : markup`x="${left}%"`;
  return markup`<text class="wide" ${anchor} y="10">${text}</text><text class="narrow" y="10">${text}</text>`;
}

function nodeLanes({ nodes, states, map, span }: ScenarioStrip): readonly Lane[] {
  const grouped = map?.groups.flatMap((group) => group.nodes) ?? [];
  return [...new Set([...grouped, ...nodes])].flatMap((node) => {
    const changes = roleChanges(states.filter((state) => state.node === node));
    if (changes.length === 0) return [];
    // The inner drawing clips the role's name to its bar.
    const content = changes.map((state, place) => {
      const bar = { from: state.time, to: changes[place + 1]?.time ?? span.to };
      const tone = roleTone(state);
      return markup`<svg ${extent(span, bar)}><title>${changeText(state)}</title><rect class="${tone}" y="1" width="100%" height="14"/>${place > 0 && markup`<path class="tick" d="M.5 1v14"/>`}${widthOf(span, bar) >= LABELLED_MIN && markup`<text x="3" y="12">${roleText(state)}</text>`}</svg>`;
    });
    const name = markup`${node}${map && markup` <i>${groupLabel(map, node)}</i>`}`;
    return { name, label: rolesLabel(changes), height: HEIGHTS.lane, content };
  });
}

function writeLanes({ operations, span, writeGap }: ScenarioStrip): readonly Lane[] {
  const writes = operations.filter(({ isWrite }) => isWrite);
  const [noun, shown] = writes.length > 0 ? ['write', writes] : ['operation', operations];
  const acknowledged = shown.filter(({ isOk, to }) => isOk && to <= span.to).map(({ to }) => to);
  const sent = shown.filter(({ isOk, from }) => !isOk && from >= span.from).map(({ from }) => from);
  return [
    {
      name: markup`<b>${noun}s ok</b>`,
      label: count(acknowledged.length, `successful ${noun}`),
      height: HEIGHTS.writes,
      content: [histogram('ok', acknowledged, span), writeGap ? gapFrame(writeGap, span) : null],
    },
    {
      name: 'not ok',
      label: count(sent.length, `failed or indeterminate ${noun}`),
      height: HEIGHTS.lane,
      content: histogram('fail', sent, span),
    },
  ];
}

/** Successes have bars by their number. The other lane only shows when there were any. */
function histogram(outcome: 'ok' | 'fail', times: readonly number[], span: Span): Markup {
  const counts = new Array<number>(INTERVALS).fill(0);
  for (const time of times)
    counts[Math.min(INTERVALS - 1, Math.floor((percent(span, time) * INTERVALS) / 100))]!++;
  const peak = Math.max(...counts);
  const [base, range] = outcome === 'ok' ? [10, 7] : [6, 0];
  const tops = counts.map((each) => base - (each && 2 + Math.round((range * each) / peak)));
  const steps = tops.map((top, place) => (top === tops[place - 1] ? '' : `H${place}V${top}`));
  return markup`<svg viewBox="0 0 ${INTERVALS} 10" preserveAspectRatio="none"><path class="${outcome}" d="M0 ${base}${steps.join('')}H${INTERVALS}V${base}z"/></svg>`;
}

function gapFrame(gap: WriteGap, span: Span): Markup {
  const frame = { from: gap.fromMs * 1e6, to: (gap.fromMs + gap.ms) * 1e6 };
  const text = writeGapTime(gap);
  return markup`<rect class="gap" ${extent(span, frame)} y="2.5" height="${HEIGHTS.writes - 3}"/>${widthOf(span, frame) >= LABELLED_MIN && markup`<text class="gap-time" x="${percent(span, (frame.from + frame.to) / 2)}%" y="18">${text}</text>`}`;
}

function timeLane(span: Span): Lane {
  const rough = (span.to - span.from) / TICKS_MAX;
  const unit = 10 ** Math.floor(Math.log10(rough));
  const step = unit * ([1, 2, 5].find((factor) => factor * unit >= rough) ?? 10);
  const first = Math.ceil(span.from / step);
  const content = Array.from({ length: Math.floor(span.to / step) - first + 1 }, (_, tick) => {
    const time = (first + tick) * step;
    const x = percent(span, time);
    const anchor = x < LABELLED_MIN ? 'start' : x > 100 - LABELLED_MIN ? 'end' : 'middle';
    return markup`<line class="tick" x1="${x}%" x2="${x}%" y2="4"/><text class="small" x="${x}%" y="14" text-anchor="${anchor}">${time / 1e9}s</text>`;
  });
  const axis = markup`<line class="tick" x2="100%"/>`;
  return { name: '', label: spanText(span), height: HEIGHTS.lane, content: [axis, content] };
}

function isWithin({ from, to }: Span, time: number): boolean {
  return time >= from && time <= to;
}

function percent({ from, to }: Span, time: number): number {
  return Math.round(1_000 * Math.min(1, Math.max(0, (time - from) / (to - from)))) / 10;
}

/** An instant stays visible. */
function widthOf(span: Span, { from, to }: Span): number {
  return Math.max(0.3, Math.round(10 * (percent(span, to) - percent(span, from))) / 10);
}

function extent(span: Span, part: Span): Markup {
  return markup`x="${percent(span, part.from)}%" width="${widthOf(span, part)}%"`;
}
