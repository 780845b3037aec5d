// Applies a clock setting to a node's processes. The kernel copies a vDSO on write, so no other clock
// moves. A fork inherits the patch, but a new program does not, so a skew is reapplied periodically.

import { closeSync, openSync, readdirSync, readFileSync, writeSync } from 'node:fs';
import { type ClockTimer, createRealClock, hostMonotonicMs } from '../../../base/clock.ts';
import type { ClockSetting } from '../../abilities/clocks.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';
import { statOf } from '../neighbours.ts';
import { UnsupportedVdso, type Write } from './instruction-set.ts';
import { findMappings, isEmulator, readMemory } from './mappings.ts';
import { type MappedVdso, muslPatch } from './musl-patch.ts';
import { clearStamp, readStamp, stampAddress } from './read-stamp.ts';
import { servingProcesses } from './serving-processes.ts';
import { patchFor } from './vdso-patch.ts';

/** For about so long a program that has just started has the right time. */
const SWEEP_MS = 50;
const IDLE_WAIT_MS_MAX = 50;
/** What comes of reading a process that ends, or becomes another program, meanwhile. */
const GONE: readonly unknown[] = ['ENOENT', 'ESRCH'];
/** The kernel or a security policy forbids access to the memory of a process. */
const FORBIDDEN: readonly unknown[] = ['EACCES', 'EPERM', 'EIO'];
const FORCED_WRITES_REMEDY = 'the kernel may need the boot option proc_mem.force_override=always';
const ELF_64 = '\x7fELF\x02';

const clock = createRealClock();

export class ClockKeeper {
  readonly #processes: () => readonly number[];
  readonly #patched = new Set<number>();
  #setting: ClockSetting | null = null;
  #timer: ClockTimer | null = null;

  /** `processes` gives the pids of all that the node consists of at the moment. */
  constructor(processes: () => readonly number[]) {
    this.#processes = processes;
  }

  /** Returns why a process could not be patched, or null. A later error ends the agent. */
  set(setting: ClockSetting): string | null {
    this.#timer?.cancel();
    this.#setting = setting;
    const sweep = (): readonly string[] =>
      this.#processes().flatMap((pid) => this.#apply(pid, setting) ?? []);
    const [refusal = null] = sweep();
    // At least once more, because a process that was forked meanwhile has the previous setting.
    this.#timer = clock.setTimer(SWEEP_MS, isRight(setting) ? sweep : () => this.set(setting));
    return refusal;
  }

  /** See `ClockPatch.lastClockRead`. */
  lastRead(): number | null {
    const setting = this.#setting;
    if (setting === null) return null;
    const reads = servingProcesses(this.#processes())
      .filter((pid) => this.#patched.has(pid))
      .flatMap((pid) => withMemory(pid, (memory) => lastReadOf(pid, memory, setting)) ?? []);
    return reads.length === 0 ? null : Math.max(...reads);
  }

  #apply(pid: number, setting: ClockSetting): string | null {
    try {
      const refusal = withMemory(pid, (memory) => patch(pid, memory, setting));
      if (refusal === null && !isRight(setting)) this.#patched.add(pid);
      return refusal;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      const isRefused = error instanceof UnsupportedVdso || FORBIDDEN.includes(code);
      // A process that was patched before would keep its skew.
      if (!isRefused || this.#patched.has(pid)) throw error;
      return code === 'EIO' ? `${message}; ${FORCED_WRITES_REMEDY}` : message;
    }
  }
}

/** Null if the process has ended. */
function withMemory<T>(pid: number, use: (memory: number) => T): T | null {
  try {
    const memory = openSync(`/proc/${pid}/mem`, 'r+');
    try {
      return use(memory);
    } finally {
      closeSync(memory);
    }
  } catch (error) {
    if (!GONE.includes((error as NodeJS.ErrnoException).code)) throw error;
    return null;
  }
}

/** A stamp counts only if the process has the whole patch for this setting. */
function lastReadOf(pid: number, memory: number, setting: ClockSetting): number | null {
  const vdso = readVdso(pid, memory);
  const stamp = stampAddress(pid, memory);
  if (vdso === null || stamp === null) return null;
  // An emulator's own reads say nothing about its program. It may have been patched as it started.
  if (isEmulator(memory, vdso.maps, vdso.image)) return null;
  const { writes, jumps } = patchFor(vdso.image, setting, stamp);
  return writes.length + jumps.length === 0 ? readStamp(memory, stamp) : null;
}

/** Returns why the process is left unchanged, or null. */
function patch(pid: number, memory: number, setting: ClockSetting): string | null {
  const vdso = readVdso(pid, memory);
  if (vdso === null) return null;
  const write = ({ at, bytes }: Write) =>
    writeSync(memory, bytes, 0, bytes.length, vdso.start + at);
  const stamp = stampAddress(pid, memory);
  const { writes, jumps } = patchFor(vdso.image, setting, stamp);
  if (jumps.length > 0 && isEmulator(memory, vdso.maps, vdso.image)) {
    return 'its program is built for another architecture, and runs in an emulator';
  }
  writes.forEach(write);
  if (writes.length > 0 && stamp !== null) clearStamp(memory, stamp);
  if (jumps.length > 0) waitUntilIdle(pid);
  jumps.forEach(write);
  if (!isRight(setting)) muslPatch(pid, memory, vdso).forEach(write);
  return null;
}

/** Null if the process has none, as in the middle of its start. */
function readVdso(pid: number, memory: number): MappedVdso | null {
  const maps = readFileSync(`/proc/${pid}/maps`, 'utf8');
  const { start = 0, end = 0 } = findMappings(maps, ' [vdso]')[0] ?? {};
  const image = readMemory(memory, start, end - start);
  return image.toString('latin1', 0, ELF_64.length) === ELF_64 ? { start, image, maps } : null;
}

/**
 * Replacing instructions that a thread is executing is unsafe. A waiting thread is never among
 * them, and a process that never waits is there for a nanosecond of each read of the clock.
 */
function waitUntilIdle(pid: number): void {
  const end = hostMonotonicMs() + IDLE_WAIT_MS_MAX;
  while (isBusy(pid) && hostMonotonicMs() < end);
}

function isBusy(pid: number): boolean {
  return readdirSync(`/proc/${pid}/task`).some((thread) => statOf(Number(thread))[0] === 'R');
}
