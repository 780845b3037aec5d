// Finds the files that a node has modified outside its volumes, even if it has closed them since.

import { readlinkSync } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import { uptime } from 'node:os';
import { hostWallMs } from '../../../base/clock.ts';
import { neighboursIn, networkOf } from '../../sandbox/neighbours.ts';
import type { ModifiedFiles } from '../api.ts';
import { labelOf, listMounts } from '../fuse/mounts.ts';
import { LISTED_FILES_MAX } from '../model/volume-group.ts';
import { mayHoldData } from '../outside-files.ts';
import { unlessGone } from './processes.ts';

/** The unit of a process's start time. */
const TICK_MS = 10;
/** The search delays a fault, so it is bounded. It visits shallow directories first. */
const ENTRIES_MAX = 5_000;

export async function findModifiedFiles(
  agentPid: number,
  root: string,
  checkpointEpochMs: number,
): Promise<ModifiedFiles> {
  const processes = neighboursIn(networkOf(agentPid) ?? '', agentPid);
  const newestFirst = processes.toSorted((a, b) => Number(b.start) - Number(a.start));
  const startEpochMs = hostWallMs() - uptime() * 1000 + Number(newestFirst.at(-1)?.start) * TICK_MS;
  // The start is rounded down, and Ordeal writes a node's `files` just before it.
  const sinceEpochMs = Math.max(startEpochMs + TICK_MS, checkpointEpochMs);
  // The oldest process of each container.
  const byNamespace = new Map(newestFirst.map(({ pid }) => [mountNamespaceOf(pid), pid]));
  // A command that is just entering a container has its network, but still the engine's files.
  const pids = [...byNamespace.values()].filter((pid) => root !== '/' || isInContainer(pid));
  const found = await Promise.all(pids.map((pid) => search(pid, root, sinceEpochMs)));
  return { paths: found.flat(), hasRestarted: startEpochMs > checkpointEpochMs };
}

function mountNamespaceOf(pid: number): string {
  return unlessGone(() => readlinkSync(`/proc/${pid}/ns/mnt`), '');
}

/** Whether the process has a separate PID namespace, and already sees that namespace's /proc. */
function isInContainer(pid: number): boolean {
  const namespaceAt = (path: string): string => readlinkSync(`/proc/${pid}/${path}ns/pid`);
  return unlessGone(
    () =>
      namespaceAt('') === namespaceAt('root/proc/1/') &&
      namespaceAt('') !== readlinkSync('/proc/self/ns/pid'),
    false,
  );
}

async function search(pid: number, root: string, sinceEpochMs: number): Promise<string[]> {
  const mounts = unlessGone(() => listMounts(pid), []);
  if (mounts.length === 0) return [];
  // This process must not enter its own mounts: see `serve`.
  const skipped = mounts.filter((one) => labelOf(one) !== null || one.isReadOnly);
  const isCandidate = (path: string): boolean => !skipped.some((one) => one.path === path);
  const base = `/proc/${pid}/root`;
  const directories = [root.replace(/\/?$/, '/')];
  const files: string[] = [];
  for (const directory of directories) {
    const room = ENTRIES_MAX - directories.length - files.length;
    if (room <= 0) break;
    // The node can remove a file, or exit, at any time.
    const entries = await readdir(base + directory, { withFileTypes: true }).catch(() => []);
    for (const entry of entries.slice(0, room)) {
      const path = directory + entry.name;
      if (!isCandidate(path)) continue;
      if (entry.isDirectory() && mayHoldData(`${path}/`)) directories.push(`${path}/`);
      if (entry.isFile() && mayHoldData(path)) files.push(path);
    }
  }
  const modified = await Promise.all(
    files.map((path) =>
      lstat(base + path).then(
        ({ size, mtimeMs }) => (size > 0 && mtimeMs > sinceEpochMs ? [path] : []),
        () => [],
      ),
    ),
  );
  return modified.flat().slice(0, LISTED_FILES_MAX);
}
