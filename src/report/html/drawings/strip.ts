// A period of a run on a time axis: its scenarios and faults, each node's role, and the marks of a
// witness. Positions are percentages, so the strip fits any screen while its text keeps its size.

import { groupBy } from '../../../../checkers/group-by.ts';
import { clip } from '../../../base/text.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import { faultText, resolvedText } from '../../faults.ts';
import type { Span } from '../../operations.ts';
import { groupLabel } from '../../overview/cluster.ts';
import { type Content, type Markup, markup } from '../markup.ts';
import { spanText } from '../overview-section.ts';
import type { Phase, Strip } from '../report-data.ts';
import { roleTone } from '../role-tone.ts';
import type { WitnessMark } from '../witness-marks.ts';
import { changeText, roleChanges, rolesLabel, roleText } from './node-strip.ts';

export const LANE_HEIGHT = 16;
const FAULT_HEIGHT = 20;
const MARK_HEIGHT = 14;
/** This many labels fit on a phone. */
const TICKS_MAX = 6;
/** In percent of the width. A narrower bar has no room for a readable part of its label. */
export const LABELLED_MIN = 4;
/** Fits into half of a lane, on the narrowest screen that shows a mark's whole label. */
const MARK_LENGTH_MAX = 42;

export interface Lane {
  readonly name: Content;
  /** For screen readers. */
  readonly label: string;
  readonly height: number;
  readonly content: Content;
}

/** `others` are drawn below the nodes. */
export function stripDrawing(strip: Strip, others: readonly Lane[] = []): Markup {
  const { span, marks } = strip;
  const lanes = [
    ...phaseLanes(strip),
    ...faultLanes(strip),
    ...nodeLanes(strip),
    ...unplacedLanes(strip),
    ...others,
  ];
  const guides = [...new Set(marks.map(({ to }) => percent(span, to)))].map(
    (x) => markup`<line class="guide" x1="${x}%" x2="${x}%" y2="100%"/>`,
  );
  const row = ({ name, label, height, content }: Lane, below: Content): Markup => markup`
<span>${name}</span><svg class="node-strip" height="${height}" role="img" aria-label="${label}">${below}${content}</svg>`;
  return markup`<div class="lanes">${lanes.map((lane) => row(lane, guides))}${row(timeLane(span), null)}</div>`;
}

function phaseLanes({ phases = [], span }: Strip): readonly Lane[] {
  if (phases.length === 0) return [];
  const textOf = (phase: Phase): string => `${phase.name}: ${spanText(phase)}`;
  const content = phases.map((phase) => bar(span, phase, 'phase', phase.name, textOf(phase)));
  return [{ name: 'phase', label: phases.map(textOf).join(', '), height: LANE_HEIGHT, content }];
}

/** The repetitions of a fault share a lane. */
function faultLanes({ faults, span }: Strip): readonly Lane[] {
  const alike = groupBy(faults, ({ kind, resolved }) => faultText(kind, resolved));
  return [...alike].map(([text, same]) => {
    const { kind, resolved, injectedAt, healedAt } = same[0] as FaultRecord;
    const spans = same.map((each) => ({ from: each.injectedAt, to: each.healedAt }));
    const label = `${text}: ${spans.map(spanText).join(', ')}`;
    const [left, right] = [percent(span, injectedAt), percent(span, healedAt)];
    const bars = spans.map((each) => markup`<rect ${extent(span, each)} y="13" height="5"/>`);
    const content = markup`<g class="band ${kind}"><title>${label}</title>${bars}${caption(resolvedText(resolved), left, right)}</g>`;
    return { name: kind, label, height: FAULT_HEIGHT, content };
  });
}

/** Begins at `left` or ends at `right`. On a narrow screen, it needs the whole lane instead. */
function caption(text: string, left: number, right: number): Markup {
  const anchor = left > 50 ? markup`x="${right}%" text-anchor="end"` : markup`x="${left}%"`;
  return markup`<text class="wide" ${anchor} y="10">${text}</text><text class="narrow" y="10">${text}</text>`;
}

function nodeLanes({ nodes, states, map, span, marks }: Strip): readonly Lane[] {
  const grouped = map?.groups.flatMap((group) => group.nodes) ?? [];
  const marked = marks.flatMap(({ node }) => node ?? []);
  return [...new Set([...grouped, ...nodes, ...marked])].flatMap((node) => {
    const changes = roleChanges(states.filter((state) => state.node === node));
    const own = marks.filter((mark) => mark.node === node);
    if (changes.length + own.length === 0) return [];
    const roles = changes.map((state, place) => {
      const part = { from: state.time, to: changes[place + 1]?.time ?? span.to };
      return bar(span, part, roleTone(state), roleText(state), changeText(state), place > 0);
    });
    const top = changes.length > 0 ? LANE_HEIGHT : 0;
    return {
      name: markup`${own.length > 0 ? markup`<b>${node}</b>` : node}${map && markup` <i>${groupLabel(map, node)}</i>`}`,
      label: [rolesLabel(changes), ...own.map(markText)].join('; '),
      height: top + own.length * MARK_HEIGHT + (own.length > 0 ? 2 : 0),
      content: [roles, markRows(own, span, top)],
    };
  });
}

/** The marks of operations whose node was not recorded. */
function unplacedLanes({ marks, span }: Strip): readonly Lane[] {
  const own = marks.filter(({ node }) => node === undefined);
  if (own.length === 0) return [];
  return [
    {
      name: markup`<b>witness</b>`,
      label: own.map(markText).join('; '),
      height: own.length * MARK_HEIGHT + 2,
      content: markRows(own, span, 0),
    },
  ];
}

/** The inner drawing clips the text to its bar. */
function bar(
  span: Span,
  part: Span,
  tone: string,
  text: string,
  title: string,
  hasTick = false,
): Markup {
  return markup`<svg ${extent(span, part)}><title>${title}</title><rect class="${tone}" y="1" width="100%" height="14"/>${hasTick && markup`<path class="tick" d="M.5 1v14"/>`}${widthOf(span, part) >= LABELLED_MIN && markup`<text x="3" y="12">${text}</text>`}</svg>`;
}

/** One row for each, because the operations of a witness are often only milliseconds apart. */
function markRows(marks: readonly WitnessMark[], span: Span, top: number): readonly Markup[] {
  return marks.map((mark, place) => {
    const y = top + place * MARK_HEIGHT + MARK_HEIGHT / 2;
    const [left, right] = [percent(span, mark.from), percent(span, mark.to)];
    const side =
      100 - right >= left
        ? markup`x="${right}%" dx="7"`
        : markup`x="${left}%" dx="-7" text-anchor="end"`;
    // The stem shows the role that the node had then.
    const stem = top > 0 && markup`<line x1="${right}%" x2="${right}%" y1="1" y2="${y}"/>`;
    return markup`<g class="mark"${mark.index !== undefined && markup` data-op="${mark.index}"`}><title>${markText(mark)}</title>${stem}<rect ${extent(span, mark)} y="${y - 1.5}" height="3"/><circle cx="${right}%" cy="${y}" r="3.5"/><text class="wide" ${side} y="${y + 4}">${markLabel(mark)}</text><text class="narrow" ${side} y="${y + 4}">${mark.name}</text></g>`;
  });
}

function markText(mark: WitnessMark): string {
  const { name, text, outcome } = mark;
  return `${name} ${text}${outcome === undefined ? '' : ` → ${outcome}, ${spanText(mark)}`}`;
}

/** A long result is left out, because the beginnings of two different lists often look alike. */
function markLabel({ name, text, outcome }: WitnessMark): string {
  const request = `${name} ${text}`;
  const outcomes =
    outcome === undefined ? [] : [outcome, /^(ok|failed|unknown)\b/.exec(outcome)?.[0] ?? outcome];
  const fitting = outcomes
    .map((each) => `${request} → ${each}`)
    .find(({ length }) => length <= MARK_LENGTH_MAX);
  return fitting ?? clip(request, MARK_LENGTH_MAX);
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
  return { name: '', label: spanText(span), height: LANE_HEIGHT, content: [axis, content] };
}

export function percent({ from, to }: Span, time: number): number {
  return Math.round(1_000 * Math.min(1, Math.max(0, (time - from) / (to - from)))) / 10;
}

/** An instant stays visible. */
export function widthOf(span: Span, { from, to }: Span): number {
  return Math.max(0.3, Math.round(10 * (percent(span, to) - percent(span, from))) / 10);
}

export function extent(span: Span, part: Span): Markup {
  return markup`x="${percent(span, part.from)}%" width="${widthOf(span, part)}%"`;
}
