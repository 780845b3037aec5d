// A short-lived container for a build or a trial, which is always removed.

import type Docker from 'dockerode';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { ownerName } from '../../../base/host/owner.ts';
import { startReaper } from '../../lifecycle/reaper.ts';
import { call, type Engine } from '../engine/engine.ts';
import { BUILDING, RUN_LABEL, toolLabels } from '../engine/labels.ts';
import { removeAll } from '../engine/removal.ts';

/** Creates a labelled container, lets `use` work with it, and removes it. Rejects as `use` does. */
export async function withThrowaway<T>(
  engine: Engine,
  what: string,
  options: Docker.ContainerCreateOptions,
  use: (container: Docker.Container) => Promise<T>,
): Promise<T> {
  // Commands build and try things before they handle Ctrl-C, and before a run has its own reaper.
  const dismissReaper = startReaper({ owner: ownerName(), runtime: 'docker' }, () => undefined);
  try {
    return await createAndRemove(engine, what, options, use);
  } finally {
    dismissReaper();
  }
}

async function createAndRemove<T>(
  engine: Engine,
  what: string,
  options: Docker.ContainerCreateOptions,
  use: (container: Docker.Container) => Promise<T>,
): Promise<T> {
  const container = await call(
    what,
    engine.docker.createContainer({
      ...options,
      Labels: { ...toolLabels(), [RUN_LABEL]: BUILDING, ...options.Labels },
    }),
  );
  const remove = (): Promise<readonly string[]> =>
    removeAll(engine, [{ kind: 'container', name: container.id }]);
  let result: T;
  try {
    result = await use(container);
  } catch (error) {
    const left = await remove();
    if (left.length === 0) throw error;
    throw leftBehind(`${messageOf(error)} (cleanup also failed: ${left.join('; ')})`, error);
  }
  const left = await remove();
  if (left.length > 0) throw leftBehind(`${what}: cleanup failed: ${left.join('; ')}`, null);
  return result;
}

function leftBehind(message: string, cause: unknown): HarnessError {
  return new HarnessError({
    message,
    hint: 'run `ordeal clean` to remove leftover resources',
    cause,
  });
}
