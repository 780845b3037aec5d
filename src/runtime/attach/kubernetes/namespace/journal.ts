// Records each namespace before its creation, and until it is known to be gone.

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../../base/errors.ts';
import { stateDirectory } from '../../../../base/host/state-directory.ts';
import { LIMITS } from '../../../../base/input/limits.ts';
import { readText } from '../../../../base/input/read-file.ts';

export interface NamespaceEntry {
  readonly name: string;
  readonly context: string;
  /** The value of `KUBECONFIG`, with absolute paths. Absent if the variable was not set. */
  readonly kubeconfig?: string | undefined;
  /** A random value, which the namespace has as a label. */
  readonly token: string;
  /** Absent until the API server has answered. */
  readonly uid?: string;
  /** See `ownerName`. */
  readonly owner: string;
  /** Null outside a run, as in `ordeal init`. */
  readonly run: string | null;
  /** Set once its pods are gone. Kubernetes then finishes the deletion by itself. */
  readonly isDeleted?: true;
}

export function journalNamespace(entry: NamespaceEntry): void {
  mkdirSync(directory(), { recursive: true, mode: 0o700 });
  const file = fileOf(entry);
  // Another process must never read half an entry.
  writeFileSync(`${file}.new`, JSON.stringify(entry), { flush: true });
  renameSync(`${file}.new`, file);
}

export function forgetNamespace(entry: NamespaceEntry): void {
  rmSync(fileOf(entry), { force: true });
}

export function journalledNamespaces(
  onUnreadable: (text: string) => void,
): readonly NamespaceEntry[] {
  const names = existsSync(directory()) ? readdirSync(directory()).sort() : [];
  return names.flatMap((name) => {
    if (!name.endsWith('.json')) return [];
    const file = join(directory(), name);
    try {
      const entry: NamespaceEntry = JSON.parse(readText(file, LIMITS.settings));
      const texts = [entry.name, entry.context, entry.token, entry.owner];
      if (texts.every((each) => typeof each === 'string') && fileOf(entry) === file) return entry;
      throw new Error('expected its name, context, token and owner');
    } catch (error) {
      if (existsSync(file))
        onUnreadable(`${file} is not a valid journal entry: ${messageOf(error)}`);
      return [];
    }
  });
}

export function fileOf({ name }: NamespaceEntry): string {
  return join(directory(), `${name}.json`);
}

function directory(): string {
  return join(stateDirectory(), 'namespaces');
}
