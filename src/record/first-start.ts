// Starts a recording's stack on empty volumes once. All later stacks start from its snapshot.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HarnessError, messageOf, UsageError } from '../base/errors.ts';
import { startingFrom } from '../launch/execute.ts';
import { canSnapshot, prepareSnapshot, type Snapshot } from '../launch/snapshot.ts';
import { makeSpec } from '../spec/make-spec.ts';
import { requireVariables } from '../system/variables.ts';
import type { WatchedLaunch } from './watched-stack.ts';

/** Null if each stack must start on empty volumes. */
export async function snapshotOf(launch: WatchedLaunch, seed: number): Promise<Snapshot | null> {
  const { chosen, runtime, signal, progress, warn } = launch;
  requireVariables(chosen.system.variables?.());
  const planned = makeSpec(chosen, { runtime: runtime.name, capabilities: null, seed });
  if (!canSnapshot({ chosen, planned, runtime })) return null;
  progress('starting the stack on empty volumes; the budget begins afterwards');
  const directory = mkdtempSync(join(tmpdir(), 'ordeal-stack-'));
  try {
    return await prepareSnapshot({ chosen, planned, runtime, signal, directory });
  } catch (error) {
    if (!(error instanceof HarnessError)) throw error;
    warn(`each stack starts on empty volumes, because the snapshot failed: ${error.message}`);
    return null;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/**
 * Some applications work only after a first start, so a failed recording is repeated on empty
 * volumes. The caller removes the snapshot that this returns.
 */
export async function recordFrom<Result>(
  snapshot: Snapshot | null,
  launch: WatchedLaunch,
  record: (launch: WatchedLaunch) => Promise<Result>,
): Promise<Result & { readonly snapshot: Snapshot | null }> {
  if (snapshot === null) return { ...(await record(launch)), snapshot };
  const events = new Set<string>();
  const onEvent = (event: string): void => void events.add(event);
  try {
    const runtime = startingFrom(snapshot, launch.runtime);
    return { ...(await record({ ...launch, runtime, onEvent })), snapshot };
  } catch (error) {
    await snapshot.remove().catch((left) => launch.warn(messageOf(left)));
    const wasUnused = events.has('started') && !events.has('request');
    if (wasUnused || error instanceof UsageError || launch.signal.aborted) throw error;
    launch.warn(
      `recording again on empty volumes, after this error on a snapshot: ${messageOf(error)}`,
    );
    return recordFrom(null, launch, record);
  }
}
