// The processes that share a network: all that a node consists of, whatever they have become since
// they were started. The server that was started is not enough: a worker that it forked may go on
// answering clients for a while after its end.

import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { constants } from 'node:os';
import { createRealClock, sleep } from '../../base/clock.ts';

export interface Neighbour {
  readonly pid: number;
  /** In clock ticks since boot: with the pid, the name of one process for ever. */
  readonly start: string;
  readonly isStopped: boolean;
}

const clock = createRealClock();
/** How long a signal may take to act on all: a process that writes to a busy disk ends after it. */
const DEADLINE_MS = 20_000;
const PAUSE_MS = 2;

/** The network of a process, as the kernel names it: `net:[4026532315]`; null: it has ended. */
export function networkOf(pid: number | 'self'): string | null {
  try {
    return readlinkSync(`/proc/${pid}/ns/net`);
  } catch {
    return null;
  }
}

/** The pids of all that this process can see. */
export function allProcesses(): readonly number[] {
  return readdirSync('/proc').map(Number).filter(Number.isInteger);
}

/**
 * All processes in a network but `keeper` and the tools that it runs. `paused` are those that were
 * sent SIGSTOP: /proc shows a traced thread in state `t` both in a pause and at a breakpoint.
 */
export function neighboursIn(
  network: string,
  keeper: number | null,
  paused: ReadonlySet<number> = new Set(),
): readonly Neighbour[] {
  return allProcesses().flatMap((pid) => {
    if (pid === keeper || networkOf(pid) !== network) return [];
    const [state, parent, ...rest] = statOf(pid);
    const isGone = state === undefined || state === 'Z' || state === 'X';
    if (isGone || Number(parent) === keeper) return [];
    const isStopped =
      state === 't' ? paused.has(pid) && !threadStates(pid).some(isAwake) : isPaused(pid, state);
    return [{ pid, start: rest[17] ?? '', isStopped }];
  });
}

/** What /proc/<pid>/stat says after the name: state, parent, and so on; the start is the 20th. */
export function statOf(pid: number): readonly string[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The name in parentheses may hold anything.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  } catch {
    return [];
  }
}

/** Whether a process cannot run until it gets SIGCONT. */
export function isPaused(pid: number, state: string | undefined = statOf(pid)[0]): boolean {
  if (state !== 'D') return isStoppedState(state);
  if (!waitsForPausedChild(pid)) return false;
  const states = threadStates(pid);
  if (states.some(isAwake)) return false;
  return states.some(isStoppedState) || hasPendingStop(pid);
}

function threadStates(pid: number): readonly (string | undefined)[] {
  return threadsOf(pid).map((thread) => statOf(thread)[0]);
}

function isAwake(state: string | undefined): boolean {
  return state === 'R' || state === 'S';
}

function isStoppedState(state: string | undefined): boolean {
  return state === 'T' || state === 't';
}

/** Positions in the result of `statOf`. */
const STAT = { parent: 1, flags: 6, memorySize: 20 } as const;
const PF_FORKNOEXEC = 0x40;

/** False from the moment at which a process begins to exit. */
export function hasMemory(pid: number): boolean {
  return Number(statOf(pid)[STAT.memorySize]) > 0;
}

/** In vfork, a parent shares its memory with the child, and cannot stop until that calls exec. */
function waitsForPausedChild(pid: number): boolean {
  const parent = statOf(pid);
  if (parent[0] !== 'D') return false;
  return allProcesses().some((other) => {
    const child = statOf(other);
    return (
      Number(child[STAT.parent]) === pid &&
      (Number(child[STAT.flags]) & PF_FORKNOEXEC) !== 0 &&
      child[STAT.memorySize] === parent[STAT.memorySize] &&
      isPaused(other, child[0])
    );
  });
}

function threadsOf(pid: number): readonly number[] {
  try {
    return readdirSync(`/proc/${pid}/task`).map(Number);
  } catch {
    return [];
  }
}

function hasPendingStop(pid: number): boolean {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    const [, mask = '0'] = /^ShdPnd:\s*(\w+)/m.exec(status) ?? [];
    return ((BigInt(`0x${mask}`) >> BigInt(constants.signals.SIGSTOP - 1)) & 1n) === 1n;
  } catch {
    return false;
  }
}

/**
 * Linux gives SIGSTOP to the main thread even if that waits in vfork, and the other threads then
 * keep running. This withdraws the signal, and sends it through one of them.
 */
export function redirectStop(pid: number): void {
  if (!waitsForPausedChild(pid)) return;
  const threads = threadsOf(pid).map((id) => ({ id, state: statOf(id)[0] }));
  const awake = threads.find(({ state }) => isAwake(state));
  if (awake === undefined || threads.some(({ state }) => isStoppedState(state))) return;
  send(pid, 'SIGCONT');
  send(awake.id, 'SIGSTOP');
}

export type GroupSignal = 'SIGKILL' | 'SIGSTOP' | 'SIGCONT';

/** Which processes a signal has yet to act on. */
const PENDING: Readonly<Record<GroupSignal, (one: Neighbour) => boolean>> = {
  SIGKILL: () => true,
  SIGSTOP: ({ isStopped }) => !isStopped,
  SIGCONT: ({ isStopped }) => isStopped,
};

/**
 * Sends a signal to all of them, and to those that they fork meanwhile, until the kernel says that
 * it has acted. Rejects where it does not. It updates `paused`; see `neighboursIn`.
 */
export async function signalAll(
  network: string,
  keeper: number | null,
  signal: GroupSignal,
  paused: Set<number> = new Set(),
): Promise<void> {
  if (signal !== 'SIGSTOP') paused.clear();
  const end = clock.now() + DEADLINE_MS * 1e6;
  // SIGCONT also cancels a SIGSTOP that has not acted yet.
  if (signal === 'SIGCONT') for (const { pid } of neighboursIn(network, keeper)) send(pid, signal);
  for (;;) {
    const pending = neighboursIn(network, keeper, paused).filter(PENDING[signal]);
    if (pending.length === 0) return;
    if (clock.now() > end) {
      const pids = pending.map(({ pid }) => pid).join(', ');
      throw new Error(`${signal} had no effect on the processes ${pids}`);
    }
    for (const { pid } of pending) send(pid, signal);
    if (signal === 'SIGSTOP') {
      for (const { pid } of pending) {
        paused.add(pid);
        redirectStop(pid);
      }
    }
    await sleep(clock, PAUSE_MS);
  }
}

/** One that has just ended is as good as told. */
export function send(pid: number, signal: GroupSignal): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
