// Lists the settings and files on which the behaviour of a system's simulated programs depends.

import type { JsonObject } from '../../../base/json.ts';
import { packageRootOf } from '../../../base/node-package.ts';
import type { ServerProcess, SpeakerImplementation } from '../../implementation.ts';
import { identifyProgram } from '../nodejs/program-hash.ts';
import { decisions, imageKey } from '../nodejs/recognize/decisions.ts';
import { recognize } from '../nodejs/recognize.ts';
import { speakerCommand } from '../speaker/command.ts';

export interface ProgramInputs {
  /** Serializable as JSON. May contain secrets. */
  readonly settings: unknown;
  /** Files and directories of this machine. */
  readonly paths: readonly string[];
}

export function speakerInputs(speaker: SpeakerImplementation, options: JsonObject): ProgramInputs {
  const command = speakerCommand(speaker, options);
  return { settings: identifyProgram(command), paths: [packageRootOf(command.file)] };
}

export function mountedPaths(process: ServerProcess): readonly string[] {
  return (process.container?.mounts ?? []).flatMap((one) => one.copyOf ?? one.path ?? []);
}

export function simulatedInputs(process: ServerProcess): ProgramInputs {
  const mounted = mountedPaths(process);
  const image = decisions().images.get(imageKey(process));
  if (image !== undefined && 'id' in image)
    return { settings: [process, image.id], paths: mounted };
  const commands = recognize(process)?.commands ?? [];
  const directories = commands.flatMap(
    ({ file, container }) =>
      container?.directories.map(({ local }) => local) ?? packageRootOf(file),
  );
  return {
    settings: [process, commands, commands.map(identifyProgram)],
    paths: [...directories, ...mounted],
  };
}
