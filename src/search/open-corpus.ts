// Opens the corpus of a hunt, and decides whether the seeds that passed earlier still count.

import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { canonicalJson, type Json } from '../base/json.ts';
import { randomSeed } from '../base/random.ts';
import { shortHash } from '../base/short-hash.ts';
import { findSystem, type Registry } from '../registry/registry.ts';
import { parseStoredJson } from '../run/stored/stored-json.ts';
import { compareSoftware } from '../software/compare.ts';
import type { Software, SoftwareOptions } from '../software/types.ts';
import { skippedSeeds } from '../verdict/untested/software.ts';
import { CorpusFolder, subjectOf } from './corpus-folder.ts';
import type { SeedJob } from './seed-job.ts';

export interface CorpusContext extends SoftwareOptions {
  readonly version: string;
  readonly registry: Registry;
  readonly note?: ((text: string) => void) | undefined;
}

/** The software of the last hunt with one subject. */
interface LastHunt {
  readonly type: 'ordeal-software';
  /** Its passed seeds are stored with this id. */
  readonly id: string;
  readonly software: Software;
}

/** Each system has its own folder below `path`. Rejects with an `InputError` if it cannot be made. */
export async function openCorpus(
  path: string,
  first: SeedJob,
  { version, registry, note, ignoredFiles = [], acceptChanges }: CorpusContext,
): Promise<CorpusFolder> {
  const { spec } = first;
  const system = findSystem(spec.system, registry);
  const subject = subjectOf(first, version, system?.source?.sha256);
  const directory = join(path, spec.system);
  const file = join(directory, `${subject}.software`);
  const last = readLastHunt(file);
  const { software, difference } = await compareSoftware(
    {
      registry,
      setups: system === undefined ? [] : [{ ...spec, system, runtime: { name: 'sim' } }],
      salt: subject,
      ignoredFiles: [...ignoredFiles, resolve(path)],
    },
    last === null ? null : last.software,
  );
  if (software === undefined) return new CorpusFolder(directory, subject);
  const id = (difference === null ? last?.id : undefined) ?? idOf(software);
  const limit = acceptChanges ? skippedSeeds(difference?.text) : null;
  const folder = new CorpusFolder(directory, subject, id, limit);
  if (difference !== null && !acceptChanges)
    note?.(
      `${difference.text}, so the last hunt's seeds can run again; --accept-changes skips them`,
    );
  writeLastHunt(file, { type: 'ordeal-software', id, software });
  return folder;
}

/** Hunts of the same software get the same id on every machine, and so share their passed seeds. */
function idOf({ parts, files, environment, dependencies, unidentified }: Software): string {
  if (Object.keys(unidentified).length > 0) return `unidentified-${randomSeed()}`;
  const digests: Json = [parts, files.digests, environment, dependencies.digests];
  return shortHash(canonicalJson(digests));
}

/** A damaged file has no fields, and is therefore distrusted. */
function readLastHunt(file: string): Partial<LastHunt> | null {
  if (!existsSync(file)) return null;
  try {
    return { ...(parseStoredJson(file) as Partial<LastHunt>) };
  } catch {
    return {};
  }
}

function writeLastHunt(file: string, hunt: LastHunt): void {
  // Concurrent hunts each need their own draft.
  const draft = `${file}.${randomSeed()}`;
  try {
    writeFileSync(draft, JSON.stringify(hunt));
    renameSync(draft, file);
  } catch {
    // The next hunt still detects a change by the id, but cannot name it.
  }
}
