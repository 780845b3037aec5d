// Refuses `--keep-data` for nodes that have no data directory to copy.

import { UsageError } from '../base/errors.ts';
import { hasOrdinaryPrograms, hasServers } from '../registry/node-kind.ts';
import type { RuntimeName } from '../runtime/types.ts';
import type { Chosen } from './choose-parts.ts';

export function requireDataDirectories({ system }: Chosen, runtime: RuntimeName): void {
  if (runtime === 'sim') {
    throw new UsageError({
      message: '--keep-data is not supported on the sim runtime, whose disks are simulated',
      hint: 'use --runtime process or --runtime docker',
    });
  }
  if (hasOrdinaryPrograms(system) && !hasServers(system)) {
    throw new UsageError({
      message: '--keep-data is not supported for Maelstrom programs, which have no data directory',
      hint: 'omit --keep-data',
    });
  }
}
