// The result of a verification for a terminal.

import { intervalText, type Proportion } from '../../base/proportion.ts';
import { count } from '../../base/text.ts';
import { limitsSuffix } from '../../report/gate.ts';
import { type Line, span } from '../../report/line.ts';
import { closestTo, likenessOf } from '../../run/findings/same-bug.ts';
import { codedText, warningText } from '../../verdict/coded-text.ts';
import type { Gated } from '../../verdict/gate.ts';
import { idOf } from '../../verdict/outcome.ts';
import type { AssessedTrial, Verification } from '../../verify/types.ts';

/** What `--json` prints besides the gate's fields. docs/reference/verify.md describes it. */
export interface VerifyDocument {
  readonly answer: Verification['answer'];
  readonly id: string;
  readonly signature: string;
  readonly system: string;
  readonly confidence: number | null;
  readonly excludedRate: number | null;
  readonly rate: Proportion;
  readonly needed: number;
  readonly passed: number;
  readonly failed: number;
  readonly source: string;
  readonly otherIds: readonly string[];
  readonly regression: string | null;
  readonly repeat: string;
  readonly durationMs: number;
  readonly trials: readonly (Omit<AssessedTrial, 'outcome'> & {
    readonly ids: readonly string[];
  })[];
}

export function verificationLines(document: VerifyDocument, gated: Gated): readonly Line[] {
  const { regression, repeat, trials } = document;
  const failing = trials.find(({ result }) => result === 'failed')?.directory;
  return [
    headline(document, gated),
    ...[...findingTexts(document, gated), ...details(document, gated)].map((text) => [`  ${text}`]),
    [],
    ...(failing ? [[span('heading', 'Files'), `   ${failing}`]] : []),
    ...(regression ? [[span('heading', 'Test'), `    ${regression}`]] : []),
    [span('heading', 'Repeat'), '  ', span('command', repeat)],
  ];
}

export function rateText(rate: Proportion): string {
  if (rate.of === 0) return 'its rate was never measured';
  return `it recurred in ${rate.hits} of ${count(rate.of, 'earlier trial')} ${intervalText(rate)}`;
}

function headline(document: VerifyDocument, gated: Gated): Line {
  const { status, limits, warnings = [], findings } = gated;
  const { answer, id, system, passed, failed, confidence } = document;
  const trials = `${count(passed + failed, 'conclusive trial')} of ${system}`;
  if (answer === 'still-there')
    return [span('invalid', 'still there'), `  ${id} occurred in ${failed} of ${trials}`];
  const sure = confidence === null ? '' : ` (${Math.floor(confidence * 1000) / 10} % confidence)`;
  const text = `${id} did not occur in ${trials}${sure}`;
  const unaccepted = findings.filter(({ kind, isAccepted }) => kind === 'violation' && !isAccepted);
  const form = closestTo(document, unaccepted, 'tied');
  if (status === 'invalid' && form !== undefined)
    return [span('invalid', 'invalid'), `  ${idOf(form)} occurred in ${system}, and may be ${id}`];
  if (status === 'invalid')
    return [span('invalid', 'invalid'), `  another violation occurred; ${text}`];
  if (answer === 'could-not-tell')
    return [span('unknown', 'could not tell'), `  whether ${id} is gone from ${system}`];
  return [
    span('valid', 'gone'),
    `  ${text}`,
    span('unknown', limitsSuffix(status, [...limits, ...warnings])),
  ];
}

/** One for each id, with an occurrence that is not accepted if there is one. */
function findingTexts(document: VerifyDocument, { findings }: Gated): string[] {
  const { id: wanted, trials } = document;
  const sorted = findings.toSorted((a, b) => Number(a.isAccepted) - Number(b.isAccepted));
  return sorted.flatMap((finding) => {
    const id = idOf(finding);
    if (finding !== sorted.find((each) => idOf(each) === id)) return [];
    if (id === wanted) return finding.text;
    const run = trials.find(({ ids }) => ids.includes(id))?.directory;
    const isWanted = likenessOf(finding, document) === 'narrower';
    const label = isWanted ? 'found as' : finding.isAccepted ? 'accepted' : 'also found';
    return `${label}: ${id}: ${finding.text}${run ? ` (${run})` : ''}`;
  });
}

function details(document: VerifyDocument, { gaps, limits, ending }: Gated): readonly string[] {
  const { answer, rate, excludedRate, trials, otherIds } = document;
  const reasons = trials.flatMap(({ reason }) => reason ?? []);
  const caveats = [...gaps.map(codedText), ...limits.map(warningText)];
  const texts = answer === 'still-there' ? [] : [...caveats, rateText(rate)];
  if (excludedRate !== null)
    texts.push(
      `not ruled out: a rarer form, in less than ${Math.ceil(excludedRate * 100)} % of runs`,
    );
  if (reasons.length > 0 && answer !== 'could-not-tell')
    texts.push(`${count(reasons.length, 'inconclusive trial')} did not count: ${reasons[0]}`);
  if (ending === 'time-limit')
    texts.push('raise --budget, or shrink the run on the unfixed code to need fewer trials');
  if (otherIds.length > 0) texts.push(`not verified (use --id): ${otherIds.join(', ')}`);
  return texts;
}
