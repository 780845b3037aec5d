// Records each custom fault of an attached cluster until it is healed. The journal is outside the
// project, so that `ordeal clean` finds it from any directory after Ordeal was killed.

import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { ownerName, stateOfOwner } from '../../base/host/owner.ts';
import { stateDirectory } from '../../base/host/state-directory.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { randomSeed } from '../../base/random.ts';

export interface HealEntry {
  readonly system: string;
  readonly nemesis: string;
  readonly node: string;
  /** With its variables unexpanded. Null if a function heals the fault. */
  readonly command: string | null;
  readonly directory: string;
}

export interface PendingHeal extends HealEntry {
  readonly file: string;
  /** Whether the process that injected the fault is still running. */
  readonly isRunning: boolean;
}

/** The entries of this process, by file. */
const written = new Map<string, HealEntry>();

/** Returns the entry's file, which the caller removes after healing. */
export function journalHeal(entry: HealEntry): string {
  mkdirSync(journalDirectory(), { recursive: true, mode: 0o700 });
  const file = join(journalDirectory(), `${process.pid}-${randomSeed()}.json`);
  // Another run must never read half an entry.
  writeFileSync(`${file}.new`, JSON.stringify({ ...entry, owner: ownerName() }), { flush: true });
  renameSync(`${file}.new`, file);
  written.set(file, entry);
  return file;
}

/** Describes each fault that this process has injected and not healed. */
export function unhealedFaults(): readonly string[] {
  return [...written]
    .filter(([file]) => existsSync(file))
    .map(([file, entry]) => `${pendingText(entry)} (then delete ${file})`);
}

export function pendingHeals(onUnreadable: (text: string) => void): readonly PendingHeal[] {
  const directory = journalDirectory();
  return (existsSync(directory) ? readdirSync(directory).sort() : []).flatMap((name) => {
    if (!name.endsWith('.json')) return [];
    const file = join(directory, name);
    try {
      const { owner, ...entry } = JSON.parse(readText(file, LIMITS.settings));
      return { ...(entry as HealEntry), file, isRunning: stateOfOwner(owner) === 'alive' };
    } catch (error) {
      if (existsSync(file))
        onUnreadable(`${file} is not a valid journal entry: ${messageOf(error)}`);
      return [];
    }
  });
}

export function pendingText({ system, nemesis, node, command, directory }: HealEntry): string {
  const remedy =
    command === null
      ? `see its heal() in ${directory}`
      : `to heal it, run in ${directory}: ${command}`;
  return `${nemesis} may still be active on ${node} of ${system}; ${remedy}`;
}

function journalDirectory(): string {
  return join(stateDirectory(), 'pending-heals');
}
