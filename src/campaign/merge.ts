// From the blobs of shards to the result that one machine would have had.

import { InputError } from '../base/errors.ts';
import { findingsOf, idOf, signaturesOf } from '../verdict/outcome.ts';
import type { Blob } from './blob.ts';
import { outcomeOfEnd } from './run-end.ts';
import type { Attempt, CampaignPlan, CellResult, RunEnd } from './types.ts';

export interface NamedBlob {
  /** For complaints. */
  readonly path: string;
  readonly blob: Blob;
}

export interface Merged {
  readonly plan: CampaignPlan;
  /** In the order of the plan; a cell that no blob has did not run. */
  readonly results: readonly CellResult[];
  /** The earliest. */
  readonly startedAt: string;
  /** The longest. */
  readonly wallMs: number;
}

/**
 * Throws an `InputError` where blobs are of different plans (or not of `wanted`), or contradict
 * each other.
 */
export function mergeBlobs(blobs: readonly NamedBlob[], wanted: string | null = null): Merged {
  const [first] = blobs;
  if (first === undefined) throw new InputError({ message: 'no blobs to merge' });
  const { plan } = first.blob;
  const known = new Set(plan.cells.map(({ id }) => id));
  const found = new Map<string, { readonly path: string; readonly result: CellResult }>();
  for (const { path, blob } of blobs) {
    if (blob.plan.hash !== (wanted ?? plan.hash)) {
      throw new InputError({
        message: `${path}:1: plan mismatch: expected ${(wanted ?? plan.hash).slice(0, 12)} (from ${wanted === null ? first.path : 'this campaign'}), got ${blob.plan.hash.slice(0, 12)}`,
        hint: 'all shards must run the same file with the same version of Ordeal',
      });
    }
    for (const result of blob.results) {
      if (!known.has(result.id)) {
        throw new InputError({ message: `${path}:1: cell ${result.id} is not in the plan` });
      }
      const before = found.get(result.id);
      found.set(
        result.id,
        before === undefined ? { path, result } : reconcile(before, path, result),
      );
    }
  }
  return {
    plan,
    results: plan.cells.map(
      ({ id }) => found.get(id)?.result ?? { id, ran: false, reason: 'no-blob' },
    ),
    startedAt: blobs.map(({ blob }) => blob.startedAt).sort()[0] ?? '',
    wallMs: Math.max(...blobs.map(({ blob }) => blob.wallMs)),
  };
}

/** A cell may be there twice where it says the same, or where one of them did not run. */
function reconcile(
  before: { readonly path: string; readonly result: CellResult },
  path: string,
  result: CellResult,
): { readonly path: string; readonly result: CellResult } {
  if (!result.ran) return before;
  if (!before.result.ran) return { path, result };
  const [a, b] = [before.result, result].map((each) =>
    each.ran ? each.attempts.map(({ end }) => gist(end)).join() : '',
  );
  if (a === b) {
    if (diagnosesOf(before.result.attempts) === diagnosesOf(result.attempts)) return before;
    // A narrow entry may accept only one of them.
    const attempts = [...before.result.attempts, ...result.attempts];
    return { ...before, result: { ...before.result, attempts } };
  }
  throw new InputError({
    message: `${path}:1: conflicting results for cell ${result.id}: ${b} here, but ${a} in ${before.path}`,
    hint: 'pass one blob per shard, all from the same run of the campaign',
  });
}

function diagnosesOf(attempts: readonly Attempt[]): string {
  const findings = attempts.flatMap(({ end }) =>
    end.kind === 'judged' ? (end.violations ?? outcomeOfEnd(end).violations) : [],
  );
  return JSON.stringify(findings.map((each) => [idOf(each), each.faultKinds]));
}

/** Names everything that a broad entry would have to accept. */
function gist(end: RunEnd): string {
  if (end.kind !== 'judged') return end.kind;
  const outcome = outcomeOfEnd(end);
  const findings = findingsOf(outcome)
    .filter(({ kind }) => kind !== 'review')
    .flatMap((each) => signaturesOf(each).map((name) => [name, ...(each.actions ?? [])].join(' ')));
  if (findings.length === 0) return end.verdict;
  const names = new Set([...findings, ...outcome.gaps.map(({ code }) => code)]);
  return `${end.verdict} (${[...names].join(', ')})`;
}
