// The full result of a sweep for a terminal. Without `--verbose`, screen/ prints a summary instead.

import { ruleText } from '../../../nemeses/scenario/words.ts';
import { displayWidth } from '../../base/display-width.ts';
import { count } from '../../base/text.ts';
import { coverageLimits, otherNotes } from '../../sweep/coverage-limits.ts';
import { otherIdsOf } from '../../sweep/outcome.ts';
import { PointLabels } from '../../sweep/point-labels.ts';
import type { SweepResults, SweepViolation, SweptPoint } from '../../sweep/types.ts';
import { describeMap } from '../../system/cluster-map.ts';
import { shownLimits } from '../../verdict/limits.ts';
import { idOf } from '../../verdict/outcome.ts';
import { levelSize } from '../../verdict/untested/levels.ts';
import { siteText } from '../failure/call-sites.ts';
import { limitsSuffix, reasonHints, suggestionLines } from '../gate.ts';
import { indent, type Line, span } from '../line.ts';
import type { NextStep } from '../next-step.ts';
import { activeCheckers, idleTexts } from '../overview/idle-checkers.ts';
import { reasonLine, warningLine } from '../overview/run-warnings.ts';
import { checkersLine } from '../terminal/terminal.ts';
import {
  acceptedOf,
  diagnosisTexts,
  type Field,
  findingFields,
  findingSummaries,
  headlineOf,
  isAccepted,
  OTHERS_TITLE,
  openFindings,
  REVIEW_TITLE,
  reasonsOf,
  UNTESTED_TITLE,
  withNewFirst,
} from './findings.ts';
import type { RunDetails } from './screen/types.ts';
import { evidenceLines, newViolations } from './screen/violations.ts';
import {
  actionSummaries,
  coverageText,
  effectsWith,
  eventPoints,
  type ShownStatus,
  scenarioPoints,
  sizeText,
  statuses,
  statusTexts,
  talliesOf,
  tallyText,
  violationNumbers,
} from './tallies.ts';
import {
  confirmationText,
  delayedText,
  factTexts,
  firstSeenText,
  leaderLossText,
  levelResultText,
  type PrintedSweep,
  RECOVERIES_TITLE,
  type ReportedSweep,
  restrictionText,
  SUSPECTS_TITLE,
  shortenedText,
  styleOf,
} from './words.ts';
import { sharedGuaranteeTexts, workloadsText } from './workload-words.ts';

/** The parts that the summary has too. */
interface Extras {
  readonly evidence?: RunDetails['evidence'];
  readonly steps?: readonly NextStep[];
}

export function terminalSweep(
  stored: PrintedSweep,
  { evidence = [], steps = [] }: Extras = {},
): Line[] {
  const sweep = withNewFirst(stored);
  const { results, directory, page, resume, extend } = sweep;
  const labels = new PointLabels(results.points);
  const blocks: Line[][] = [
    headLines(sweep),
    ...results.violations.map((violation, index) =>
      violationLines(violation, index, sweep, labels),
    ),
    titled(OTHERS_TITLE, briefLines(otherIdsOf(results), sweep)),
    ...newViolations(sweep).map((violation, index) => {
      const own = evidence[index];
      const hasDamage = 'damage' in violation && violation.damage !== undefined;
      return own && !hasDamage ? titled(`Evidence of ${idOf(violation)}`, evidenceLines(own)) : [];
    }),
    titled(REVIEW_TITLE, reviewLines(sweep, labels)),
    titled(UNTESTED_TITLE, briefLines(openFindings(sweep).untested, sweep)),
    titled(
      'Accepted',
      briefLines(
        acceptedOf(sweep.gate).filter(({ kind }) => kind !== 'violation'),
        sweep,
      ),
    ),
    titled(
      RECOVERIES_TITLE,
      (results.failedRecoveries ?? []).map((text) => [text]),
    ),
    titled(
      SUSPECTS_TITLE,
      (results.suspects ?? []).map((text) => [text]),
    ),
    titled('Scenarios', scenarioLines(results)),
    titled('Events', eventLines(results)),
    titled('Races', raceLines(results)),
    titled('Actions', actionLines(results)),
    titled('Levels', levelLines(results)),
    ...statuses.map((status) => pointLines(results, status, labels)),
    otherNotes(results).map((text) => [span('dim', 'note: '), text]),
    suggestionLines(sweep.gate),
  ];
  return [
    ...blocks.flatMap((lines) => (lines.length === 0 ? [] : [...lines, []])),
    [span('heading', 'Files'), `   ${directory}`],
    ...(page === null ? [] : [[span('heading', 'Report'), `  ${page}`]]),
    ...steps.map(({ label, command }) => [
      span('heading', label.padEnd(8)),
      span('command', command),
    ]),
    ...(resume === null ? [] : [[span('heading', 'Resume'), '  ', span('command', resume)]]),
    ...(extend === null ? [] : [[span('heading', 'Extend'), '  ', span('command', extend)]]),
  ];
}

function headLines(sweep: ReportedSweep): Line[] {
  const { results } = sweep;
  const headline = headlineOf(sweep);
  const loss = leaderLossText(results);
  const timeouts = shortenedText(results);
  const workloads = workloadsText(results);
  const details: Line[] = [
    results.cluster ? [`cluster: ${describeMap(results.cluster)}`] : [],
    loss === null ? [] : [`downtime: ${loss}`],
    timeouts === null ? [] : [`timeouts: ${timeouts}`],
    [coverageText(results)],
    ...findingSummaries(sweep).map((text) => [text]),
    checkersLine(
      activeCheckers(results.checkers, results.idleCheckers),
      sweep.gate?.status === 'known',
    ),
    ...idleTexts(results.idleCheckers).map((text) => [text]),
    workloads === null ? [] : [`workloads: ${workloads}`],
    ...sharedGuaranteeTexts(results).map((text) => [`checked: ${text}`]),
    ...reasonsOf(sweep).map(reasonLine),
    ...reasonHints(sweep.gate).map((text) => [text]),
    ...shownLimits(coverageLimits(results)).map(warningLine),
  ];
  return [
    [
      span(headline.style, headline.word),
      `  ${headline.text}`,
      span(
        'unknown',
        restrictionText(results) + limitsSuffix(headline.word, coverageLimits(results)),
      ),
      span('dim', ` (${factTexts(results).join(', ')})`),
    ],
    ...details.filter((line) => line.length > 0).map((line) => indent(line, 2)),
  ];
}

function violationLines(
  violation: SweepViolation,
  index: number,
  { repeats, plans, gate }: ReportedSweep,
  labels: PointLabels,
): Line[] {
  const { text, summary, isConfirmed, similar, run, site } = violation;
  const repeat = repeats[index] ?? null;
  const plan = plans?.[index] ?? null;
  const seen = firstSeenText(violation);
  const label = `${index + 1}. `;
  const details: Line[] = [
    ...diagnosisTexts(violation).map((each) => [each]),
    ...((violation.diagnosis ?? violation.damage) === undefined ? [[summary]] : []),
    ...fieldLines(findingFields(violation, gate)),
    ...(site === undefined ? [] : [[siteText(site)]]),
    [span(isConfirmed ? 'dim' : 'unknown', `${confirmationText(violation)} (${run})`)],
    ...(seen ? [[span('dim', `seen ${seen}`)]] : []),
    // The other scenarios have no confirmation, and may not have been reached.
    ...similar.map(({ point, effect }) =>
      point.phase === 'scenario'
        ? [span('dim', 'also seen with '), `scenario ${point.scenario}`]
        : [
            span('dim', point.kind === 'events' ? 'also seen when ' : 'also if '),
            labels.faults({ point, effect }),
          ],
    ),
    ...(violation.untested ?? []).map((fault) => [
      span('unknown', 'not tested: '),
      labels.faults(fault),
    ]),
    ...(plan === null ? [] : [[span('heading', 'Plan'), `    ${plan.path}`]]),
    ...(repeat === null ? [] : [[span('heading', 'Repeat'), '  ', span('command', repeat)]]),
  ];
  return [
    isAccepted(idOf(violation), gate)
      ? [span('dim', `${label}(accepted) `), text]
      : [span('invalid', label), span('strong', text)],
    ...details.map((line) => indent(line, label.length)),
  ];
}

function fieldLines(fields: readonly Field[]): Line[] {
  const names = fields.map(([name]) => name);
  return fields.flatMap(([name, lines]) =>
    lines.map((text, index) => [span('dim', padded(index === 0 ? name : '', names)), text]),
  );
}

function briefLines(
  findings: readonly { readonly signature: string; readonly text: string }[],
  { gate }: ReportedSweep,
): Line[] {
  return findings.flatMap((finding) => [
    [finding.text],
    ...fieldLines(findingFields(finding, gate)).map((line) => indent(line, 2)),
  ]);
}

function reviewLines(sweep: ReportedSweep, labels: PointLabels): Line[] {
  return openFindings(sweep).review.flatMap((finding): Line[] => [
    ...briefLines([finding], sweep),
    ...finding.similar.map((fault) => [span('dim', '  also if '), labels.faults(fault)]),
  ]);
}

function actionLines(results: SweepResults): Line[] {
  const actions = actionSummaries(results);
  const names = actions.map(({ name }) => name);
  return actions.map(({ name, points, violations }) => [
    padded(name, names),
    count(points.length, 'point'),
    ...tallySpans(points),
    violationsText(violations),
  ]);
}

/** One line for each status. */
function scenarioLines(results: SweepResults): Line[] {
  const scenarios = scenarioPoints(results);
  const rules = scenarios.flatMap(({ point }): Line[] => {
    const rule = ruleText(point);
    return rule ? [[span('dim', `${point.scenario} ${rule}`)]] : [];
  });
  const tallies = talliesOf(scenarios).map((tally): Line => {
    const head = span(styleOf(tally.status), tallyText(tally));
    const names = scenarios
      .filter((swept) => effectsWith(swept, tally.status).length > 0)
      .map(
        ({ point: { id, scenario } }) =>
          scenario + violationsText(violationNumbers(results, ({ point }) => point.id === id)),
      );
    return [head, `: ${names.join(', ')}`];
  });
  return [...tallies, ...rules];
}

function eventLines(results: SweepResults): Line[] {
  const events = eventPoints(results, 'event');
  if (events.length === 0) return [];
  const violations = violationNumbers(results, ({ point }) => point.phase === 'event');
  return [[sizeText(events, 'event'), ...tallySpans(events), violationsText(violations)]];
}

function raceLines(results: SweepResults): Line[] {
  const races = eventPoints(results, 'race');
  const names = [...new Set(races.map(({ point }) => point.scenario))];
  const lines = names.map((name): Line => {
    const own = races.filter(({ point }) => point.scenario === name);
    const violations = violationNumbers(
      results,
      ({ point }) => point.kind === 'events' && point.scenario === name,
    );
    return [
      padded(name, names),
      count(own.length, 'race'),
      ...tallySpans(own),
      violationsText(violations),
    ];
  });
  const delayed = delayedText(results);
  return delayed === null ? lines : [...lines, [delayed]];
}

function tallySpans(points: readonly SweptPoint[]): Line {
  return talliesOf(points).flatMap((tally, index) => [
    index === 0 ? ': ' : ', ',
    span(styleOf(tally.status), tallyText(tally)),
  ]);
}

function violationsText(numbers: readonly number[]): string {
  if (numbers.length === 0) return '';
  return ` (violation${numbers.length === 1 ? '' : 's'} ${numbers.join(', ')})`;
}

function levelLines({ levels = [] }: SweepResults): Line[] {
  const names = levels.map(({ level }) => level);
  return levels.map((each) => [
    padded(each.level, names),
    span(styleOf(each.result), padded(levelResultText(each), levels.map(levelResultText))),
    levelSize(each),
  ]);
}

function pointLines({ points }: SweepResults, status: ShownStatus, labels: PointLabels): Line[] {
  const lines = points.flatMap((swept): Line[] => {
    const effects = effectsWith(swept, status);
    if (effects.length === 0 || swept.point.phase === 'scenario') return [];
    return [[span('dim', swept.point.id), `  ${labels.point(swept.point)}: ${effects.join(', ')}`]];
  });
  const heading = statusTexts[status].replace(/^./, (letter) => letter.toUpperCase());
  return titled(heading, lines);
}

function titled(heading: string, lines: readonly Line[]): Line[] {
  if (lines.length === 0) return [];
  return [[span('heading', heading)], ...lines.map((line) => indent(line, 2))];
}

/** Pads a cell to the width of its column, and adds the gap to the next one. */
function padded(text: string, column: readonly string[]): string {
  return (
    text +
    ' '.repeat(Math.max(...column.map((cell) => displayWidth(cell))) - displayWidth(text) + 2)
  );
}
