// Applies a clock setting to a node's processes. The kernel copies a vDSO on write, so no other clock
// moves. A fork inherits the patch, but a new program does not, so a skew is reapplied periodically.

import { closeSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { type ClockTimer, createRealClock, hostMonotonicMs, sleep } from '../../../base/clock.ts';
import type { ClockSetting } from '../../abilities/clocks.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';
import { hasMemory, statOf } from '../neighbours.ts';
import { PTRACE_REMEDY, type WriteCode, WriteRefused, writeCode } from './code-writes.ts';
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
const FORBIDDEN: readonly unknown[] = ['EACCES', 'EPERM'];
/** For a refusal that may be transient. */
const [ATTEMPTS, RETRY_MS] = [4, 10];
const ELF_64 = '\x7fELF\x02';

const clock = createRealClock();

/** Why a process cannot be patched. */
export interface ClockRefusal {
  readonly reason: string;
  readonly remedy?: string;
}

export class ClockKeeper {
  readonly #processes: () => readonly number[];
  readonly #write: WriteCode;
  readonly #patched = new Set<number>();
  #setting: ClockSetting | null = null;
  #timer: ClockTimer | null = null;
  /** A read in the middle of a sweep could take an earlier setting's stamp for evidence. */
  #queue: Promise<unknown> = Promise.resolve();

  /** `processes` gives the pids of all that the node consists of at the moment. */
  constructor(processes: () => readonly number[], write: WriteCode = writeCode) {
    this.#processes = processes;
    this.#write = write;
  }

  /** Returns why a process could not be patched, or null. A later error ends the agent. */
  set(setting: ClockSetting): Promise<string | null> {
    return this.#enqueue(async () => {
      this.#timer?.cancel();
      this.#setting = setting;
      const [refusal] = await this.#sweep(setting);
      // At least once more, because a process that was forked meanwhile has the previous setting.
      this.#sweepLater(setting);
      return refusal === undefined ? null : describe(refusal);
    });
  }

  /** See `ClockPatch.lastClockRead`. */
  lastRead(): Promise<number | null> {
    return this.#enqueue(async () => {
      const setting = this.#setting;
      if (setting === null) return null;
      const pids = servingProcesses(this.#processes()).filter((pid) => this.#patched.has(pid));
      const answers = await Promise.all(
        pids.map((pid) => withMemory(pid, async (memory) => lastReadOf(pid, memory, setting))),
      );
      const reads = answers.filter((read) => read !== null);
      return reads.length === 0 ? null : Math.max(...reads);
    });
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    // A promise without a handler, so that a rejection which the caller ignores ends the agent.
    return result.then((value) => value);
  }

  #sweepLater(setting: ClockSetting): void {
    const timer = clock.setTimer(SWEEP_MS, () =>
      this.#enqueue(async () => {
        if (this.#timer !== timer) return;
        await this.#sweep(setting);
        if (!isRight(setting)) this.#sweepLater(setting);
      }),
    );
    this.#timer = timer;
  }

  async #sweep(setting: ClockSetting): Promise<readonly ClockRefusal[]> {
    const refusals: ClockRefusal[] = [];
    for (const pid of this.#processes()) {
      try {
        const refusal = await patchProcess(pid, setting, this.#write);
        if (refusal !== null) refusals.push({ reason: refusal });
        else if (!isRight(setting)) this.#patched.add(pid);
      } catch (error) {
        const refusal = refusalOf(error);
        // A process that was patched before would keep its skew.
        if (this.#patched.has(pid)) {
          throw new Error(`cannot change the clock of process ${pid}: ${describe(refusal)}`);
        }
        refusals.push(refusal);
      }
    }
    return refusals;
  }
}

/** Returns why the process is left unchanged, or null. See `refusalOf` for its errors. */
export async function patchProcess(
  pid: number,
  setting: ClockSetting,
  write: WriteCode,
): Promise<string | null> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await withMemory(pid, (memory) => patch(pid, memory, setting, write));
    } catch (error) {
      if (!(error instanceof WriteRefused && error.mayBeTransient) || attempt === ATTEMPTS) {
        throw error;
      }
      await sleep(clock, RETRY_MS);
    }
  }
}

/** Throws any error that is not a refusal. */
export function refusalOf(error: unknown): ClockRefusal {
  const { code, message: reason } = error as NodeJS.ErrnoException;
  if (error instanceof WriteRefused) return { reason, remedy: error.remedy };
  if (error instanceof UnsupportedVdso) return { reason };
  if (FORBIDDEN.includes(code)) return { reason, remedy: PTRACE_REMEDY };
  throw error;
}

function describe({ reason, remedy }: ClockRefusal): string {
  return remedy === undefined ? reason : `${reason}; ${remedy}`;
}

/** Null if the process has ended. */
async function withMemory<T>(pid: number, use: (memory: number) => Promise<T>): Promise<T | null> {
  try {
    const memory = openSync(`/proc/${pid}/mem`, 'r+');
    try {
      return await use(memory);
    } finally {
      closeSync(memory);
    }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // The files of an exiting process belong to root, so a user namespace cannot open them.
    if (GONE.includes(code) || (FORBIDDEN.includes(code) && !hasMemory(pid))) return null;
    throw error;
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
async function patch(
  pid: number,
  memory: number,
  setting: ClockSetting,
  write: WriteCode,
): Promise<string | null> {
  const vdso = readVdso(pid, memory);
  if (vdso === null) return null;
  const apply = async (writes: readonly Write[], before = (): void => undefined): Promise<void> => {
    const placed = writes.map(({ at, bytes }) => ({ at: vdso.start + at, bytes }));
    if (placed.length > 0) await write({ pid, memory, writes: placed, before });
  };
  const stamp = stampAddress(pid, memory);
  const { writes, jumps } = patchFor(vdso.image, setting, stamp);
  if (jumps.length > 0 && isEmulator(memory, vdso.maps, vdso.image)) {
    return 'its program is built for another architecture, and runs in an emulator';
  }
  await apply(writes);
  if (writes.length > 0 && stamp !== null) clearStamp(memory, stamp);
  await apply(jumps, () => waitUntilIdle(pid));
  if (!isRight(setting)) await apply(muslPatch(pid, memory, vdso));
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
