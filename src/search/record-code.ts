// Records which source lines of the system under test a simulation runs.

import { dirname, join, sep } from 'node:path';
import { threadBlockCounter } from '../base/block-counter.ts';
import { packageRoot } from '../base/package-root.ts';
import { type FileCounts, LineCounts, reachedLines } from '../coverage/code/line-counts.ts';
import { SourceLines } from '../coverage/code/source-lines.ts';
import { hasOrdinaryPrograms } from '../registry/node-kind.ts';
import { withBlockCounts } from '../runtime/sim/nodejs/thread.ts';
import type { System } from '../system/system.ts';

type Recorded<Result> = readonly [result: Result, files: readonly FileCounts[]];

const folderOf = (name: string): string => join(packageRoot(), name, sep);
const SYSTEMS = folderOf('systems');
const HARNESS = ['bin', 'checkers', 'dist', 'nemeses', 'scripts', 'src', 'suites', 'workloads'];
const OURS = [SYSTEMS, ...HARNESS.map(folderOf)];

const bundledLines = new SourceLines((path) => path.startsWith(SYSTEMS));
const userLines = new SourceLines(
  (path) => !path.split(sep).includes('node_modules') && !OURS.some((our) => path.startsWith(our)),
);

/** The counts from loading the bundled systems, until they are reported with a run. */
let loaded: readonly FileCounts[] | undefined;

/** The thread's block counter must have started before `system` was loaded. */
export async function recordCode<Result>(
  system: System,
  simulate: () => Promise<Result>,
): Promise<Recorded<Result>> {
  if (hasOrdinaryPrograms(system)) {
    const counts = new LineCounts();
    const result = await withBlockCounts((script) => counts.add(userLines.count(script)), simulate);
    return [result, counts.files];
  }
  if (system.source === undefined) return recordBundled(simulate);
  return [await simulate(), await takeCounts(userLines)];
}

/** All bundled systems are loaded, so only the directories that the run used are reported. */
async function recordBundled<Result>(simulate: () => Promise<Result>): Promise<Recorded<Result>> {
  loaded ??= await takeCounts(bundledLines);
  const result = await simulate();
  const ran = (await takeCounts(bundledLines)).filter((file) => reachedLines(file) > 0);
  const used = new Set(ran.map(({ path }) => dirname(path)));
  const isUsed = ({ path }: FileCounts): boolean =>
    used.has(dirname(path)) ||
    used.has(join(SYSTEMS, path.slice(SYSTEMS.length).split(sep)[0] ?? ''));
  const { files } = new LineCounts().add(loaded.filter(isUsed)).add(ran);
  loaded = loaded.filter((file) => !isUsed(file));
  return [result, files];
}

async function takeCounts(lines: SourceLines): Promise<readonly FileCounts[]> {
  return (await threadBlockCounter()).take().flatMap((script) => lines.count(script));
}
