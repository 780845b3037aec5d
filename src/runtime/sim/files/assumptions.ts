// Describes what the simulator has to assume about the files of one process.

import { mountsOf } from '../../deployment/volumes.ts';
import type { ServerProcess } from '../../implementation.ts';
import { accountOf } from '../nodejs/accounts.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import { grantedPaths } from './image-owners.ts';
import { installScriptOf } from './omitted-files.ts';

export function fileAssumptions(process: ServerProcess, command: NodeCommand): readonly string[] {
  const notes: string[] = [];
  const user = process.user ?? command.container?.user ?? 'root';
  const mounted = mountsOf('', process, command.container?.volumes ?? [])
    .filter(({ volume, isReadOnly }) => volume.kind !== 'named' && !isReadOnly)
    .map(({ path }) => path);
  const paths = new Set([...grantedPaths(process), ...mounted]);
  if (accountOf(user).uid !== 0 && paths.size > 0) {
    notes.push(
      `the sim runtime assumes that user ${user} may write to ${[...paths].join(', ')}: use --runtime docker to check these permissions`,
    );
  }
  const script = installScriptOf(process, command);
  if (script !== undefined) {
    notes.push(
      `${script} may generate files, so the program also sees those that .dockerignore or COPY leave out, unless you set ORDEAL_SIM_FILES=image`,
    );
  }
  return notes;
}
