// Replays a failure once before it is reported. An ordinary program can read something that the
// simulator does not control, such as a file of the host. Its violation is real all the same, but
// its seed may not reproduce it.

import { InterruptedError, messageOf } from '../base/errors.ts';
import { clip } from '../base/text.ts';
import { formatOp } from '../history/jsonl.ts';
import { LONG_HISTORY_EVENTS } from '../history/long-history.ts';
import { hasOrdinaryPrograms } from '../registry/node-kind.ts';
import type { Registry } from '../registry/registry.ts';
import type { RunResults } from '../results/run.ts';
import { signatureOf } from '../run/findings/signature.ts';
import { judgeRun } from '../run/judging/verdict.ts';
import { updateResults, withWarnings } from '../run/judging/warnings.ts';
import { partsOf } from '../run/parts.ts';
import type { RunOutcome, RunSpec } from '../run/types.ts';
import { hasUndecidedCheck } from '../verdict/run-facts.ts';
import { sortRunResults } from '../verdict/weight.ts';
import { compareHistories } from './compare-histories.ts';
import type { SeedResult } from './seed-job.ts';
import { type SimulateOptions, simulate } from './simulate.ts';

export type Found = Pick<SeedResult, 'signature' | 'text' | 'nondeterminism' | 'outcome'>;

export interface ConfirmOptions extends SimulateOptions {
  /** The result of the same spec in a search, which has replayed it already. */
  readonly found?: Found | undefined;
  /** A stored run with more events is not replayed, because that would double its duration. */
  readonly replayedEventsMax?: number;
}

interface Recorded {
  readonly outcome: RunOutcome;
  /** Empty if the run is too long to replay. */
  readonly lines: readonly string[];
  readonly isLong: boolean;
}

const EVENT_CHARACTERS_MAX = 240;
const PREFIX = 'the simulation is not deterministic: ';

export function runsOrdinaryPrograms(spec: RunSpec, registry: Registry): boolean {
  return hasOrdinaryPrograms(partsOf(spec, registry).system);
}

/** Like `simulate`, but adds the doubt `nondeterminism` if a violation does not repeat exactly. */
export async function simulateAndConfirm(
  spec: RunSpec,
  options: ConfirmOptions,
): Promise<RunOutcome> {
  if (!runsOrdinaryPrograms(spec, options.registry)) return simulate(spec, options);
  const first = await record(spec, options);
  const { outcome } = first;
  if (options.found === undefined && first.isLong && outcome.results.verdict === 'invalid')
    return withoutReplay(outcome, options);
  const text =
    options.found === undefined
      ? await replayDifference(first, options)
      : searchDifference(options.found, outcome.results);
  return text === undefined ? outcome : withNondeterminism(outcome, text, options);
}

async function record(spec: RunSpec, options: ConfirmOptions): Promise<Recorded> {
  const { directory, replayedEventsMax = LONG_HISTORY_EVENTS } = options;
  let isLong = false;
  const lines: string[] = [];
  const outcome = await simulate(spec, {
    ...options,
    observer: {
      ...options.observer,
      op(op) {
        isLong = directory !== undefined && op.index >= replayedEventsMax;
        if (isLong) lines.length = 0;
        else lines.push(formatOp(op));
        options.observer?.op?.(op);
      },
    },
  });
  return { outcome, lines, isLong };
}

/** Never rejects, so that nothing that happens in the replay can hide the violation. */
async function replayDifference(
  first: Recorded,
  { registry, signal, observer }: SimulateOptions,
): Promise<string | undefined> {
  const { spec, results } = first.outcome;
  if (results.verdict !== 'invalid') return undefined;
  observer?.phase?.('check', 'replaying the failure');
  try {
    return differenceOf(
      first,
      await record(spec, { registry, tally: false, ...(signal && { signal }) }),
    );
  } catch (error) {
    if (error instanceof InterruptedError || signal?.aborted === true) return undefined;
    return `${PREFIX}a replay failed: ${messageOf(error)}`;
  }
}

function differenceOf(first: Recorded, second: Recorded): string | undefined {
  const comparison = compareHistories(first.lines, second.lines);
  if (!comparison.same) {
    const [before, after] = excerpts(comparison.stored, comparison.replayed);
    return `${PREFIX}event ${comparison.index} was ${before}, but in a replay it was ${after}`;
  }
  const { results } = second.outcome;
  const signature = signatureOf(results);
  // A checker's time limit is real time, so reaching it says nothing about the simulation.
  if (signature === signatureOf(first.outcome.results) || hasUndecidedCheck(results))
    return undefined;
  return `${PREFIX}a replay had the same history, but found ${signature ?? 'no violation'}`;
}

/** Shortens two long events so that their first difference stays visible. */
function excerpts(first: string | null, second: string | null): readonly string[] {
  let common = 0;
  while (first?.[common] !== undefined && first[common] === second?.[common]) common++;
  const start = common < EVENT_CHARACTERS_MAX * 0.75 ? 0 : common - EVENT_CHARACTERS_MAX / 4;
  return [first, second].map((line) =>
    line === null
      ? 'absent'
      : `${start > 0 ? '…' : ''}${clip(line.slice(start), EVENT_CHARACTERS_MAX)}`,
  );
}

function searchDifference(found: Found, results: RunResults): string | undefined {
  const signature = signatureOf(results);
  if (signature === found.signature || hasUndecidedCheck(results)) return found.nondeterminism;
  const before = found.signature === null ? 'no violation' : `${found.signature} (${found.text})`;
  const text = `the search found ${before}, but this run of the same seed found ${signature ?? 'no violation'}`;
  return found.nondeterminism === undefined
    ? `${PREFIX}${text}`
    : `${found.nondeterminism}; ${text}`;
}

function withNondeterminism(
  outcome: RunOutcome,
  text: string,
  { observer }: SimulateOptions,
): RunOutcome {
  const doubts = [{ code: 'nondeterminism', text } as const, ...outcome.results.doubts];
  const { verdict } = judgeRun(outcome.results.checkers, doubts);
  return updateResults(outcome, sortRunResults({ ...outcome.results, verdict, doubts }), observer);
}

function withoutReplay(outcome: RunOutcome, { observer }: SimulateOptions): RunOutcome {
  const text =
    'a long run is not replayed automatically; use ordeal replay to check that it reproduces';
  observer?.warning?.(text);
  const results = withWarnings(outcome.results, [{ code: 'not-replayed', text }]);
  return updateResults(outcome, results, observer);
}
