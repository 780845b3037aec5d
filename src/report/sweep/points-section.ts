// The table of points against faults, with one group for each action or phase.

import { contextText, placeText, stepText } from '../../../nemeses/parts/point-words.ts';
import { count } from '../../base/text.ts';
import { effectsByKind, type PointFault, type PointKind } from '../../faults/vocabulary/point.ts';
import type { PointLabels } from '../../sweep/point-labels.ts';
import type { SweepResults, SweptPoint } from '../../sweep/types.ts';
import { codeSpans } from '../html/code-spans.ts';
import { type Markup, markup, nothing } from '../html/markup.ts';
import { effectsWith, statuses, statusTexts } from './words.ts';

interface Group {
  readonly title: string;
  readonly kind: PointKind;
  readonly points: SweptPoint[];
}

/** The number of the violation that each fault caused, by `faultKey`. */
type ViolationNumbers = ReadonlyMap<string, number>;

/** With more points than this, the groups start collapsed. */
const EXPANDED_POINTS_MAX = 150;

export function pointsSection(
  { points, violations, counts }: SweepResults,
  labels: PointLabels,
): Markup {
  if (points.length === 0) return nothing;
  const numbers: ViolationNumbers = new Map(
    violations.flatMap(({ faults, similar, isConfirmed }, index) =>
      (isConfirmed ? [...faults.slice(-1), ...similar] : []).map(
        (fault) => [faultKey(fault), index + 1] as const,
      ),
    ),
  );
  const options = statuses
    .filter((status) => counts[status] > 0)
    .map((status) => markup`<option value="${status}">${statusTexts[status]}</option>`);
  return markup`<section id="points" aria-labelledby="points-title"><h2 id="points-title">Points and faults</h2>
<p class="hint">A dash marks a fault that does not apply. To sweep one point again, pass its id to <code>--only</code>.</p>
<div class="filter" hidden><label>Search <input type="search"></label><label>Status <select><option value="">any</option>${options}</select></label><output></output></div>
${groupsOf(points).map((group) => groupTable(group, numbers, labels, points.length <= EXPANDED_POINTS_MAX))}</section>`;
}

function faultKey({ point, effect }: PointFault): string {
  return `${point.id} ${effect}`;
}

function groupsOf(points: readonly SweptPoint[]): readonly Group[] {
  const groups = new Map<string, Group>();
  for (const swept of points) {
    const { kind } = swept.point;
    const title = `${kind === 'calls' ? 'Calls' : 'File operations'} ${contextText(swept.point)}`;
    const group = groups.get(title) ?? { title, kind, points: [] };
    groups.set(title, group);
    group.points.push(swept);
  }
  return [...groups.values()];
}

function groupTable(
  { title, kind, points }: Group,
  numbers: ViolationNumbers,
  labels: PointLabels,
  isOpen: boolean,
): Markup {
  const tallies = statuses.map((status) => {
    const faults = points.flatMap((swept) => effectsWith(swept, status)).length;
    if (faults === 0 || status === 'skipped') return nothing;
    const style = status === 'violated' ? 'invalid' : status === 'passed' ? 'valid' : 'unknown';
    return markup` <span class="pill ${style}">${faults} ${statusTexts[status]}</span>`;
  });
  return markup`
<details class="anomaly"${isOpen && markup` open`}><summary><b>${title}</b>: ${count(points.length, 'point')}${tallies}</summary>
<div class="scroll" tabindex="0" role="group" aria-label="${title}"><table class="points">
<thead><tr><th scope="col">Point</th>${effectsByKind[kind].map((effect) => markup`<th scope="col">${effect}</th>`)}</tr></thead>
<tbody>${points.map((swept) => pointRow(swept, numbers, labels))}</tbody></table></div></details>`;
}

function pointRow(
  { point, cause, trials }: SweptPoint,
  numbers: ViolationNumbers,
  labels: PointLabels,
): Markup {
  const cells = effectsByKind[point.kind].map((effect) => {
    const status = trials[effect];
    if (status === undefined) return markup`<td>–</td>`;
    const number = status === 'violated' ? numbers.get(faultKey({ point, effect })) : undefined;
    return markup`<td class="${status}">${number === undefined ? statusTexts[status] : markup`<a href="#violation-${number}">violation ${number}</a>`}</td>`;
  });
  // Two points can differ only in earlier calls, which their description leaves out.
  const path =
    point.kind === 'calls' &&
    point.path.length > 1 &&
    markup` title="after ${point.path.map(({ name }) => name).join(', ')}"`;
  return markup`
<tr><th scope="row"${path}>${codeSpans(stepText(point) + labels.suffix(point))} <span class="hint">${placeText(point)} · ${point.id}</span>${cause !== undefined && markup`<div class="hint">only if ${codeSpans(labels.faults(cause))}</div>`}</th>${cells}</tr>`;
}
