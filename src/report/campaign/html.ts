// A campaign as one HTML file that needs nothing else and no script: what needs attention first,
// grouped by how it failed; then a matrix of what was tested and how it went, which leads to every
// run; then what was expected to fail, and did.

import { formatElapsed } from '../../base/duration.ts';
import { medianOf } from '../../base/median.ts';
import { count, formatNumber } from '../../base/text.ts';
import type { CampaignSummary, SummaryCell, SummaryGroup } from '../../campaign/summary.ts';
import { trend } from '../html/drawings/trend.ts';
import { type Markup, markup, nothing } from '../html/markup.ts';
import { documentText } from '../html/page.ts';
import { coverageSection } from './coverage-section.ts';
import { type Matrix, matrixOf, type Square, worstFirst, worstGate } from './matrix.ts';
import { countTexts, verdictOf } from './words.ts';

/** More cells of a group than this are to be found in the matrix. */
const GROUP_CELLS_SHOWN = 12;

type LinkOf = (directory: string) => string;

/**
 * `linkOf` leads from a run's folder to what a browser opens; `style` is the style sheet of
 * reports.
 */
export function htmlCampaign(summary: CampaignSummary, linkOf: LinkOf, style: string): string {
  const { name, cells, groups, planHash, shard, startedAt, wallMs, exitCode, version } = summary;
  const verdict = verdictOf(summary);
  const byId = new Map(cells.map((cell) => [cell.id, cell]));
  const isExcused = ({ status }: SummaryGroup): boolean => status === 'known';
  const matrix = matrixOf(cells);
  const facts = [
    count(cells.length, 'cell'),
    `started ${startedAt}`,
    `took ${formatElapsed(wallMs)}`,
    `plan ${planHash.slice(0, 12)}`,
    ...(shard === null ? [] : [`shard ${shard}`]),
    `exit code ${exitCode}`,
  ];
  const group = (each: SummaryGroup) => groupSection(each, byId, linkOf);
  const body = markup`
<header><p class="brand">Ordeal campaign</p>
<h1><span class="verdict ${verdict.style}">${verdict.word}</span> ${name}</h1>
<p class="lead">${countTexts(summary).join(', ')}</p>
<p class="facts">${facts.map((fact) => markup`<span>${fact}</span> `)}</p></header>
<main>
${groups.filter((each) => !isExcused(each)).map(group)}
${matrixSection(matrix)}
${coverageSection(summary.coverage)}
${expectedSection(groups.filter(isExcused).map(group), cells, linkOf)}
<section aria-labelledby="runs-title"><h2 id="runs-title">Runs</h2>
${matrix.squares.map((square) => squareDetails(square, linkOf))}</section>
</main>
<footer>Made by Ordeal ${version}. This page is complete in itself: it loads nothing.</footer>`;
  const title = `${verdict.word}: campaign ${name}`;
  return documentText({ title, style, script: '', body, tail: nothing });
}

/** The class that colours a cell: a failure of the harness is as bad as a violation to look at. */
function classOf(gate: SummaryCell['gate']): string {
  return gate === 'harness' ? 'invalid' : gate;
}

function groupSection(
  { signature, status, gate, text, issue, repeat, cells }: SummaryGroup,
  byId: ReadonlyMap<string, SummaryCell>,
  linkOf: LinkOf,
): Markup {
  const members = cells.flatMap((id) => byId.get(id) ?? []);
  const more = members.length - GROUP_CELLS_SHOWN;
  return markup`
<section class="group"><h2><span class="pill ${classOf(gate)}">${status}</span> ${signature}</h2>
<p>${text}</p>
${issue !== null && markup`<p>Known: <a href="${issue}">${issue}</a></p>`}
<ul class="cells">${members
    .slice(0, GROUP_CELLS_SHOWN)
    .map((cell) => markup`<li>${cellLink(cell, linkOf)}</li>`)}</ul>
${more > 0 && markup`<p class="hint">and ${formatNumber(more)} more, below</p>`}
<div class="repeat"><h2>Repeat</h2><pre>${repeat}</pre></div></section>`;
}

/** How many of each square came to what was expected, with the usual latency. */
function matrixSection({ rows, columns, squares }: Matrix): Markup {
  const at = (row: string, column: string): Square | undefined =>
    squares.find((square) => square.row === row && square.column === column);
  return markup`
<section aria-labelledby="matrix-title"><h2 id="matrix-title">What was tested</h2>
<p class="hint">Cells that came to what was expected, of all; below, the median of their 99th percentiles of latency.</p>
<div class="scroll" tabindex="0" role="group" aria-labelledby="matrix-title"><table class="matrix"><thead><tr><th scope="col">system, workload</th>${columns.map((column) => markup`<th scope="col">${column}</th>`)}</tr></thead>
<tbody>${rows.map(
    (row) =>
      markup`<tr><th scope="row">${row}</th>${columns.map((column) => squareCell(at(row, column)))}</tr>`,
  )}</tbody></table></div></section>`;
}

function squareCell(square: Square | undefined): Markup {
  if (square === undefined) return markup`<td></td>`;
  const { id, cells } = square;
  const passed = cells.filter(({ gate }) => gate === 'valid').length;
  const excused = cells.filter(({ status }) => status === 'known' || status === 'found').length;
  const latency = medianP99(cells);
  return markup`<td class="n"><a class="pill ${classOf(worstGate(cells))}" href="#${id}">${passed} of ${cells.length}</a>${excused > 0 && markup`<br>${excused} expected to fail`}${latency !== null && markup`<br><span class="hint">${formatElapsed(latency)}</span>`}</td>`;
}

function medianP99(cells: readonly SummaryCell[]): number | null {
  return medianOf(cells.flatMap(({ latencyMs }) => latencyMs?.p99 ?? []));
}

/** Known failures, and planted bugs that were found as they should be. */
function expectedSection(
  known: readonly Markup[],
  cells: readonly SummaryCell[],
  linkOf: LinkOf,
): Markup {
  const found = cells.filter(({ status }) => status === 'found');
  if (known.length + found.length === 0) return nothing;
  return markup`
<section aria-labelledby="expected-title"><h2 id="expected-title">Expected to fail</h2>
${found.length > 0 && markup`<details class="anomaly"><summary>${count(found.length, 'cell')} invalid as expected</summary><ul class="cells">${found.map((cell) => markup`<li>${cellLink(cell, linkOf)}</li>`)}</ul></details>`}
${known}</section>`;
}

/** Open where somebody has to look at it. */
function squareDetails({ id, row, column, cells }: Square, linkOf: LinkOf): Markup {
  const gate = worstGate(cells);
  const points = cells.flatMap(({ gate: each, latencyMs }) =>
    each === 'harness' ? [] : [{ verdict: each, p99: latencyMs?.p99 ?? null }],
  );
  return markup`
<details class="anomaly" id="${id}"${gate !== 'valid' && markup` open`}><summary><span class="pill ${classOf(gate)}">${gate === 'harness' ? 'failed' : gate}</span> ${row}, ${column}: ${count(cells.length, 'run')}</summary>
${points.length > 1 && markup`<div class="trends">${trend('by seed', points)}</div>`}
<div class="scroll" tabindex="0" role="group" aria-label="${row}, ${column}"><table><thead><tr><th scope="col">status</th><th scope="col">run</th><th scope="col">operations</th><th scope="col">p99</th><th scope="col">took</th><th scope="col">attempts</th></tr></thead>
<tbody>${worstFirst(cells).map((cell) => cellRow(cell, linkOf))}</tbody></table></div></details>`;
}

function cellRow(cell: SummaryCell, linkOf: LinkOf): Markup {
  const { status, gate, operations, latencyMs, durationMs, attempts, failed } = cell;
  const tries = attempts > 1 ? `${failed} of ${attempts} failed` : String(attempts);
  return markup`<tr><td><span class="pill ${classOf(gate)}">${status}</span></td><td class="what">${cellLink(cell, linkOf)}</td><td class="n">${formatNumber(operations)}</td><td class="n">${latencyMs === null ? '' : formatElapsed(latencyMs.p99)}</td><td class="n">${formatElapsed(durationMs)}</td><td class="n">${tries}</td></tr>`;
}

function cellLink({ id, directory }: SummaryCell, linkOf: LinkOf): Markup {
  if (directory === null) return markup`<code>${id}</code>`;
  const target = linkOf(directory).split('/').map(encodeURIComponent).join('/');
  return markup`<a href="${target}"><code>${id}</code></a>`;
}
