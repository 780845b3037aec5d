// Which cells of a plan a machine has. Cells of each runtime are dealt out in turn, each runtime
// starting where the one before it stopped, so that no machine gets all the slow ones.

import type { PlannedCell, Shard } from './types.ts';

/** The cells of one shard, in the order of the plan. All shards together hold each cell once. */
export function cellsOfShard(
  cells: readonly PlannedCell[],
  shard: Shard | null,
): readonly PlannedCell[] {
  if (shard === null) return cells;
  const mine = new Set<PlannedCell>();
  let next = 0;
  for (const runtime of [...new Set(cells.map(({ spec }) => spec.runtime))].sort()) {
    for (const cell of cells) {
      if (cell.spec.runtime !== runtime || cell.regression) continue;
      if (next % shard.total === shard.index - 1) mine.add(cell);
      next++;
    }
  }
  // Last, so that saving a test does not move the other cells.
  for (const cell of cells.filter(({ regression }) => regression))
    if (next++ % shard.total === shard.index - 1) mine.add(cell);
  return cells.filter((cell) => mine.has(cell));
}

/** `2/8`. */
export function shardText({ index, total }: Shard): string {
  return `${index}/${total}`;
}

/** Null where the text is no shard. */
export function parseShard(text: string): Shard | null {
  const [, index, total] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const shard = { index: Number(index), total: Number(total) };
  return shard.index >= 1 && shard.index <= shard.total ? shard : null;
}

/**
 * The arguments of `ordeal` in a container that runs one shard and prints its blob. `submittedPlan`
 * is the plan hash if `ordeal submit` reads the log.
 */
export function shardArguments(
  file: string,
  {
    corpus,
    submittedPlan,
  }: { readonly corpus: string | null; readonly submittedPlan: string | null },
): readonly string[] {
  return [
    ...['campaign', file, '--shard', 'auto', '--exit-zero', '--keep', 'failures'],
    ...['--reporter', 'blob=-', '--out', '/tmp/runs'],
    ...(corpus === null ? [] : ['--corpus', corpus]),
    ...(submittedPlan === null ? [] : ['--submitted', submittedPlan]),
  ];
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The shard of a task that an engine of others has started: Kubernetes numbers the tasks of an
 * Indexed Job, Slurm those of an array, GitLab those of `parallel`, and `ordeal submit` its own.
 * Null where nothing of the sort is set.
 */
export function shardOfTask(env: Environment): Shard | null {
  const shards = env['ORDEAL_SHARDS'];
  const slot = env['ORDEAL_SLOT'];
  // The first slot of a Swarm job has no number, and its template prints something else instead.
  if (slot !== undefined) return shardAt(/^\d+$/.test(slot) ? Number(slot) + 1 : 1, shards);
  const pod = env['JOB_COMPLETION_INDEX'];
  // A Job that repeats lost shards lists them in the order of its indexes.
  const listed = env['ORDEAL_SHARD_LIST']?.split(',');
  if (pod && listed) return shardAt(wholeOf(listed[wholeOf(pod)]), shards);
  if (pod) return shardAt(wholeOf(pod) + 1, shards);
  const array = env['SLURM_ARRAY_TASK_ID'];
  if (array) return shardOfArrayTask(wholeOf(array), env);
  return shardAt(wholeOf(env['CI_NODE_INDEX']), shards ?? env['CI_NODE_TOTAL']);
}

function shardOfArrayTask(id: number, env: Environment): Shard | null {
  const count = env['SLURM_ARRAY_TASK_COUNT'];
  const shards = env['ORDEAL_SHARDS'] ?? count;
  // `sbatch --array=3` runs one shard of an exported script again, and the script counts from 0.
  if (shards !== count) return shardAt(id + 1, shards);
  // `--array=1-8` starts at 1, and `--array=0-14:2` has every second number.
  const offset = id - wholeOf(env['SLURM_ARRAY_TASK_MIN'] || '0');
  return shardAt(offset / wholeOf(env['SLURM_ARRAY_TASK_STEP'] || '1') + 1, shards);
}

function shardAt(index: number, of: string | undefined): Shard | null {
  const total = wholeOf(of);
  return Number.isInteger(index) && index >= 1 && index <= total ? { index, total } : null;
}

/** Not a number where the text is no whole number. */
function wholeOf(text: string | undefined): number {
  return /^\d{1,6}$/.test(text ?? '') ? Number(text) : Number.NaN;
}
