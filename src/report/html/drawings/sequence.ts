// A sequence diagram of the calls around a fault. The calls' names have their own column, so that
// long statements never cross the lifelines.

import { clipToWidth, displayWidth } from '../../../base/display-width.ts';
import { count, sanitize } from '../../../base/text.ts';
import type { CallEffect } from '../../../faults/vocabulary/call-faults.ts';
import type { TracedCall } from '../../../faults/vocabulary/point.ts';
import { CLIENT } from '../../../runtime/abilities/points.ts';
import { type Content, type Markup, markup, nothing } from '../markup.ts';

const LANE_WIDTH = 124;
const HEAD_HEIGHT = 34;
const ROW_HEIGHT = 30;
const CHARACTER_WIDTH = 7.3;
const NODE_COLUMNS_MAX = 15;
const NAME_COLUMNS_MAX = 60;
/** Calls further than this from a fault and from both ends are left out. */
const CONTEXT_CALLS = 12;

/** A call, or the number of calls that are left out. */
type Row = TracedCall | number;

interface Drawing {
  readonly remark: string;
  readonly shape:
    | 'plain'
    | 'lost-request'
    | 'lost-reply'
    | 'rejected'
    | 'replaced-reply'
    | 'held-request'
    | 'held-reply'
    | 'cut-after-reply'
    | 'delayed'
    | 'killed'
    | 'callee-crashed';
}

const DRAWINGS: Readonly<Record<CallEffect, Drawing>> = {
  'lost-request': { remark: 'request lost', shape: 'lost-request' },
  'lost-reply': { remark: 'reply lost', shape: 'lost-reply' },
  error: { remark: 'error injected', shape: 'rejected' },
  'clean-close': { remark: 'closed before the reply', shape: 'lost-reply' },
  'error-500': { remark: 'reply replaced by 500', shape: 'replaced-reply' },
  'error-504': { remark: 'reply replaced by 504', shape: 'replaced-reply' },
  'partial-reply': { remark: 'later replies lost', shape: 'cut-after-reply' },
  hold: { remark: 'held', shape: 'held-request' },
  'early-retry': { remark: 'held during a retry', shape: 'held-request' },
  'idle-drop': { remark: 'idle connections dropped', shape: 'plain' },
  'repeated-loss': { remark: 'lost many times', shape: 'lost-request' },
  'repeated-error': { remark: 'error injected many times', shape: 'rejected' },
  'late-reply': { remark: 'reply delayed', shape: 'held-reply' },
  'read-only': { remark: 'connections turn read-only', shape: 'rejected' },
  outage: { remark: 'outage begins', shape: 'lost-request' },
  kill: { remark: 'killed', shape: 'killed' },
  'callee-kill': { remark: 'killed after its reply', shape: 'callee-crashed' },
  'callee-power': { remark: 'loses power after its reply', shape: 'callee-crashed' },
  'late-request': { remark: 'delayed past its timeout', shape: 'delayed' },
  'slow-long': { remark: 'delayed', shape: 'delayed' },
  'slow-medium': { remark: 'delayed', shape: 'delayed' },
  'slow-short': { remark: 'delayed', shape: 'delayed' },
};

/** What a store holds of the request in the end. */
export interface StoreOutcome {
  readonly part: string;
  readonly service?: string | undefined;
  readonly outcome: string;
}

export function sequenceDiagram(
  calls: readonly TracedCall[],
  caption: Content,
  outcomes: readonly StoreOutcome[] = [],
): Markup {
  if (calls.length === 0) return nothing;
  const rows = rowsOf(calls);
  const shown = rows.filter((row) => typeof row !== 'number');
  const stores = outcomes.flatMap(({ service }) => service ?? []);
  const nodes = [...new Set([...shown.flatMap(({ from, to }) => [from, to]), ...stores])].sort(
    (a, b) => Number(b === CLIENT) - Number(a === CLIENT),
  );
  const xOf = (node: string): number => (nodes.indexOf(node) + 0.5) * LANE_WIDTH;
  const labelX = (nodes.length - 0.25) * LANE_WIDTH;
  const columns = Math.max(
    ...[...rows.map(labelOf), ...outcomes.map(outcomeText)].map((text) => displayWidth(text)),
  );
  const width = Math.ceil(labelX + columns * CHARACTER_WIDTH + 32);
  const height = HEAD_HEIGHT + (rows.length + outcomes.length) * ROW_HEIGHT;
  const top = (index: number): number => HEAD_HEIGHT + index * ROW_HEIGHT;
  const highlights = rows.map(
    (row, index) =>
      styleOf(row) === 'faulted' &&
      markup`<rect class="highlight" y="${top(index)}" width="${width}" height="${ROW_HEIGHT}" rx="4"/>`,
  );
  const drawn = rows.map(
    (row, index) => markup`
<g class="call ${styleOf(row)}" transform="translate(0 ${top(index)})">${typeof row !== 'number' && markup`<title>${row.name}</title>${arrows(row, xOf(row.from), xOf(row.to))}`}<text class="label" x="${labelX}" y="19">${labelOf(row)}</text></g>`,
  );
  const ends = outcomes.map(
    (each, index) => markup`
<g class="call" transform="translate(0 ${top(rows.length + index)})">${each.service !== undefined && box(each.outcome, xOf(each.service), 3)}<text class="label" x="${labelX}" y="19">${outcomeText(each)}</text></g>`,
  );
  const description = [
    ...shown.map((call) => `${nodeText(call.from)} to ${call.to}: ${labelOf(call)}`),
    ...outcomes.map(outcomeText),
  ];
  return markup`<figure><div class="scroll" tabindex="0" role="group" aria-label="Sequence diagram">
<svg class="sequence" width="${width}" height="${height}" role="img" aria-label="${description.join('; ')}">${highlights}${nodes.map((node) => lifeline(node, xOf(node), height))}${drawn}${ends}</svg></div>
<figcaption>${caption} A solid arrow is a request, and the dashed arrow below it is its eventual reply.</figcaption></figure>`;
}

function rowsOf(calls: readonly TracedCall[]): readonly Row[] {
  const faulted = calls.flatMap(({ fault }, index) => (fault === undefined ? [] : [index]));
  const anchors = [0, ...faulted, calls.length - 1];
  const rows: Row[] = [];
  for (const [index, call] of calls.entries()) {
    const last = rows.at(-1);
    if (anchors.some((anchor) => Math.abs(anchor - index) <= CONTEXT_CALLS)) rows.push(call);
    else if (typeof last === 'number') rows[rows.length - 1] = last + 1;
    else rows.push(1);
  }
  return rows;
}

function outcomeText({ part, outcome }: StoreOutcome): string {
  return `in the end: ${sanitize(part)} ${sanitize(outcome)}`;
}

function nodeText(node: string): string {
  return node === CLIENT ? 'client' : node;
}

function styleOf(row: Row): string {
  if (typeof row === 'number') return '';
  if (row.fault !== undefined || row.isDelayed) return 'faulted';
  return row.isConcurrent ? 'concurrent' : '';
}

function drawingOf({ fault }: TracedCall): Drawing | undefined {
  return fault && DRAWINGS[fault as CallEffect];
}

function labelOf(row: Row): string {
  if (typeof row === 'number') return `… ${count(row, 'more call')}`;
  const { name, from, to, fault, reply, isConcurrent, isDelayed } = row;
  const drawing = drawingOf(row);
  const crashed = fault === 'kill' ? from : drawing?.shape === 'callee-crashed' ? to : undefined;
  const subject = crashed === undefined ? '' : `${nodeText(crashed)} `;
  const isInjected = drawing?.shape === 'rejected' || drawing?.shape === 'replaced-reply';
  const remarks = [
    ...(drawing === undefined ? [] : [subject + drawing.remark]),
    ...(isDelayed ? ['arrives now'] : []),
    ...(isConcurrent ? ['concurrent request'] : []),
    ...(!isInjected && (reply === 'error' || reply === 'empty') ? [`${reply} reply`] : []),
  ];
  const text = clipToWidth(sanitize(name), NAME_COLUMNS_MAX);
  return remarks.length === 0 ? text : `${text} (${remarks.join(', ')})`;
}

function lifeline(node: string, x: number, height: number): Markup {
  const name = nodeText(node);
  return markup`
<g><title>${name}</title><path class="rule" d="M${x} 26V${height}"/>${box(name, x, 1)}</g>`;
}

function box(text: string, x: number, y: number): Markup {
  return markup`<rect class="frame" x="${x - LANE_WIDTH / 2 + 4}" y="${y}" width="${LANE_WIDTH - 8}" height="25" rx="5"/><text class="label" x="${x}" y="${y + 17}" text-anchor="middle">${clipToWidth(sanitize(text), NODE_COLUMNS_MAX)}</text>`;
}

function arrows(call: TracedCall, caller: number, callee: number): Content {
  const { reply, isDelivery, isDelayed } = call;
  const shape = drawingOf(call)?.shape;
  const peer = callee === caller ? caller + 24 : callee;
  const [from, to] = isDelivery ? [peer, caller] : [caller, peer];
  // Off the centre, which may be the lifeline of another node.
  const between = from + (to - from) * 0.4;
  const origin = isDelayed ? between : from;
  const request = (end: number): Markup => markup`<path class="arrow" d="M${origin} 10H${end}"/>`;
  const response = (start: number, end: number): Markup =>
    markup`<path class="arrow reply" d="M${start} 20H${end}"/>`;
  const sent = [request(to), arrowhead(to, 10, from)];
  const received = arrowhead(from, 20, to);
  if (shape === 'lost-request') return [request(between), cross(between, 10)];
  if (shape === 'lost-reply') return [sent, response(to, between), cross(between, 20)];
  if (shape === 'rejected')
    return [request(between), cross(between, 15), response(between, from), received];
  if (shape === 'replaced-reply') return [sent, response(to, from), cross(between, 20), received];
  if (shape === 'held-reply') return [sent, response(to, from), pause(between, 20), received];
  if (shape === 'delayed') return [request(between), pause(between, 10)];
  if (shape === 'killed') return [sent, cross(caller, 20)];
  return [
    sent,
    shape === 'callee-crashed' && cross(callee, 26),
    (shape === 'held-request' || isDelayed === true) && pause(between, 10),
    shape === 'cut-after-reply' && cross(between, 27),
    reply !== 'none' && !isDelivery && [response(to, from), received],
  ];
}

function arrowhead(x: number, y: number, origin: number): Markup {
  const back = x + Math.sign(origin - x) * 7;
  return markup`<path class="arrow" d="M${back} ${y - 4}L${x} ${y}L${back} ${y + 4}"/>`;
}

function pause(x: number, y: number): Markup {
  return markup`<path class="arrow" d="M${x - 2} ${y - 6}v12m5 0v-12"/>`;
}

function cross(x: number, y: number): Markup {
  return markup`<path class="arrow" d="M${x - 5} ${y - 5}l10 10m0 -10l-10 10"/>`;
}
