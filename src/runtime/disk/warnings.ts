// Warnings about what the file system could not observe in a run.

import type { RuntimeWarning } from '../types.ts';
import type { VolumeLoss } from './api.ts';

/** `isFsyncOnly`: the server is declared not to rely on the calls that need a trace. */
export function lossWarnings(loss: VolumeLoss, isFsyncOnly = false): RuntimeWarning[] {
  const warnings = (loss.assumed ?? []).map(
    (assumption): RuntimeWarning => ({
      code: 'sync-assumed',
      text: `a power loss may have kept too much data: ${assumption}`,
    }),
  );
  if (isFsyncOnly && loss.reliedOnSyncAll) {
    const text =
      'a server persisted data with sync or syncfs; set disks.fsyncOnly to false, or a host that cannot trace these calls may report a false loss';
    warnings.push({ code: 'sync-undeclared', text });
  }
  if (!isFsyncOnly && loss.untraced !== undefined && loss.lostBytes + loss.lostOperations > 0) {
    const text = `a power loss may have discarded data that sync, syncfs or sync_file_range had persisted: ${loss.untraced}; if the server relies on none of them, set disks.fsyncOnly`;
    warnings.push({ code: 'syncs-untraced', text });
  }
  return warnings;
}
