// Writes to the read-only code of another process. With `proc_mem.force_override=ptrace`, the default
// since Linux 7.1, the kernel accepts such a write to /proc/PID/mem only from the process's tracer.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  accessSync,
  constants,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { constants as osConstants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../../base/errors.ts';
import type { Write } from './instruction-set.ts';
import { readMemory } from './mappings.ts';
import { MEMORY_DESCRIPTOR, writerProgram, writerRequest } from './writer-program.ts';

export interface CodeChange {
  readonly pid: number;
  /** The open /proc/PID/mem. It does not follow an `exec`, so no other program is changed. */
  readonly memory: number;
  /** Each `at` is an address. They are made in this order, and end at the first failure. */
  readonly writes: readonly Write[];
  /** Called directly before the writes. */
  readonly before: () => void;
}

/** Rejects with a `WriteRefused`. */
export type WriteCode = (change: CodeChange) => Promise<void>;

export class WriteRefused extends Error {
  readonly remedy: string;
  /** Whether a process that ends, or becomes another program, has the same effect. */
  readonly mayBeTransient: boolean;

  constructor(reason: string, remedy: string, mayBeTransient = false) {
    super(reason);
    this.remedy = remedy;
    this.mayBeTransient = mayBeTransient;
  }
}

export const PTRACE_REMEDY =
  'run as root or with CAP_SYS_PTRACE, and check kernel.yama.ptrace_scope and the seccomp profile';
/** The writer needs microseconds, unless the process's memory is locked. */
const WRITER_MS_MAX = 10_000;

/** The descriptor of the writer's file. */
let writer: number | undefined;

/** Writes directly, or with `asTracer` if the kernel refuses that. */
export async function writeCode(
  change: CodeChange,
  asTracer: WriteCode = writeSeized,
): Promise<void> {
  change.before();
  try {
    for (const { at, bytes } of change.writes) writeSync(change.memory, bytes, 0, bytes.length, at);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EIO') throw error;
    await asTracer(change);
  }
}

/** Writes through the program of writer-program.ts. */
export async function writeSeized(change: CodeChange): Promise<void> {
  const { pid, memory, writes, before } = change;
  if (tracerOf(pid) !== 0) {
    throw new WriteRefused(
      'the process is already traced, and this kernel lets only its tracer change its code',
      'run it without a debugger or strace',
    );
  }
  writer ??= openWriter([tmpdir(), '/dev/shm', process.env['HOME'] ?? '/var/tmp']);
  const child = spawn(`/proc/self/fd/${MEMORY_DESCRIPTOR + 1}`, [], {
    argv0: 'ordeal-clock-writer',
    stdio: ['pipe', 'ignore', 'ignore', memory, writer],
    env: {},
    timeout: WRITER_MS_MAX,
    killSignal: 'SIGKILL',
  });
  const ended = once(child, 'exit').catch((error: unknown) => {
    throw cannotStart(messageOf(error));
  });
  child.stdin?.on('error', () => {
    // The exit of the writer is reported instead.
  });
  try {
    // The writer is running by now, so its start does not separate `before` from the writes.
    before();
    child.stdin?.write(writerRequest(pid, writes));
  } finally {
    child.stdin?.end();
  }
  const [code, signal] = (await ended) as [number | null, string | null];
  if (code === 0 || code === osConstants.errno.EIO) return checkWritten(change);
  const errors = Object.entries(osConstants.errno);
  const cause = signal ?? errors.find(([, number]) => number === code)?.[0] ?? code;
  throw new WriteRefused(
    `this kernel lets only a tracer change the code of a process, and ptrace failed with ${cause}`,
    PTRACE_REMEDY,
    signal === null,
  );
}

/** Throws a `WriteRefused` unless the process has the writes that its tracer made. */
export function checkWritten({ memory, writes }: CodeChange): void {
  if (writes.every(({ at, bytes }) => readMemory(memory, at, bytes.length).equals(bytes))) return;
  throw new WriteRefused(
    'the kernel forbids changing the code of a process, even for its tracer',
    'use the boot option proc_mem.force_override=ptrace',
    true,
  );
}

/** The pid of the process's tracer, or 0. */
export function tracerOf(pid: number): number {
  return Number(/^TracerPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]);
}

/**
 * Creates the writer in the first of these directories that is writable and not mounted `noexec`.
 * The file is removed at once, so nothing can replace it, and nothing is left behind.
 */
export function openWriter(directories: readonly string[]): number {
  const problems: string[] = [];
  for (const directory of directories) {
    try {
      return openWriterIn(directory);
    } catch (error) {
      problems.push(`${directory}: ${(error as NodeJS.ErrnoException).code}`);
    }
  }
  throw cannotStart(problems.join(', '));
}

function openWriterIn(directory: string): number {
  const folder = mkdtempSync(join(directory, 'ordeal-clock-'));
  try {
    const path = join(folder, 'writer');
    writeFileSync(path, writerProgram(process.arch === 'arm64' ? 'arm64' : 'x64'), { mode: 0o700 });
    accessSync(path, constants.X_OK);
    return openSync(path, 'r');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function cannotStart(cause: string): WriteRefused {
  return new WriteRefused(
    `this kernel lets only a tracer change the code of a process, and Ordeal cannot start one (${cause})`,
    'set TMPDIR to a writable directory that is not mounted noexec',
  );
}
