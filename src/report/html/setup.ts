// How the run was set up, what the checkers said, and what this page leaves out.

import { buildOf, buildText } from '../../base/build.ts';
import { formatDuration } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import { checkerName } from '../../system/invariant.ts';
import { idleCheckersOf } from '../../verdict/idle-checkers.ts';
import { mainPhaseText, planTitle } from '../overview/scenarios.ts';
import { type Content, type Markup, markup } from './markup.ts';
import type { ReportData } from './report-data.ts';

export function setupSection({ test, results, leftOut }: ReportData): Markup {
  const { spec, facts } = test;
  const rows: readonly (readonly [string, Content])[] = [
    ['System', spec.system],
    ['Workload', spec.workload],
    ['Runtime', `${spec.runtime}, ${count(spec.nodes, 'node')}`],
    spec.plan === null
      ? ['Nemeses', spec.nemesis.join(', ') || 'none']
      : ['Faults', planTitle(spec.plan)],
    ['Planted bugs', spec.bugs.length === 0 ? 'none' : spec.bugs.join(', ')],
    [
      'Load',
      `${count(spec.concurrency, 'client')}${spec.standbyClients ? ` and ${spec.standbyClients} on standby` : ''}, ${spec.rate === null ? 'unlimited' : `${formatNumber(spec.rate)} per second`}`,
    ],
    ['Keys', `${spec.keys} at a time, ${count(spec.operationsPerKeyMax, 'operation')} each`],
    ['Main phase', mainPhaseText(spec, results)],
    ['Operation timeout', formatDuration(spec.operationTimeoutMs)],
    ['Seed', String(spec.seed)],
    ['Started', test.startedAt],
    ['Ordeal', buildText(buildOf(test))],
    ...Object.entries(facts).map(
      ([name, value]) => [name, typeof value === 'string' ? value : JSON.stringify(value)] as const,
    ),
  ];
  const idle = new Map(Object.entries(idleCheckersOf(results?.checkers ?? {})));
  const checkers = Object.entries(results?.checkers ?? {}).map(([name, result]) => {
    const lack = idle.get(name);
    if (lack !== undefined) return markup`<li><b>${name}</b> had nothing to check: ${lack}</li>`;
    const reason = result.verdict === 'unknown' ? `: ${result.reason}` : '';
    return markup`<li><b>${checkerName(name)}</b> ${result.verdict}${reason}</li>`;
  });
  return markup`
<section id="setup" aria-labelledby="setup-title">
<h2 id="setup-title">Setup</h2>
<div class="columns">
<dl class="pairs">${rows.map(([name, value]) => markup`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
<div>
<h3>Checkers</h3>
${checkers.length === 0 ? markup`<p>No checker ran.</p>` : markup`<ul>${checkers}</ul>`}
<h3>Not on this page</h3>
${leftOut.length === 0 ? markup`<p>Nothing: this page includes everything that the run recorded.</p>` : markup`<ul id="left-out">${leftOut.map((each) => markup`<li>${each}</li>`)}</ul>`}
</div>
</div>
</section>`;
}
