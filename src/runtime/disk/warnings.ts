// Warnings about what the file system could not observe in a run.

import type { RuntimeWarning } from '../types.ts';
import type { VolumeLoss } from './api.ts';

export function lossWarnings(loss: VolumeLoss): RuntimeWarning[] {
  const warnings = (loss.assumed ?? []).map(
    (assumption): RuntimeWarning => ({
      code: 'sync-assumed',
      text: `a power loss may have kept too much data: ${assumption}`,
    }),
  );
  if (loss.untraced !== undefined && loss.lostBytes + loss.lostOperations > 0) {
    const text = `a power loss may have discarded data that sync, syncfs or sync_file_range had persisted: ${loss.untraced}`;
    warnings.push({ code: 'syncs-untraced', text });
  }
  return warnings;
}
