// The first line of the page: the verdict, and what was tested.

import { count } from '../../base/text.ts';
import { limitsSuffix } from '../gate.ts';
import { mainPhaseText, planTitle } from '../overview/scenarios.ts';
import { type Markup, markup } from './markup.ts';
import type { ReportData } from './report-data.ts';
import { type Standing, sentenceOf, standingOf, standingSigns } from './titles.ts';

export function headerSection(data: ReportData): Markup {
  const { spec, startedAt } = data.test;
  const faults =
    spec.plan !== null
      ? planTitle(spec.plan)
      : spec.nemesis.length === 0
        ? 'no faults'
        : spec.nemesis.join(', ');
  const facts = [
    spec.workload,
    `${count(spec.nodes, 'node')} on ${spec.runtime}`,
    faults,
    ...(spec.bugs.length === 0 ? [] : [`planted bug ${spec.bugs.join(', ')}`]),
    mainPhaseText(spec, data.results),
    `seed ${spec.seed}`,
    `${startedAt.slice(0, 10)} ${startedAt.slice(11, 19)} UTC`,
  ];
  return verdictHeader(
    standingOf(data),
    sentenceOf(data) + limitsSuffix(standingOf(data), data.results?.warnings),
    facts,
  );
}

export function verdictHeader(
  standing: Standing,
  sentence: string,
  facts: readonly string[],
): Markup {
  return markup`
<header class="top">
<p class="brand">Ordeal</p>
<h1><span class="verdict ${standing}"><span aria-hidden="true">${standingSigns[standing]}</span> ${standing}</span> <span id="sentence">${sentence}</span></h1>
<p class="facts">${facts.map((fact) => markup`<span>${fact}</span> `)}</p>
</header>`;
}
