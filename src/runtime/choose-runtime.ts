// Which runtime a run gets, and why.

import { HarnessError } from '../base/errors.ts';
import { findEngine } from './docker/engine.ts';
import { createDockerRuntime } from './docker/runtime.ts';
import type { NodeKind } from './implementation.ts';
import { prefixFor } from './process/privilege.ts';
import { createProcessRuntime } from './process/runtime.ts';
import { isLocalOnly } from './server-capabilities.ts';
import { createSimRuntime } from './sim/sim-runtime.ts';
import type { Runtime, RuntimeName } from './types.ts';

export interface ChosenRuntime {
  readonly runtime: Runtime;
  /** Where the choice was Ordeal's, the reason in a sentence. */
  readonly why: string | null;
}

/** Whoever asks for a runtime. */
export interface Asker {
  /** Told what takes long. */
  readonly progress: (text: string) => void;
  /**
   * Goes on in a process that is started with these words, which may do what this one may not.
   * Absent where this very process has to do it: then it is refused where it is not allowed.
   */
  readonly continueInside?: (prefix: readonly string[]) => Promise<never>;
}

/**
 * For systems whose nodes are of these kinds. `auto` is docker where an engine answers and they can
 * run there, else process. Throws a `HarnessError` where the runtime that was asked for by name
 * cannot be had.
 */
export async function chooseRuntime(
  name: RuntimeName | 'auto',
  kinds: readonly NodeKind[],
  asker: Asker,
): Promise<ChosenRuntime> {
  switch (name) {
    case 'process':
      return await chooseProcess(kinds, asker, null);
    case 'sim':
      return { runtime: createSimRuntime({ keepLogs: true }), why: null };
    case 'docker':
      return await chooseDocker(name, kinds, asker);
    case 'auto':
      return kinds.some(isLocalOnly)
        ? await chooseProcess(kinds, asker, 'its nodes are programs of this machine')
        : await chooseDocker(name, kinds, asker);
  }
}

async function chooseProcess(
  kinds: readonly NodeKind[],
  { continueInside }: Asker,
  why: string | null,
): Promise<ChosenRuntime> {
  if (continueInside !== undefined) {
    const prefix = await prefixFor(kinds);
    if (prefix !== null) return await continueInside(prefix);
  }
  return { runtime: createProcessRuntime(), why };
}

async function chooseDocker(
  name: 'docker' | 'auto',
  kinds: readonly NodeKind[],
  asker: Asker,
): Promise<ChosenRuntime> {
  const search = await findEngine();
  if (search.found) {
    const { engine } = search;
    const why = name === 'auto' ? `Docker ${engine.version} answers at ${engine.address}` : null;
    return { runtime: createDockerRuntime({ engine, progress: asker.progress }), why };
  }
  if (name === 'docker') throw new HarnessError({ message: search.reason, hint: search.remedy });
  return await chooseProcess(kinds, asker, search.reason);
}
