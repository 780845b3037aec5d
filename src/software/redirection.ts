// Recognizes the files to which the shell redirects this process's output.

import { fstatSync, readdirSync, readlinkSync, type Stats } from 'node:fs';
import { hostMonotonicMs, hostWallMs } from '../base/clock.ts';

/** `tee` creates its file within this time of the start of Node.js. */
const LAUNCH_MS = 10_000;

/** The result recognizes `> FILE`, and `| tee FILE` while the result is still to be printed. */
export function redirectionTest(): (path: string, stats: Stats) => boolean {
  const streams = [1, 2].map((descriptor) => fstatSync(descriptor));
  const isPiped = streams.some((stream) => stream.isFIFO() || stream.isSocket());
  const launchedMs = hostWallMs() - hostMonotonicMs();
  return (path, { dev, ino, size, mtimeMs }) => {
    if (streams.some((stream) => stream.dev === dev && stream.ino === ino)) return true;
    const isNew = size === 0 && Math.abs(launchedMs - mtimeMs) < LAUNCH_MS;
    return isPiped && isNew && /\.(json|out|txt)$/.test(path) && mayBeOpen(path);
  };
}

/** An empty file of a fresh checkout is new too, but no process has it open. */
function mayBeOpen(path: string): boolean {
  // The rest of the pipeline is not visible without /proc, or from inside a user namespace.
  if (openFilesOf(String(process.ppid)).length === 0) return true;
  return readdirSync('/proc').some((pid) => /^\d+$/.test(pid) && openFilesOf(pid).includes(path));
}

function openFilesOf(pid: string): readonly string[] {
  return orNone(() => readdirSync(`/proc/${pid}/fd`)).flatMap((descriptor) =>
    orNone(() => [readlinkSync(`/proc/${pid}/fd/${descriptor}`)]),
  );
}

/** A process may belong to another user, and may close a file at any time. */
function orNone(list: () => readonly string[]): readonly string[] {
  try {
    return list();
  } catch {
    return [];
  }
}
