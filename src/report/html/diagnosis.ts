// The diagnoses at the top of a report, for runs and for history files.

import type { Diagnosis } from '../../../checkers/checker.ts';
import type { RunResults } from '../../results/run.ts';
import { causeText } from '../../run/findings/findings.ts';
import { diagnosedFindings, occurrencesText, unclassifiedOf } from '../failure/diagnoses.ts';
import { causeBlock } from './finding.ts';
import { type Content, type Markup, markup } from './markup.ts';

/** Null without a diagnosis. */
export function diagnosisLead(results: RunResults): Content {
  const [first, ...others] = diagnosedFindings(results).map(({ diagnosis }) => diagnosis);
  if (first === undefined) return null;
  return [
    markup`<p class="lead">${diagnosisText(first)}</p>`,
    others.map((each) => markup`<p>Also found: ${diagnosisText(each)}</p>`),
    unclassifiedParagraphs(results),
  ];
}

export function unclassifiedParagraphs(results: RunResults): Content {
  return unclassifiedOf(results).map(
    ({ signature, summary }) =>
      markup`<p>Not classified: <code>${signature}</code>: ${summary}</p>${causeBlock(causeText(results, signature))}`,
  );
}

export function diagnosisText(diagnosis: Diagnosis): Markup {
  const { id, title, key, summary } = diagnosis;
  return markup`<code>${id}</code>: <b>${title}</b> <span class="hint">(${occurrencesText(diagnosis)})</span> <br>${key !== undefined && `On key ${key}: `}${summary.replace(/\.$/, '')}.`;
}
