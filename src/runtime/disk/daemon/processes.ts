// What /proc shows of the processes that use the file system.

import {
  closeSync,
  constants,
  fstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
} from 'node:fs';
import { readFile } from 'node:fs/promises';
import { neighboursIn, networkOf } from '../../sandbox/neighbours.ts';
import { labelOf, listMounts } from '../fuse/mounts.ts';
import { type Range, wholePages } from '../model/ranges.ts';
import { NOT_DATA } from '../statistics.ts';

const SIGKILL_BIT = 1n << 8n;
/** Refers to a file without a request to its file system. Node.js does not export it. */
const O_PATH = 0o10000000;

/** Whether a thread has a pending SIGKILL, which it gets when any fatal signal ends its process. */
export function isKilled(threadId: number): boolean {
  const status = unlessGone(() => readFileSync(`/proc/${threadId}/status`, 'latin1'), '');
  const masks = [...status.matchAll(/^S(?:ig|hd)Pnd:\s*(\w+)$/gm)];
  return masks.some(([, mask]) => (BigInt(`0x${mask}`) & SIGKILL_BIT) !== 0n);
}

/**
 * The files outside Ordeal's file system that a node has open for writing, and has modified since
 * a time. `agentPid` is the agent in the node's network namespace.
 */
export function findOutsideFiles(agentPid: number, sinceEpochMs: number): string[] {
  const network = networkOf(agentPid);
  if (network === null) throw new Error('cannot inspect the processes of the node');
  return neighboursIn(network, agentPid).flatMap(({ pid }) =>
    unlessGone(() => outsideFilesOf(pid, sinceEpochMs), []),
  );
}

function outsideFilesOf(pid: number, sinceEpochMs: number): string[] {
  // Only files on a mount that is known to be foreign are inspected: see `serve`.
  const foreign = listMounts(pid).filter((mount) => labelOf(mount) === null);
  const isOutside = ({ mountId }: Descriptor): boolean => foreign.some(({ id }) => id === mountId);
  const inspect = (fd: string): string[] => {
    const link = `/proc/${pid}/fd/${fd}`;
    const path = readlinkSync(link);
    if (!path.startsWith('/') || path.endsWith(' (deleted)') || NOT_DATA.test(path)) return [];
    const descriptor = descriptorOf(pid, Number(fd));
    if (!descriptor.isWritable || !isOutside(descriptor)) return [];
    // The node can reuse the descriptor or the path at any time, so pin the file and check again.
    const pinned = openSync(link, O_PATH);
    try {
      const isSame = readlinkSync(`/proc/self/fd/${pinned}`) === path;
      if (!isSame || !isOutside(descriptorOf('self', pinned))) return [];
      const stats = fstatSync(pinned);
      return stats.isFile() && stats.size > 0 && stats.mtimeMs > sinceEpochMs ? [path] : [];
    } finally {
      closeSync(pinned);
    }
  };
  return readdirSync(`/proc/${pid}/fd`)
    .filter((descriptor) => Number(descriptor) > 2)
    .flatMap((descriptor) => unlessGone(() => inspect(descriptor), []));
}

/** The network namespace that identifies a thread's node; null if it is not part of a node. */
export function nodeNetworkOf(threadId: number): string | null {
  const network = networkOf(threadId);
  return network === networkOf('self') || network === networkOf(1) ? null : network;
}

/** All threads of the process that a thread belongs to. */
export function threadsOf(threadId: number): number[] {
  return unlessGone(() => readdirSync(`/proc/${threadId}/task`).map(Number), []);
}

/** Whether a thread has given up its descriptors, as it does when it exits. */
export function isExiting(threadId: number): boolean {
  return unlessGone(() => readdirSync(`/proc/${threadId}/fd`), []).length === 0;
}

/**
 * The file behind a descriptor; null if it is closed, or is not a file. This avoids `stat`, which
 * would send a request to this process. `inodeId` is NaN before Linux 5.14.
 */
export function fileOf(threadId: number, fd: number): { device: string; inodeId: number } | null {
  return unlessGone(() => {
    const { mountId, inodeId } = descriptorOf(threadId, fd);
    const device = listMounts(threadId).find(({ id }) => id === mountId)?.device;
    return device === undefined ? null : { device, inodeId };
  }, null);
}

/**
 * The offsets of a file that a thread has mapped at these addresses; undefined if they are unknown.
 * The read is asynchronous, because it can wait for a page fault that this process must serve.
 */
export async function mappedRange(
  threadId: number,
  inodeId: number,
  addresses: Range,
): Promise<Range | undefined> {
  const [start, end] = wholePages(addresses);
  const maps = await readFile(`/proc/${threadId}/maps`, 'latin1').catch(() => '');
  const shared = new RegExp(String.raw`^(\w+)-(\w+) ...s (\w+) \S+ ${inodeId} `, 'gm');
  const offsets = [...maps.matchAll(shared)].flatMap(([, ...fields]) => {
    const [from = 0, to = 0, offset = 0] = fields.map((hex) => Number.parseInt(hex, 16));
    if (to <= start || from >= end) return [];
    return [Math.max(from, start), Math.min(to, end)].map((address) => address - from + offset);
  });
  return offsets.length === 0 ? undefined : [Math.min(...offsets), Math.max(...offsets)];
}

interface Descriptor {
  readonly mountId: number;
  readonly inodeId: number;
  readonly isWritable: boolean;
}

function descriptorOf(pid: number | 'self', fd: number): Descriptor {
  const info = readFileSync(`/proc/${pid}/fdinfo/${fd}`, 'latin1');
  const flags = Number.parseInt(/^flags:\s*(\d+)/m.exec(info)?.[1] ?? '0', 8);
  return {
    mountId: Number(/^mnt_id:\s*(\d+)/m.exec(info)?.[1]),
    inodeId: Number(/^ino:\s*(\d+)/m.exec(info)?.[1]),
    isWritable: (flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0,
  };
}

/** Processes end, and descriptors are closed, at any time. */
export function unlessGone<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (['ENOENT', 'ESRCH', 'EINVAL', 'EACCES'].includes(code)) return fallback;
    throw error;
  }
}
