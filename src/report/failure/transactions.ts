// What the transactional checkers tell beyond an anomaly's sentence: a cycle edge by edge, and
// which models it rules out.

import type { Anomaly } from '../../../checkers/checker.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { count } from '../../base/text.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { type Line, span } from '../line.ts';
import { nodeSuffixes } from '../operations.ts';

/** Lines of one cycle that are shown unless all are asked for. */
const LINES_MAX = 80;

/**
 * A cycle in words: its transactions, then why each comes before the next, a line each. Empty for
 * an anomaly that is none.
 */
export function cycleLines({ details }: Anomaly, showsAll: boolean, history: History = []): Line[] {
  if (!isObject(details)) return [];
  const lines = withNodes(textsOf(details['explanation']), history);
  const transactions = Array.isArray(details['cycle']) ? details['cycle'].length : 0;
  if (!showsAll) return clipped(lines, transactions);
  const neighbours = details['neighbours'];
  if (!isObject(neighbours)) return lines.map((line) => [line]);
  const between = withNodes(textsOf(neighbours['explanation']), history);
  return [...lines, 'Between transactions that are adjacent in time:', ...between].map((line) => [
    line,
  ]);
}

/** How a stored explanation introduces a transaction: `#4 (process 2`. */
const TRANSACTION = /^#(\d+) \(process \d+(?=\))/;

/** Checkers do not know nodes, so the report adds them to the explanation. */
function withNodes(lines: readonly string[], history: History): readonly string[] {
  const indices = lines.flatMap((line) => TRANSACTION.exec(line)?.[1] ?? []).map(Number);
  if (indices.length === 0) return lines;
  const on = nodeSuffixes(history, indices);
  return lines.map((line) => line.replace(TRANSACTION, (head, index) => head + on(Number(index))));
}

/**
 * Of a long cycle the first transactions and why each precedes the next, and the contradiction at
 * the end.
 */
function clipped(lines: readonly string[], middle: number): Line[] {
  const hidden = lines.length - LINES_MAX;
  if (hidden <= 0 || middle < LINES_MAX / 2) return lines.map((line) => [line]);
  const half = LINES_MAX / 2;
  return [
    ...lines.slice(0, half).map((line): Line => [line]),
    [span('dim', `  … and ${count(middle - half, 'more transaction')}`)],
    ...lines.slice(middle, middle + half).map((line): Line => [line]),
    [span('dim', `  … and ${count(lines.length - middle - half - 1, 'more step')}`)],
    ...lines.slice(-1).map((line): Line => [line]),
  ];
}

/** Models without a decision that are named; with --json there are all. */
const UNDECIDED_MAX = 6;

/** The reason given for a model that was not requested. Earlier releases stored the second form. */
const NOT_REQUESTED = new Set<string | undefined>(['it was not requested', 'it was not asked for']);

/**
 * How the models stand: the strongest that hold, the weakest that are refuted and by what, and what
 * was not decided. Empty where nothing was looked at.
 */
export function modelLines(results: RunResults): Line[] {
  return Object.values(results.checkers).flatMap(({ statistics }) => {
    if (!isObject(statistics) || !isObject(statistics['standings'])) return [];
    const standings = Object.entries(statistics['standings']).map(
      ([model, standing]): Standing => ({ ...(standing as JsonObject), model }),
    );
    const holding = textsOf(statistics['strongest']);
    const refuted = textsOf(statistics['refuted']).map((model) => {
      const by = standings.find((each) => each.model === model)?.by;
      return by === undefined ? model : `${model} by ${by}`;
    });
    const isComplete = standings.every(({ why }) => why === undefined);
    const title = isComplete ? 'strongest model that holds' : 'holds';
    return [
      ...modelsLine(title, holding, ', and all weaker models'),
      ...modelsLine('violated', refuted, ', and all stronger models'),
      ...undecidedLines(standings, holding.length + refuted.length > 0),
    ];
  });
}

interface Standing {
  readonly model: string;
  readonly by?: string;
  readonly why?: string;
}

/** Models that were not decided, by the reason; none where that is all there is to say. */
function undecidedLines(standings: readonly Standing[], isNews: boolean): Line[] {
  const byReason = new Map<string, string[]>();
  for (const { model, why } of isNews ? standings : []) {
    if (why === undefined || NOT_REQUESTED.has(why)) continue;
    byReason.set(why, [...(byReason.get(why) ?? []), model]);
  }
  return [...byReason].flatMap(([why, models]) => {
    const more = models.length - UNDECIDED_MAX;
    const shown = more > 1 ? models.slice(-UNDECIDED_MAX) : models;
    return modelsLine('undecided', shown, `${more > 1 ? ` and ${more} weaker` : ''}: ${why}`);
  });
}

function modelsLine(title: string, models: readonly string[], rest: string): Line[] {
  if (models.length === 0) return [];
  return [[span('dim', `${title}: `), models.join(', '), span('dim', rest)]];
}

function textsOf(value: Json | undefined): string[] {
  return Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];
}

function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
