// Lists the settings, files and images that decide what a service runs in each runtime.

import { dirname, isAbsolute, resolve } from 'node:path';
import { assert, CapabilityError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { isFile, packageRootOf } from '../base/node-package.ts';
import { findCommand } from '../runtime/host/host-tools.ts';
import { imageSource } from '../runtime/image-source.ts';
import type { ServerProcess, SpeakerImplementation } from '../runtime/implementation.ts';
import { findProgram, nodeProgramOf } from '../runtime/process/commands.ts';
import { identifyProgram } from '../runtime/sim/nodejs/program-hash.ts';
import { readDockerfile } from '../runtime/sim/nodejs/recognize/dockerfile.ts';
import {
  mountedPaths,
  type ProgramInputs,
  simulatedInputs,
  speakerInputs,
} from '../runtime/sim/os/program-inputs.ts';
import { findPostgres } from '../runtime/sim/stepped/postgresql/installation.ts';
import { imageOf } from '../runtime/sim/stepped/postgresql/settings.ts';
import { findRedis, redisDriver } from '../runtime/sim/stepped/redis/driver.ts';
import { redisSettingsOf } from '../runtime/sim/stepped/redis/settings.ts';
import type { Runtime } from '../runtime/types.ts';

export function inputsOf(process: ServerProcess, { name }: Pick<Runtime, 'name'>): ProgramInputs {
  if (name === 'sim') return simulatedInputs(process);
  const { settings, paths } = name === 'process' ? localInputs(process) : imageInputs(process);
  return { settings, paths: [...paths, ...mountedPaths(process)] };
}

/** A build counts by its bases and files, because a log in its context would change its own id. */
export async function imagesOf(
  process: ServerProcess,
  { images }: Pick<Runtime, 'images'>,
): Promise<readonly (string | null)[]> {
  assert(images !== undefined, 'the runtime has images');
  const id = await images.prepare(process);
  const source = imageSource(process);
  if (source?.kind !== 'build') return [id];
  return Promise.all(readDockerfile(source).bases.map((base) => images.find(base)));
}

export function maelstromInputs(
  speaker: SpeakerImplementation,
  options: JsonObject,
): readonly ProgramInputs[] {
  try {
    return [speakerInputs(speaker, options)];
  } catch (error) {
    const program = speaker.program && findCommand(speaker.program);
    if (!program || !(error instanceof CapabilityError)) throw error;
    // It is not a Node.js program, so its imports are unknown.
    const scripts = speaker
      .argsOf(options)
      .map((word) => resolve(word))
      .filter(isScript);
    return [{ settings: null, paths: [program, ...scripts] }];
  }
}

/** The Redis or PostgreSQL server of this machine that a simulation runs for the process. */
export function databaseBinary(process: ServerProcess, node: string): string | null {
  if (redisDriver.matches(process))
    return findRedis(redisSettingsOf(process, node).program, process);
  const image = imageOf(process);
  return image === null ? null : findPostgres(image);
}

function isScript(word: string): boolean {
  return isAbsolute(word) && !/^\/dev\/|\.log$/.test(word) && isFile(word);
}

function localInputs(process: ServerProcess): ProgramInputs {
  const file = nodeProgramOf(process);
  if (file !== null) return moduleInputs(file);
  const scripts = process.args.filter(isScript);
  return { settings: null, paths: [findProgram(process), ...scripts] };
}

function imageInputs(process: ServerProcess): ProgramInputs {
  const source = imageSource(process);
  if (source?.kind === 'node') return moduleInputs(source.file);
  if (source?.kind !== 'build') return { settings: null, paths: [] };
  const { dockerfile, context = dirname(dockerfile) } = source;
  return { settings: null, paths: [dockerfile, context] };
}

function moduleInputs(file: string): ProgramInputs {
  return { settings: identifyProgram({ file }), paths: [packageRootOf(file)] };
}
