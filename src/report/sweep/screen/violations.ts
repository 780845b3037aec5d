// The violations in the summary of a sweep. The worst comes first.

import { HYPOTHESES, hypothesesOf, titleOf } from '../../../../checkers/diagnosis/hypotheses.ts';
import { asStatement } from '../../../../checkers/diagnosis/summary.ts';
import { formatMoment } from '../../../base/duration.ts';
import { clip } from '../../../base/text.ts';
import { otherIdsOf } from '../../../sweep/outcome.ts';
import type { OtherViolation, SweepViolation } from '../../../sweep/types.ts';
import { idOf } from '../../../verdict/outcome.ts';
import type { WitnessEvent } from '../../failure/witness.ts';
import { acceptanceText } from '../../findings.ts';
import { type Line, span } from '../../line.ts';
import { diagnosisTexts } from '../findings.ts';
import { confirmationText, firstSeenText, type ReportedSweep } from '../words.ts';
import { isOfApplication, stepLines } from './application.ts';
import { clipMiddle, withShortNames } from './long-text.ts';
import { labelled, TEXT_COLUMNS } from './rows.ts';
import type { Evidence, RunDetails } from './types.ts';

export type Violation = SweepViolation | OtherViolation;

/** A check of an application can quote any number of rows, or a whole response. */
const SUMMARY_LENGTH_MAX = 3 * TEXT_COLUMNS;

/** A witness is a proof only as a whole, and nearly all have at most this many operations. */
const WHOLE_MAX = 8;

/** Of a longer witness: two for the cause at its start, and two for the symptom at its end. */
const EXCERPT = 4;

/** The violations that fail the gate, the most harmful first. */
export function newViolations({
  results,
  gate,
}: Pick<ReportedSweep, 'results' | 'gate'>): readonly Violation[] {
  const isNew = (violation: Violation): boolean =>
    gate?.findings.some((each) => idOf(each) === idOf(violation) && !each.isAccepted) ?? true;
  return [...results.violations, ...otherIdsOf(results)]
    .filter(isNew)
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** An ambiguous id ranks between its hypotheses. Crashes and the like rank just before stale reads. */
function rankOf(violation: Violation): number {
  const order = Object.keys(HYPOTHESES);
  const ranks = hypothesesOf(idOf(violation)).map((name) => order.indexOf(name));
  if (ranks.length === 0) return order.indexOf('stale-read') - 0.5;
  return ranks.reduce((sum, rank) => sum + rank) / ranks.length;
}

export function violationLines(
  sweep: ReportedSweep,
  evidence: RunDetails['evidence'] = [],
): readonly Line[] {
  const advised = new Set<string>();
  const isApplication = isOfApplication(sweep.results);
  return newViolations(sweep).flatMap((violation, index): Line[] => {
    // The operations of a footprint are Ordeal's own reads, and its changes say more.
    const own = 'damage' in violation && violation.damage ? undefined : evidence[index];
    const [title, summary] = isApplication
      ? applicationTextsOf(violation, own)
      : textsOf(violation, own);
    const advice = (violation.advice ?? []).filter((text) => !advised.has(text));
    for (const text of advice) advised.add(text);
    const gated = sweep.gate?.findings.find(
      (each) => idOf(each) === idOf(violation) && !each.isAccepted,
    );
    const seen = 'run' in violation && firstSeenText(violation);
    const expired = gated && acceptanceText(gated);
    return [
      [span('invalid', `${index + 1}. `), span('strong', title)],
      ...(summary ? [[`  ${asStatement(summary)}`]] : []),
      ...(violation.cause ? [labelled('cause', violation.cause)] : []),
      ...(own ? evidenceLines(own) : []),
      ...(isApplication && 'run' in violation ? stepLines(violation, sweep.results) : []),
      ...advice.map((text) => labelled('advice', text)),
      ...(seen ? [labelled('seen', seen)] : []),
      labelled('id', idText(violation)),
      ...(expired ? [labelled('known', expired, 'unknown')] : []),
    ];
  });
}

export function textsOf(
  violation: Violation,
  evidence: Evidence | undefined,
): readonly [title: string, summary?: string] {
  if ('run' in violation) return [violation.text, (violation.diagnosis ?? violation).summary];
  if (evidence?.diagnosis) return [evidence.diagnosis.title, evidence.diagnosis.summary];
  const hypotheses = hypothesesOf(idOf(violation));
  return [hypotheses.length > 0 ? titleOf(hypotheses) : violation.text];
}

/** Such a title names the check, and not the diagnosis. The changes of a footprint replace the summary. */
function applicationTextsOf(
  violation: Violation,
  evidence: Evidence | undefined,
): readonly [title: string, summary?: string] {
  const short = (text: string): string => clipMiddle(withShortNames(text), SUMMARY_LENGTH_MAX);
  const [title, summary] = textsOf(violation, evidence);
  if (!('run' in violation)) return summary ? [short(title), short(summary)] : [short(title)];
  if (violation.damage !== undefined) return [withShortNames(title)];
  return [withShortNames(title), short(diagnosisTexts(violation)[0] ?? violation.summary)];
}

function idText(violation: Violation): string {
  const others = violation.alsoFits ? ` (also fits ${violation.alsoFits.join(', ')})` : '';
  const seen = 'run' in violation ? `; ${confirmationText(violation)} (${violation.run})` : '';
  return idOf(violation) + others + seen;
}

export function evidenceLines({ operations, log }: Evidence): readonly Line[] {
  const hidden = operations.length > WHOLE_MAX ? operations.length - EXCERPT : 0;
  const texts = operations.map(eventText);
  const rest = `… ${hidden} more operations of this witness, listed as ops in the run's results.json`;
  if (hidden > 0) texts.splice(EXCERPT / 2, hidden, rest);
  return [
    ...texts.map((text, index) => labelled(index === 0 ? 'history' : '', text)),
    ...(log ? [labelled('log', clip(eventText(log), TEXT_COLUMNS))] : []),
  ];
}

function eventText({ time, node, text }: WitnessEvent): string {
  return [formatMoment(time), node, text].filter(Boolean).join('  ');
}
