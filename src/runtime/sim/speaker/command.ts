// Finds the JavaScript that a Maelstrom program runs.

import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { CapabilityError, InputError } from '../../../base/errors.ts';
import { readHead } from '../../../base/input/read-file.ts';
import type { JsonObject } from '../../../base/json.ts';
import { isFile } from '../../../base/node-package.ts';
import type { SpeakerImplementation } from '../../implementation.ts';
import { findSpeaker } from '../../process/speaker-host.ts';
import {
  isNode,
  mainModuleCandidates,
  splitNodeArguments,
} from '../nodejs/recognize/command-line.ts';
import type { NodeCommand } from '../nodejs/types.ts';

const SHEBANG_BYTES_MAX = 256;

/** As in the process runtime, the program starts in the current directory. */
export function speakerCommand(speaker: SpeakerImplementation, options: JsonObject): NodeCommand {
  const { script, args, env } = splitNodeArguments(
    [...nodeWordsOf(speaker), ...speaker.argsOf(options)],
    {},
  );
  const file = mainModuleCandidates(resolve(script)).find(isFile);
  if (file === undefined) {
    throw new InputError({
      message: `the program ${script} was not found`,
      hint: 'check the path',
    });
  }
  return { file: realpathSync(file), args, env, cwd: resolve() };
}

/** The arguments of `node` that start the program. Throws if it is not a Node.js program. */
export function nodeWordsOf(speaker: SpeakerImplementation): readonly string[] {
  const path = findSpeaker(speaker);
  const shebang = /^#!\s*(?:\S*\/env\s+(?:-S\s*)?)?(.*)/.exec(startOf(path))?.[1];
  const [interpreter = '', ...flags] = shebang?.trim().split(/\s+/) ?? [];
  if (isNode(interpreter)) return [...flags, path];
  // Maelstrom programs are often called "node" too, so the name of a file proves nothing.
  if (speaker.program === 'node' || realpathSync(path) === realpathSync(process.execPath))
    return [];
  const found = shebang === undefined ? 'a native executable' : `a script for ${interpreter}`;
  throw new CapabilityError({
    message: `${speaker.program} cannot be simulated: expected a Node.js program, got ${found}`,
    hint: 'use --runtime process',
  });
}

function startOf(path: string): string {
  return readHead(path, SHEBANG_BYTES_MAX).toString();
}
