// Keeps the wall clocks of a node's processes as wrong as they should be. The kernel gives each a
// copy of its own of what is written into its vDSO, so nobody else's clock moves. A fork inherits
// it, and a program that is started does not: while a clock is wrong, all are looked at again.

import { closeSync, openSync, readdirSync, readFileSync, readSync, writeSync } from 'node:fs';
import { type ClockTimer, createRealClock, hostMonotonicMs } from '../../../base/clock.ts';
import type { ClockSetting } from '../../abilities/clocks.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';
import { statOf } from '../neighbours.ts';
import { patchFor, type Write } from './vdso-patch.ts';

/** For about so long a program that has just started has the right time. */
const SWEEP_MS = 50;
const IDLE_WAIT_MS_MAX = 50;
/** What comes of reading a process that ends, or becomes another program, meanwhile. */
const GONE: readonly unknown[] = ['ENOENT', 'ESRCH'];
const ELF_64 = '\x7fELF\x02';

const clock = createRealClock();

export class ClockKeeper {
  readonly #processes: () => readonly number[];
  #timer: ClockTimer | null = null;

  /** `processes` gives the pids of all that the node consists of at the moment. */
  constructor(processes: () => readonly number[]) {
    this.#processes = processes;
  }

  /** Throws where the kernel does not let it be done; later on, that ends the agent. */
  set(setting: ClockSetting): void {
    this.#timer?.cancel();
    const sweep = (): void => {
      for (const pid of this.#processes()) setClockOf(pid, setting);
    };
    sweep();
    // Once more in any case: who was forked meanwhile has the setting of before.
    this.#timer = clock.setTimer(SWEEP_MS, isRight(setting) ? sweep : () => this.set(setting));
  }
}

function setClockOf(pid: number, setting: ClockSetting): void {
  try {
    const memory = openSync(`/proc/${pid}/mem`, 'r+');
    try {
      patch(pid, memory, setting);
    } finally {
      closeSync(memory);
    }
  } catch (error) {
    if (!GONE.includes((error as NodeJS.ErrnoException).code)) throw error;
  }
}

function patch(pid: number, memory: number, setting: ClockSetting): void {
  const vdso = readVdso(pid, memory);
  if (vdso === null) return;
  const write = ({ at, bytes }: Write) =>
    writeSync(memory, bytes, 0, bytes.length, vdso.start + at);
  const { writes, jumps } = patchFor(vdso.image, setting);
  writes.forEach(write);
  if (jumps.length === 0) return;
  // A thread that stands within the five bytes of a jump would go on in the middle of it. None that
  // waits does; a process that never waits is there for a nanosecond of each look at the clock.
  const end = hostMonotonicMs() + IDLE_WAIT_MS_MAX;
  while (isBusy(pid) && hostMonotonicMs() < end);
  jumps.forEach(write);
}

/** Null where it has none, as in the middle of its start. */
function readVdso(pid: number, memory: number): { start: number; image: Buffer } | null {
  const maps = readFileSync(`/proc/${pid}/maps`, 'latin1');
  const [, ...range] = /^(\w+)-(\w+) .* \[vdso\]$/m.exec(maps) ?? [];
  const [start = 0, end = 0] = range.map((address) => Number.parseInt(address, 16));
  const image = Buffer.alloc(end - start);
  try {
    readSync(memory, image, 0, image.length, start);
  } catch (error) {
    // `memory` is that of the program which it was a moment ago.
    if ((error as NodeJS.ErrnoException).code !== 'EIO') throw error;
  }
  return image.toString('latin1', 0, ELF_64.length) === ELF_64 ? { start, image } : null;
}

function isBusy(pid: number): boolean {
  return readdirSync(`/proc/${pid}/task`).some((thread) => statOf(Number(thread))[0] === 'R');
}
