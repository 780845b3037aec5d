// The processor time that a command uses: the machine may do other work as well.

import { readFileSync } from 'node:fs';

/** The unit of `/proc/PID/stat` on every Linux of today (`getconf CLK_TCK`). */
export const TICKS_PER_SECOND = 100;

/** CPU seconds that all threads of a process have used; null once it has ended. */
export function cpuSeconds(pid: number | undefined): number | null {
  try {
    return secondsAt(pid, 12);
  } catch {
    return null;
  }
}

/** CPU seconds of the ended children of this process, and of theirs. */
export function childCpuSeconds(): number {
  return secondsAt(process.pid, 14);
}

function secondsAt(pid: number | undefined, field: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // The name of the program, in brackets, may have blanks in it.
  const [user, kernel] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(field).map(Number);
  return ((user ?? 0) + (kernel ?? 0)) / TICKS_PER_SECOND;
}
