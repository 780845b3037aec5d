// The CPU time of the whole machine, and of all processes of one program, also in containers.

import { readdirSync, readFileSync } from 'node:fs';
import { cpuSeconds, TICKS_PER_SECOND } from './processor-time.ts';

/** A killed process keeps its last sample, so on average its last 125 ms of wall time are missed. */
const SAMPLE_MS = 250;
/** The names that the first process of a container has before it executes its program. */
const STARTING = /^(runc|crun|exe$)/;

/** Includes interrupts, but not the time that a hypervisor took. */
export function busySeconds(): number {
  const [line = ''] = readFileSync('/proc/stat', 'latin1').split('\n', 1);
  const [, user, nice, system, , , irq, softIrq] = line.split(/ +/);
  return (
    [user, nice, system, irq, softIrq].reduce((sum, ticks) => sum + Number(ticks), 0) /
    TICKS_PER_SECOND
  );
}

/** Follows the processes that start from now on. The returned function stops, and gives seconds. */
export function watchProgram(program: string): () => number {
  const others = new Set(readdirSync('/proc'));
  const seconds = new Map<string, number>();
  const sample = (): void => {
    const pids = readdirSync('/proc');
    // An id may be used again.
    for (const pid of others) if (!pids.includes(pid)) others.delete(pid);
    for (const pid of pids.filter((each) => !others.has(each))) {
      const name = seconds.has(pid) ? program : nameOf(pid);
      if (name === program)
        seconds.set(pid, Math.max(cpuSeconds(Number(pid)) ?? 0, seconds.get(pid) ?? 0));
      else if (!STARTING.test(name)) others.add(pid);
    }
  };
  const timer = setInterval(sample, SAMPLE_MS);
  return () => {
    clearInterval(timer);
    return [...seconds.values()].reduce((sum, each) => sum + each, 0);
  };
}

function nameOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/comm`, 'latin1').trim();
  } catch {
    return '';
  }
}
