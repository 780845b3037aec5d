// Whether a nemesis has anything to act on in a system of simulated servers. If a hunt chose one that
// does not, its run would be inconclusive or wasted.

import { posix } from 'node:path';
import { filesOfFault } from '../../nemeses/index.ts';
import { InputError } from '../base/errors.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { deploymentFor, hasServers, type NodeRequest } from '../registry/node-kind.ts';
import type { RunResults } from '../results/run.ts';
import { type Mount, mountsOf } from '../runtime/deployment/volumes.ts';
import type { ServerProcess } from '../runtime/implementation.ts';
import { isWithin } from '../runtime/sim/files/calls.ts';
import { nodeCommandOf } from '../runtime/sim/nodejs/recognize.ts';
import type { NodeCommand } from '../runtime/sim/nodejs/types.ts';
import type { System } from '../system/system.ts';
import { hasOnlyIdleFaults, missedStoredData } from '../verdict/run-facts.ts';

export function appliesTo(
  { filesIn, needsRoles }: Nemesis,
  system: System,
  run: NodeRequest,
): boolean {
  if (!hasServers(system)) return true;
  if (needsRoles && system.roles.length === 0) return false;
  return filesIn === undefined || storesFiles(system, run);
}

/** The nemeses that found nothing to act on, if that is the only reason for an `unknown` verdict. */
export function idleNemeses({ verdict, doubts, faults }: RunResults): readonly string[] {
  if (verdict !== 'unknown' || !hasOnlyIdleFaults({ doubts })) return [];
  return faults
    .filter(
      (fault) =>
        (missedStoredData({ doubts }) && filesOfFault(fault).length > 0) ||
        faults.every(({ kind, evidence }) => kind !== fault.kind || evidence.missed),
    )
    .map(({ kind }) => kind);
}

/** Only Node.js programs use the simulated disk. Redis and PostgreSQL do not. */
export function storesFiles(system: System, run: NodeRequest): boolean {
  const deployment = deploymentFor(system, { ...run, runtime: 'sim' });
  if (deployment === null) return false;
  return deployment.nodes.some((id) => {
    const { processes, directories } = deployment.planned(id);
    return processes.some((process) => {
      const program = programOf(process);
      if (program === null) return false;
      const mounts = mountsOf(id, process, [...directories, ...(program.container?.volumes ?? [])]);
      return mounts.some((mount) => holdsData(mount, program.file));
    });
  });
}

function programOf(process: ServerProcess): Pick<NodeCommand, 'file' | 'container'> | null {
  try {
    return nodeCommandOf(process);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // A Node.js program whose files are not known yet. The run finds them, or reports the error.
    return { file: '' };
  }
}

/** Development setups also mount the program and its packages. */
function holdsData({ volume, path, isReadOnly }: Mount, program: string): boolean {
  if (isReadOnly || posix.basename(path) === 'node_modules') return false;
  return volume.kind !== 'copy' || !isWithin(program, volume.source);
}
