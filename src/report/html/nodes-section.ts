// The table of nodes: each one's final state, its operations, and both role and operations over time.

import { formatNumber } from '../../base/text.ts';
import { nodesHit } from '../faults.ts';
import { groupLabel, shownMap } from '../overview/cluster.ts';
import { countsByNode, finalState, OUTCOMES, type OutcomeCounts } from '../overview/nodes.ts';
import { nodeStrip } from './drawings/node-strip.ts';
import { detailedFaults } from './faults-section.ts';
import { type Content, type Markup, markup, nothing } from './markup.ts';
import { spanText } from './overview-section.ts';
import type { ReportData } from './report-data.ts';

export function nodesSection(data: ReportData): Markup {
  const { statuses, activity = [], overview, endNs } = data;
  if (statuses.length + activity.length === 0) return nothing;
  const span = overview?.detail ?? { from: 0, to: endNs };
  const totals = totalsOf(data);
  const hits = detailedFaults(data).map((fault) => ({ fault, nodes: nodesHit(fault.resolved) }));
  const peak = activity
    .flatMap(({ intervals }) => intervals)
    .reduce((most, { ok, fail, info }) => Math.max(most, ok + fail + info), 1);
  const names = new Set([...data.nodes, ...activity.map(({ node }) => node)]);
  const map = shownMap(data.results);
  const rows = [...names].map((node) => {
    const strip = nodeStrip({
      span,
      states: statuses.filter((state) => state.node === node),
      faults: hits.filter(({ nodes }) => nodes.includes(node)).map(({ fault }) => fault),
      intervals: activity.find((each) => each.node === node)?.intervals ?? [],
      peak,
    });
    const counts = OUTCOMES.map(
      (outcome) => markup`<td class="n">${formatNumber(totals.get(node)?.[outcome] ?? 0)}</td>`,
    );
    return markup`
<tr><th scope="row">${node}</th>${map !== null && markup`<td>${groupLabel(map, node)}</td>`}<td class="words">${stateCell(node, data)}</td>${totals.size > 0 && counts}<td>${strip}</td></tr>`;
  });
  return markup`
<section id="node-summary" aria-labelledby="node-summary-title">
<h2 id="node-summary-title">Nodes</h2>
<p class="hint">Each strip shows a node's role, and below it the faults on the node or its links.${activity.length > 0 && markup` The bars count the operations that its clients began: <span class="ok">■ ok</span>, <span class="fail">■ failed</span>, <span class="info">■ indeterminate</span>.`}${overview !== undefined && ' The other columns describe the whole run.'}</p>
<div class="scroll" tabindex="0" role="group" aria-label="Table of nodes"><table>
<thead><tr><th scope="col">Node</th>${map !== null && markup`<th scope="col">Group</th>`}<th scope="col">Final state</th>${totals.size > 0 && markup`<th scope="col">ok</th><th scope="col">failed</th><th scope="col">indeterminate</th>`}<th scope="col">From ${spanText(span)}</th></tr></thead>
<tbody>${rows}</tbody>
</table></div>
</section>`;
}

/** The page has all operations, except of a long run, whose totals come from the results. */
function totalsOf({
  results,
  overview,
  activity = [],
}: ReportData): ReadonlyMap<string, OutcomeCounts> {
  if (overview !== undefined) return results === null ? new Map() : countsByNode(results);
  const add = (a: OutcomeCounts, b: OutcomeCounts): OutcomeCounts => ({
    ok: a.ok + b.ok,
    fail: a.fail + b.fail,
    info: a.info + b.info,
  });
  return new Map(activity.map(({ node, intervals }) => [node, intervals.reduce(add)]));
}

function stateCell(node: string, { results, statuses, overview }: ReportData): Content {
  const facts = results === null ? [] : finalState(node, results);
  if (facts.length > 0)
    return facts.map(({ text, style }) => markup`<div class="fact-${style}">${text}</div>`);
  // The results omit spare and removed nodes.
  const last = overview ? undefined : statuses.findLast((state) => state.node === node);
  return last?.membership ?? 'not recorded';
}
