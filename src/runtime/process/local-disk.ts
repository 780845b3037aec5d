// Runs Ordeal's file system for local servers. Its mounts are in a private mount namespace, which
// the nodes enter. The kernel removes them with the last process in it, however that ends.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { builtFile } from '../../base/built-files.ts';
import { messageOf } from '../../base/errors.ts';
import { cannotMount, FUSE } from '../disk/capabilities.ts';
import { DAEMON_ENVIRONMENT, DiskClient, mountLabel } from '../disk/client.ts';
import { FUSE_DEVICE } from '../disk/fuse/mounts.ts';
import { mountRefusal } from '../disk/fuse/refusals.ts';
import { trialArguments, tryPowerLoss } from '../disk/trial.ts';
import type { Capability, MountTrial } from '../types.ts';
import { makeFolder, markOf } from './leftovers.ts';
import { end, lineOf, startDetached } from './namespace.ts';

export interface LocalDisk {
  readonly client: DiskClient;
  readonly pid: number;
  /** Words before a command that start it where the mounts are visible. */
  readonly enter: readonly string[];
  /** The path by which this process reaches a mounted path. */
  reach(path: string): string;
  release(): Promise<void>;
}

export const MOUNT_REMEDY =
  'run `modprobe fuse`, and run Ordeal as root or make /dev/fuse writable; inside a container, --privileged is required';

const PRIVATE_MOUNTS = ['unshare', '--mount', '--propagation=slave'];

/** A quick check; mounting can still be refused. */
export function localDiskCapability(): Capability {
  try {
    closeSync(openSync(FUSE_DEVICE, 'r+'));
    return FUSE;
  } catch (error) {
    // The mount reports any other error as a failure of the harness.
    if (mountRefusal(error) === null) return FUSE;
    const reason = `storage faults require FUSE: ${messageOf(error)}`;
    return { available: false, reason, remedy: MOUNT_REMEDY };
  }
}

/** `prefix` is a command that grants the privilege to mount. */
export async function startLocalDisk(
  runId: string,
  prefix: readonly string[] = [],
): Promise<LocalDisk> {
  const { child, client } = startDaemon(runId, [...prefix, ...PRIVATE_MOUNTS]);
  const release = async (): Promise<void> => {
    client.close();
    await end(child);
    if (child.killed) await abortHungDisk(runId);
  };
  await client.ready().catch(async (error: unknown) => {
    await release();
    throw cannotMount(error, MOUNT_REMEDY);
  });
  const pid = Number(child.pid);
  return {
    client,
    pid,
    enter: ['nsenter', `--target=${pid}`, '--mount', '--wd'],
    reach: (path) => `/proc/${pid}/root${path}`,
    release,
  };
}

/** Frees the file system's process of a run if it has survived SIGKILL. Rejects if it remains. */
export async function abortHungDisk(runId: string): Promise<void> {
  // From a new user namespace, the hung process could not be inspected.
  const { child, client } = startDaemon(runId, process.getuid?.() === 0 ? PRIVATE_MOUNTS : []);
  try {
    await client.call('abortHung');
  } finally {
    client.close();
    await end(child);
  }
}

function startDaemon(
  runId: string,
  prefix: readonly string[],
): { child: ChildProcessWithoutNullStreams; client: DiskClient } {
  const program = [process.execPath, builtFile('disk.mjs'), mountLabel(runId)];
  const child = startDetached([...prefix, ...program], { ...markOf(runId), ...DAEMON_ENVIRONMENT });
  return { child, client: new DiskClient(lineOf(child, 'its process exited')) };
}

/** Rejects with a `CapabilityError` if the mount is refused, or the power loss fails. */
export async function tryLocalMount(
  prefix: readonly string[],
  trial: MountTrial = 'power-loss',
): Promise<void> {
  const disk = await startLocalDisk('', prefix);
  const folder = makeFolder('').ORDEAL_FOLDER;
  try {
    const path = join(folder, 'data');
    mkdirSync(path);
    await disk.client
      .call('mount', [{ path, label: '', seed: 0 }], 'ext4')
      .catch((error: unknown) => {
        throw cannotMount(error, MOUNT_REMEDY);
      });
    if (trial === 'mount') return;
    const user = prefix.length === 0 ? [] : ['--user', '--preserve-credentials'];
    const program = [process.execPath, ...trialArguments(path)];
    const node = startDetached(
      [...disk.enter, ...user, 'unshare', '--net', ...program],
      markOf(''),
    );
    const line = lineOf(node, 'its process exited');
    await tryPowerLoss(disk.client, path, { line, kill: () => end(node) });
  } finally {
    await disk.release();
    rmSync(folder, { recursive: true, force: true });
  }
}
