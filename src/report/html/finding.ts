// The beginning of a finding in the report of a run or a sweep: its cause and its strips.

import { count } from '../../base/text.ts';
import type { Finding } from '../failure/anomaly-details.ts';
import { type Lane, stripDrawing } from './drawings/strip.ts';
import { type Content, markup } from './markup.ts';
import type { FindingStrips, Strip } from './report-data.ts';

export function findingId({ checker, anomaly, diagnosis }: Finding): string {
  return diagnosis?.id ?? `${checker}/${anomaly.kind}`;
}

/** A cause can quote a node's log, so even its backticks stay text. */
export function causeBlock(text: string | undefined): Content {
  return text ? markup`<p class="cause"><b>Cause</b> <span>${text}</span></p>` : null;
}

/** `source` says where the strips come from. */
export function stripsFigure(
  drawn: FindingStrips | null | undefined,
  source: Content = null,
  otherLanes: (strip: Strip) => readonly Lane[] = () => [],
): Content {
  if (!drawn?.strips.length) return null;
  const drawings = drawn.strips.map((strip) => stripDrawing(strip, otherLanes(strip)));
  return markup`<figure class="strips">${drawings}<figcaption>${source}${legendOf(drawn)}</figcaption></figure>`;
}

function legendOf({ strips, omitted }: FindingStrips): string {
  const marks = strips.flatMap((strip) => strip.marks);
  const operations = marks.filter(({ index }) => index !== undefined);
  const place = operations.some(({ node }) => node !== undefined)
    ? ', below the node to which it was sent.'
    : '; the run did not record their nodes.';
  const hidden = [
    omitted.marks > 0 &&
      count(omitted.marks, 'other part of the witness', 'other parts of the witness'),
    omitted.faults > 0 && count(omitted.faults, 'other fault'),
  ].filter(Boolean);
  return [
    operations.length > 0 && `Each operation of the witness is a line that ends in ●${place}`,
    operations.length === 0 && marks.length > 0 && '● marks the violation.',
    marks.length + omitted.marks === 0 && 'This finding names no operation and no time.',
    strips.some(({ states }) => states.length > 0) &&
      'Roles are polled, so a change can appear late.',
    strips.length > 1 && 'The time between the strips is left out.',
    hidden.length > 0 && `Not drawn: ${hidden.join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
