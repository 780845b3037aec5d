// The memory and processor time of this process and its descendants.

import { readdirSync, readFileSync } from 'node:fs';

export interface Usage {
  readonly memoryBytes: number;
  /** The total so far. */
  readonly cpuMs: number;
}

/** The unit of the times in `/proc/PID/stat`. */
const TICK_MS = 10;

/** The memory excludes that of this process. Null without Linux's `/proc`. */
export function usageOfProcessTree(): Usage | null {
  if (process.platform !== 'linux') return null;
  const processes = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      const stat = readOf(pid, 'stat');
      // The program's name, in parentheses, may contain spaces.
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      const ticks = fields.slice(11, 15).reduce((sum, each) => sum + Number(each), 0);
      return { pid, parent: fields[1], cpuMs: ticks * TICK_MS };
    });
  const tree = processes.filter(({ pid }) => pid === String(process.pid));
  for (const { pid } of tree) tree.push(...processes.filter(({ parent }) => parent === pid));
  return sumOf(
    tree.map(({ pid, cpuMs }, index) => ({ cpuMs, memoryBytes: index && memoryOf(pid) })),
  );
}

export function sumOf(usages: readonly Usage[]): Usage {
  return {
    memoryBytes: usages.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
    cpuMs: usages.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
  };
}

/** Mapped files do not count, because all copies of a program share them. */
function memoryOf(pid: string): number {
  const sizes = [...readOf(pid, 'status').matchAll(/^Rss(?:Anon|Shmem):\s*(\d+) kB/gm)];
  return sizes.reduce((sum, [, kilobytes]) => sum + Number(kilobytes) * 1024, 0);
}

/** Empty if the process has ended. */
function readOf(pid: string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}
