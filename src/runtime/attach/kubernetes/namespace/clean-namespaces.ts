// Removes the journalled namespaces of runs whose process has ended.

import { createRealClock, sleep } from '../../../../base/clock.ts';
import { messageOf } from '../../../../base/errors.ts';
import { stateOfOwner } from '../../../../base/host/owner.ts';
import { fileOf, forgetNamespace, journalledNamespaces, type NamespaceEntry } from './journal.ts';
import { OwnNamespace } from './own-namespace.ts';

/** Kubernetes usually needs about ten seconds. An operator's finalizers can take longer. */
const DELETION = { limitMs: 90_000, pollMs: 1_000 };

export interface Namespace {
  readonly kind: 'namespace';
  readonly name: string;
  readonly run: string | null;
}

export interface CleanedNamespaces {
  readonly removed: readonly Namespace[];
  /** Their runs are in progress. */
  readonly kept: readonly Namespace[];
  readonly failed: readonly string[];
}

/** `all` includes runs in progress. `owner` leaves out the namespaces of other processes. */
export async function cleanNamespaces(options: {
  readonly all: boolean;
  readonly owner?: string | undefined;
}): Promise<CleanedNamespaces> {
  const [removed, kept, failed]: [Namespace[], Namespace[], string[]] = [[], [], []];
  const entries = journalledNamespaces((text) => failed.push(text)).filter(
    ({ owner }) => owner === (options.owner ?? owner),
  );
  const clean = async (entry: NamespaceEntry): Promise<void> => {
    const { name, context, run, owner, isDeleted } = entry;
    const listed = { kind: 'namespace', name, run } as const;
    // The journal is on this machine, so an owner that is unknown ran before its last boot, or in
    // another container with the same home directory. Only `all` may assume the former.
    if (!options.all && !isDeleted && stateOfOwner(owner) !== 'dead') return void kept.push(listed);
    try {
      if (await remove(entry)) removed.push(listed);
    } catch (error) {
      const remedy = `if that cluster no longer exists, delete ${fileOf(entry)}`;
      failed.push(`namespace ${name} of context ${context}: ${messageOf(error)}; ${remedy}`);
    }
  };
  await Promise.all(entries.map(clean));
  return { removed, kept, failed };
}

/** Resolves when it is gone, to whether it still existed. */
async function remove(entry: NamespaceEntry): Promise<boolean> {
  const namespace = new OwnNamespace(entry);
  const existed = await namespace.exists();
  const [problem] = await namespace.remove();
  if (problem !== undefined) throw new Error(problem);
  const clock = createRealClock();
  const deadline = clock.now() + DELETION.limitMs * 1e6;
  while (existed && (await namespace.exists())) {
    if (clock.now() > deadline)
      throw new Error('it is still terminating; `kubectl describe namespace` names the finalizers');
    await sleep(clock, DELETION.pollMs);
  }
  forgetNamespace(entry);
  return existed;
}
