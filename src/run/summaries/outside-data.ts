// Records the files that nodes wrote outside their volumes, and the config's remedy for them.

import { filesOfFault } from '../../../nemeses/index.ts';
import { whyUnreached } from '../../../nemeses/parts/file-evidence.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RunResults, RunWarning } from '../../results/run.ts';
import type { RuntimeWarning } from '../../runtime/types.ts';
import {
  closedFilesGap,
  type StorageTarget,
  unreachedStorage,
} from '../../verdict/untested/storage.ts';
import type { PreparedRun } from '../stages/prepare.ts';

export function storageTargets(faults: readonly FaultRecord[]): readonly StorageTarget[] {
  return faults.flatMap(filesOfFault).map((files) => ({
    node: files.node,
    paths: files.outside,
    whyUnreached: whyUnreached(files),
  }));
}

export function recordClosedFiles(
  { closedFiles, dependencies }: PreparedRun,
  { files, ...warning }: RuntimeWarning,
): RunWarning {
  if (files === undefined) return warning;
  closedFiles.push(files);
  return closedFilesGap(warning.text, dependencies.system.dataRemedy?.([files]));
}

/** `ordeal check` derives the reasons again without the config, so the run stores their remedy. */
export function dataRemedyOf(
  { closedFiles, dependencies: { system } }: PreparedRun,
  faults: readonly FaultRecord[],
): Pick<RunResults, 'dataRemedy'> {
  const targets = storageTargets(faults);
  if (system.dataRemedy === undefined || unreachedStorage(targets).length === 0) return {};
  const hasData = targets.some(({ paths }) => paths.length > 0);
  return { dataRemedy: system.dataRemedy(hasData ? targets : closedFiles) };
}
