// One node over time: its role, the faults on it, and its operations by outcome.

import { formatMoment } from '../../../base/duration.ts';
import { clip } from '../../../base/text.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import { faultText } from '../../faults.ts';
import type { Span } from '../../operations.ts';
import { OUTCOMES, type OutcomeCounts } from '../../overview/nodes.ts';
import { type Markup, markup } from '../markup.ts';
import type { NodeState } from '../report-data.ts';
import { roleTone } from '../role-tone.ts';

const WIDTH = 600;
const ROLE_HEIGHT = 15;
const FAULT_HEIGHT = 4;
const BARS_TOP = ROLE_HEIGHT + FAULT_HEIGHT + 3;
const BARS_HEIGHT = 26;
const CHARACTER_WIDTH = 6;
const LABEL_LENGTH_MAX = 400;

export interface NodeStrip {
  readonly span: Span;
  readonly states: readonly NodeState[];
  readonly faults: readonly FaultRecord[];
  readonly intervals: readonly OutcomeCounts[];
  /** The most operations in one interval of any node, so that all strips have the same scale. */
  readonly peak: number;
}

export function nodeStrip({ span, states, faults, intervals, peak }: NodeStrip): Markup {
  const x = (time: number): number =>
    round(WIDTH * Math.min(1, Math.max(0, time - span.from) / Math.max(1, span.to - span.from)));
  const changes = roleChanges(states);
  const roles = changes.map((state, place) =>
    roleBar(state, x(state.time), x(changes[place + 1]?.time ?? span.to)),
  );
  const bands = faults.map(
    ({ id, kind, resolved, injectedAt, healedAt }) =>
      markup`<g class="band ${kind}"><title>${id} ${faultText(kind, resolved)}</title><rect x="${x(injectedAt)}" y="${ROLE_HEIGHT + 1}" width="${Math.max(1, round(x(healedAt) - x(injectedAt)))}" height="${FAULT_HEIGHT}"/></g>`,
  );
  const height = BARS_TOP + (intervals.length > 0 ? BARS_HEIGHT : 0);
  const label = rolesLabel(changes);
  return markup`<svg class="node-strip" width="${WIDTH}" height="${height}" role="img" aria-label="${label}">${roles}${bands}${intervals.length > 0 && outcomeAreas(intervals, peak)}</svg>`;
}

export function roleChanges(states: readonly NodeState[]): readonly NodeState[] {
  return states.filter((state, place) => !looksSame(state, states[place - 1]));
}

export function rolesLabel(changes: readonly NodeState[]): string {
  return clip(changes.map(changeText).join(', '), LABEL_LENGTH_MAX) || 'no role recorded';
}

/** A spare or removed node is not expected to respond. */
export function roleText({ role, membership }: NodeState): string {
  return [role, membership].filter(Boolean).join(', ') || 'no response';
}

export function changeText(state: NodeState): string {
  return `${roleText(state)} from ${formatMoment(state.time)}`;
}

function looksSame(state: NodeState, other: NodeState | undefined): boolean {
  return (
    other !== undefined &&
    roleText(state) === roleText(other) &&
    roleTone(state) === roleTone(other)
  );
}

function roleBar(state: NodeState, left: number, right: number): Markup {
  const text = roleText(state);
  const fits = right - left > CHARACTER_WIDTH * (text.length + 1);
  return markup`<g><title>${changeText(state)}</title><rect class="${roleTone(state)}" x="${left}" y="0.5" width="${Math.max(1, round(right - left))}" height="${ROLE_HEIGHT - 1}"/>${fits && markup`<text x="${round(left + 3)}" y="11">${text}</text>`}</g>`;
}

/** Stacks the outcomes by drawing the tallest area first. A single operation stays visible. */
function outcomeAreas(intervals: readonly OutcomeCounts[], peak: number): readonly Markup[] {
  const base = BARS_TOP + BARS_HEIGHT;
  const heightOf = (operations: number): number =>
    operations === 0 ? 0 : 1 + ((BARS_HEIGHT - OUTCOMES.length) * operations) / peak;
  return OUTCOMES.map((outcome, level) => {
    const stacked = OUTCOMES.slice(0, level + 1);
    const steps = intervals.map((counts) => {
      const height = stacked.reduce((sum, each) => sum + heightOf(counts[each]), 0);
      return `V${Math.round(base - height)}h${WIDTH / intervals.length}`;
    });
    return markup`<path class="${outcome}" d="M0 ${base}${steps.join('')}V${base}z"/>`;
  }).reverse();
}

function round(pixels: number): number {
  return Math.round(10 * pixels) / 10;
}
