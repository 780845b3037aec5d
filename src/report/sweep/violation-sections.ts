// The violations of a sweep's report, in the terminal's order and with its numbers and titles.

import { asStatement } from '../../../checkers/diagnosis/summary.ts';
import { formatElapsed, formatMoment } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import { otherIdsOf } from '../../sweep/outcome.ts';
import type { PointLabels } from '../../sweep/point-labels.ts';
import type { SweepViolation } from '../../sweep/types.ts';
import type { TimedOperation } from '../../sweep/write-gaps/read-activity.ts';
import { siteText } from '../failure/call-sites.ts';
import { codeSpans } from '../html/code-spans.ts';
import { sequenceDiagram } from '../html/drawings/sequence.ts';
import { causeBlock, stripsFigure } from '../html/finding.ts';
import { type Content, type Markup, markup, nothing } from '../html/markup.ts';
import { operationsTable } from '../html/operations-table.ts';
import type { FindingStrips } from '../html/report-data.ts';
import type { Operation } from '../operations.ts';
import { entry, fieldEntries } from './entries.ts';
import { diagnosisTexts, findingFields } from './findings.ts';
import type { DrawnSweep } from './scenarios-section.ts';
import type { Evidence } from './screen/types.ts';
import { newViolations, textsOf, type Violation } from './screen/violations.ts';
import { stepLists } from './step-words.ts';
import type { ViolationLink } from './summary-sections.ts';
import { confirmationText, firstSeenText, type ReportedSweep, type ScenarioPlan } from './words.ts';
import { writeLanes } from './write-lanes.ts';

/** A witness is a proof only as a whole. Of a longer one, the table shows the start and the end. */
const OPERATIONS_MAX = 20;

/** What the run of a violation has stored about it. */
export interface DrawnWitness extends FindingStrips {
  /** Relative to the sweep's directory. */
  readonly run: string;
  readonly evidence: Evidence;
  readonly cause: string | undefined;
  readonly operations: readonly Operation[];
  /** All operations of the run. */
  readonly activity: readonly TimedOperation[];
}

export interface WitnessedSweep extends ReportedSweep, DrawnSweep {
  /** In the order of `shownViolations`; null where the run cannot be read. */
  readonly witnesses?: readonly (DrawnWitness | null)[];
}

interface Shown {
  readonly violation: Violation;
  readonly number: number;
  readonly heading: Markup;
  readonly witness: DrawnWitness | null;
}

/** Those that fail the gate, and then the accepted ones. */
export function shownViolations(
  sweep: Pick<ReportedSweep, 'results' | 'gate'>,
): readonly Violation[] {
  const { results } = sweep;
  return [...new Set([...newViolations(sweep), ...results.violations, ...otherIdsOf(results)])];
}

export function violationSections(
  sweep: WitnessedSweep,
  labels: PointLabels,
): { readonly failing: Content; readonly accepted: Content; readonly link: ViolationLink } {
  const violations = shownViolations(sweep);
  const failing = newViolations(sweep).length;
  const shown = violations.map((violation, index): Shown => {
    const witness = sweep.witnesses?.[index] ?? null;
    const [title] = textsOf(violation, witness?.evidence);
    const heading = markup`${index + 1}. ${index >= failing && '(accepted) '}${codeSpans(title)}`;
    return { violation, number: index + 1, heading, witness };
  });
  const sections = shown.map((each) => violationSection(each, sweep, labels));
  return {
    failing: [contents(shown), sections.slice(0, failing)],
    accepted: sections.slice(failing),
    link: (position) => {
      const number = violations.indexOf(sweep.results.violations[position - 1] as Violation) + 1;
      return markup`<a href="#violation-${number}">violation ${number}</a>`;
    },
  };
}

function contents(shown: readonly Shown[]): Content {
  const links = shown.map(
    ({ number, heading }) => markup`<li><a href="#violation-${number}">${heading}</a></li>`,
  );
  return links.length > 1 && markup`<nav aria-label="Violations"><ul>${links}</ul></nav>`;
}

function violationSection(
  { violation, number, heading, witness }: Shown,
  sweep: WitnessedSweep,
  labels: PointLabels,
): Markup {
  const own = 'run' in violation ? violation : null;
  const position = own ? sweep.results.violations.indexOf(own) : -1;
  const repeat = sweep.repeats[position] ?? null;
  const seen = own && firstSeenText(own);
  const fields = findingFields(violation, sweep.gate).filter(([name]) => name !== 'Cause');
  return markup`
<section class="violation" id="violation-${number}"><h2>${heading}</h2>
${causeBlock(own?.cause ?? witness?.cause)}
${own?.calls.length ? sequenceDiagram(own.calls, 'The calls of the failing request, from top to bottom.') : strips(witness, sweep)}
<dl class="account">${[
    entry('Anomaly', summariesOf(violation, witness).map(asStatement)),
    witness && !own?.damage && witnessEntries(witness),
    fieldEntries(fields),
    seen !== null && entry('Seen', [seen]),
    entry('Code', own?.site === undefined ? [] : [siteText(own.site)]),
    own === null
      ? witness && entry('Run', [runLink(witness.run, sweep)])
      : entry('Run', [
          markup`${runLink(own.run, sweep)}, after ${formatElapsed(own.foundAfterMs)}; ${codeSpans(confirmationText(own))}`,
        ]),
    own && planEntries(own, sweep.plans?.[position] ?? null),
  ]}</dl>
${own && [similarFaults(own.similar, labels), untestedFaults(own, labels)]}
${repeat !== null && markup`<div class="repeat"><h3>Repeat</h3><pre>${repeat}</pre></div>`}</section>`;
}

/** The changes of a footprint replace its summary. */
function summariesOf(violation: Violation, witness: DrawnWitness | null): readonly string[] {
  if ('run' in violation && violation.diagnosis) return diagnosisTexts(violation);
  const [, summary] = textsOf(violation, witness?.evidence);
  return summary === undefined || ('run' in violation && violation.damage) ? [] : [summary];
}

function strips(witness: DrawnWitness | null, sweep: WitnessedSweep): Content {
  if (witness === null) return nothing;
  const source = markup`Times are since the start of ${runLink(witness.run, sweep)}. `;
  return stripsFigure(witness, source, ({ span }) => writeLanes(witness.activity, span));
}

function witnessEntries({ operations, evidence: { log } }: DrawnWitness): Content {
  const hidden = Math.max(0, operations.length - OPERATIONS_MAX);
  const note = markup`<p class="hint">The first and the last operations; ${count(hidden, 'other is', 'others are')} in the run's report.</p>`;
  const table = operationsTable(operations.toSpliced(OPERATIONS_MAX / 2, hidden));
  return [
    operations.length > 0 && entry('History', [[table, hidden > 0 && note]]),
    log !== undefined &&
      entry('Log', [markup`${formatMoment(log.time)} ${log.node ?? ''} <code>${log.text}</code>`]),
  ];
}

export function similarFaults(similar: SweepViolation['similar'], labels: PointLabels): Content {
  return faultList(
    `Also observed after ${count(similar.length, 'similar fault')}`,
    similar,
    labels,
  );
}

function untestedFaults({ untested = [] }: SweepViolation, labels: PointLabels): Content {
  const title = `Not tested: ${count(untested.length, 'fault')} that could only repeat this violation`;
  return faultList(title, untested, labels);
}

function faultList(title: string, faults: SweepViolation['faults'], labels: PointLabels): Content {
  const items = faults.map((fault) => markup`<li>${codeSpans(labels.faults(fault))}</li>`);
  return (
    items.length > 0 &&
    markup`<details class="anomaly"><summary>${title}</summary><ul>${items}</ul></details>`
  );
}

/** A run of several scenarios may have ended before the last one, so `faults` decides which are listed. */
function planEntries({ faults, run }: SweepViolation, plan: ScenarioPlan | null): Content {
  if (plan === null) return nothing;
  const scenarios = faults.flatMap(({ point }, index) => {
    const params = plan.scenarios[index];
    if (params === undefined || point.kind !== 'events') return [];
    const lists = stepLists(params, point).map(
      ({ lead = '', steps }) =>
        markup`${codeSpans(lead)}<ol class="scenario-steps">${steps.map((step) => markup`<li>${codeSpans(step)}.</li>`)}</ol>`,
    );
    return faults.length === 1
      ? markup`${lists}`
      : markup`<details><summary>${point.scenario}</summary>${lists}</details>`;
  });
  return [
    entry('Steps', scenarios),
    entry('Plan', [markup`<a href="${plan.url}">${run}/plan.json</a>`]),
  ];
}

export function runLink(run: string, { linkOf }: DrawnSweep): Content {
  const link = linkOf(run);
  return link === null ? run : markup`<a href="${link}">${run}</a>`;
}
