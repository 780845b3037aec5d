// What `ordeal clean` does: removes what a killed harness left.

import { count } from '../../base/text.ts';
import { type PendingHeal, pendingHeals, pendingText } from '../../config/attach/heal-journal.ts';
import { type Line, span } from '../../report/line.ts';
import {
  cleanNamespaces,
  type Namespace,
} from '../../runtime/attach/kubernetes/namespace/clean-namespaces.ts';
import { type CleanResult, clean } from '../../runtime/docker/clean.ts';
import { findEngine } from '../../runtime/docker/engine/engine.ts';
import { type Orphan, removeOrphans } from '../../runtime/process/orphans.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';

interface CleanOptions {
  readonly all: boolean;
  readonly images: boolean;
  readonly json: boolean;
}

export async function run(
  { output }: CommandContext,
  _operands: readonly string[],
  { all, images, json }: CleanOptions,
): Promise<ExitCode> {
  const search = await findEngine();
  const inEngine: CleanResult = search.found
    ? await clean(search.engine, { all, images })
    : { removed: [], kept: [], failed: [] };
  const orphans = await removeOrphans();
  const namespaces = await cleanNamespaces({ all });
  const unreadable: string[] = [];
  const pending = pendingHeals((text) => unreadable.push(text));
  const result: Cleaned = {
    removed: [...orphans.removed, ...inEngine.removed, ...namespaces.removed],
    kept: [...inEngine.kept, ...namespaces.kept],
    failed: [...orphans.failed, ...inEngine.failed, ...namespaces.failed, ...unreadable],
    ...(pending.length > 0 && { pendingHeals: pending }),
  };
  const exitCode = result.failed.length === 0 ? exitCodes.valid : exitCodes.harness;
  if (json) output.json({ exitCode, ...result });
  else {
    const absent = search.found ? [] : [[span('dim', `${search.reason}; nothing to remove there`)]];
    output.result([...absent, ...resultLines(result)]);
  }
  return exitCode;
}

interface Cleaned {
  readonly removed: readonly (Orphan | Namespace | CleanResult['removed'][number])[];
  readonly kept: readonly (Namespace | CleanResult['kept'][number])[];
  readonly failed: readonly string[];
  readonly pendingHeals?: readonly PendingHeal[];
}

function resultLines({ removed, kept, failed, pendingHeals: pending = [] }: Cleaned): Line[] {
  return [
    [
      removed.length + pending.length === 0
        ? 'nothing to clean up'
        : `removed ${count(removed.length, 'resource')}`,
    ],
    ...removed.map(
      ({ kind, name, run }): Line => [
        `  ${kind} ${name}`,
        span('dim', run === null ? '' : ` of run ${run}`),
      ],
    ),
    ...(kept.length === 0
      ? []
      : [[`kept ${count(kept.length, 'resource')} of runs in progress; --all removes them too`]]),
    ...failed.map((text): Line => [span('invalid', 'could not be removed: '), text]),
    ...pending.flatMap((each): Line[] => [
      [span('unknown', 'not healed: '), pendingText(each)],
      [
        span(
          'dim',
          each.isRunning ? '  its run is still in progress' : `  then delete ${each.file}`,
        ),
      ],
    ]),
  ];
}
