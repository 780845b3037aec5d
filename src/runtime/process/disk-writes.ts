// Detects whether local servers write files. They may write anywhere, so no search could show that.

import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { neighboursIn, networkOf } from '../sandbox/neighbours.ts';

/** The magic numbers of ext4, XFS, Btrfs and overlayfs. The kernel does not count writes to tmpfs. */
const COUNTED = [0xef53, 0x58465342, 0x9123683e, 0x794c7630];

/** False only if the kernel has counted no write of any process in the agent's network. */
export function mayHaveWrittenFiles(agentPid: number): boolean {
  try {
    if (![tmpdir(), '.'].every((path) => COUNTED.includes(statfsSync(path).type))) return true;
    const processes = neighboursIn(networkOf(agentPid) ?? '', agentPid);
    return (
      processes.length === 0 ||
      processes.some(
        ({ pid }) => !/^write_bytes: 0$/m.test(readText(`/proc/${pid}/io`, LIMITS.settings)),
      )
    );
  } catch {
    // A process has exited, or the kernel has no such counters.
    return true;
  }
}
