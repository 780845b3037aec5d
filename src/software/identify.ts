// Reads the software as it is now.

import { resolve } from 'node:path';
import { InterruptedError } from '../base/errors.ts';
import { type SlowHash, slowHash } from '../base/secrets/slow-hash.ts';
import { untilAborted } from '../base/until-aborted.ts';
import { projectFolder, type Registry } from '../registry/registry.ts';
import { DEFAULT_RUNS_DIRECTORY } from '../run/stored/runs-directory.ts';
import { NOT_READABLE, SoftwareFiles } from './files.ts';
import { listingOf } from './listing.ts';
import { type Part, partsOf, type Setup } from './parts.ts';
import { type Digests, SOFTWARE_FORMAT, type Software, type SoftwareOptions } from './types.ts';

export interface SoftwareSource extends Pick<SoftwareOptions, 'ignoredFiles'> {
  readonly registry: Registry;
  readonly setups: readonly Setup[];
  /** Two records can be compared only if they have the same salt. */
  readonly salt: string;
  /** After an abort, the remaining parts are unidentified. */
  readonly signal?: AbortSignal | undefined;
}

/** The listings get the depths of those in `like`, so that they can be compared. */
export async function identifySoftware(
  source: SoftwareSource,
  like: Software | null,
): Promise<Software> {
  const { registry, ignoredFiles = [], salt } = source;
  const project = projectFolder(registry);
  const found = new SoftwareFiles(project, [resolve(DEFAULT_RUNS_DIRECTORY), ...ignoredFiles]);
  const values = await readParts(listParts(source, found), found, source.signal);
  const { files, dependencies } = found.read();
  const hide = slowHash(salt);
  const digests = (isEnvironment: boolean): Digests =>
    digestsOf(
      values.filter((part) => (part.isEnvironment ?? false) === isEnvironment),
      // Another checkout of the project is the same software.
      (text) => hide(text.replaceAll(project, '')),
    );
  return {
    format: SOFTWARE_FORMAT,
    parts: digests(false),
    files: listingOf(files, hide, like?.files.depth),
    environment: digests(true),
    dependencies: listingOf(dependencies, hide, like?.dependencies.depth),
    unidentified: Object.fromEntries(found.unidentified),
    outputs: found.outputs,
    accepted: [],
  };
}

function listParts({ setups, registry }: SoftwareSource, files: SoftwareFiles): readonly Part[] {
  const parts: Part[] = [];
  for (const setup of setups) {
    const name = `the services of ${setup.system.name}`;
    if (setup.runtime.name === 'attach') files.unidentified.set(name, 'not started by Ordeal');
    try {
      for (const part of partsOf(setup, registry, files)) parts.push(part);
    } catch {
      files.unidentified.set(name, NOT_READABLE);
    }
  }
  return parts;
}

interface ReadPart extends Part {
  readonly json: string;
}

async function readParts(
  parts: readonly Part[],
  { unidentified }: SoftwareFiles,
  signal: AbortSignal = new AbortController().signal,
): Promise<readonly ReadPart[]> {
  const interruption = untilAborted(signal, () => new InterruptedError({ message: 'interrupted' }));
  const read = parts.map(async (part) => {
    try {
      const value = await Promise.race([part.read(), interruption.promise]);
      return { ...part, json: JSON.stringify(value) };
    } catch {
      // The message may quote a secret. If the error matters, the first run reports it.
      unidentified.set(part.name, NOT_READABLE);
      return [];
    }
  });
  return (await Promise.all(read).finally(interruption.forget)).flat();
}

/** Parts of several setups or processes share a digest if they have the same name. */
function digestsOf(parts: readonly ReadPart[], hide: SlowHash): Digests {
  const texts = new Map<string, string>();
  for (const { name, json } of parts) texts.set(name, `${texts.get(name) ?? ''}${json}\n`);
  return Object.fromEntries([...texts].map(([name, text]) => [name, hide(text)]));
}
