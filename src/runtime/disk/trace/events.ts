// Parses the kernel's trace of the sync calls that FUSE does not receive, or receives without a range.

import type { Range } from '../model/ranges.ts';

export const TRACEPOINTS: readonly string[] = [
  'syscalls:sys_enter_sync_file_range',
  'syscalls:sys_exit_sync_file_range',
  'syscalls:sys_enter_syncfs',
  'syscalls:sys_exit_syncfs',
  'syscalls:sys_exit_sync',
  'syscalls:sys_enter_msync',
  'syscalls:sys_exit_msync',
  'sched:sched_process_fork',
  'sched:sched_process_exit',
];

/** The arguments of `sync_file_range`. `syncfs` has only the descriptor. */
export interface RangeCall {
  readonly fd: number;
  readonly range: Range;
  readonly flags: number;
}

export type ThreadEvent = { readonly thread: number } & (
  | { readonly type: 'called'; readonly call: RangeCall }
  /** `addresses` is null when the call returns. */
  | { readonly type: 'msync'; readonly addresses: Range | null }
  | { readonly type: 'forked'; readonly child: number }
  | { readonly type: 'range-succeeded' | 'syncfs-succeeded' | 'synced-all' | 'exited' }
);

export type TraceEvent = ThreadEvent | { readonly type: 'overflow' };

/** The name of the thread has at most 16 characters, and may contain anything. */
const LINE = /^.{0,16}-(\d+) .*? \d+\.\d+: (\w+)(.*)$/;

/** Returns null for failed calls and other lines. */
export function parseEvent(line: string): TraceEvent | null {
  if (/^CPU:\d+ \[LOST /.test(line)) return { type: 'overflow' };
  const [, id, name, rest = ''] = LINE.exec(line) ?? [];
  const thread = Number(id);
  const hasSucceeded = rest === ' -> 0x0';
  switch (name) {
    case 'sched_process_fork':
      return { type: 'forked', thread, child: Number(/child_pid=(\d+)$/.exec(rest)?.[1]) };
    case 'sched_process_exit':
      return { type: 'exited', thread };
    case 'sys_sync':
      return hasSucceeded ? { type: 'synced-all', thread } : null;
    case 'sys_msync': {
      const [start, length = 0] = parseArguments(rest);
      return {
        type: 'msync',
        thread,
        addresses: start === undefined ? null : [start, start + length],
      };
    }
    case 'sys_syncfs':
    case 'sys_sync_file_range':
      if (rest.startsWith('(')) return { type: 'called', thread, call: parseCall(rest) };
      if (!hasSucceeded) return null;
      return { type: name === 'sys_syncfs' ? 'syncfs-succeeded' : 'range-succeeded', thread };
    default:
      return null;
  }
}

/** The numbers are hexadecimal, with or without a prefix. */
function parseArguments(text: string): number[] {
  return [...text.matchAll(/: (\w+)/g)].map(([, hex = '']) => Number.parseInt(hex, 16));
}

/** A length of 0 means the rest of the file. */
function parseCall(text: string): RangeCall {
  const [fd = -1, offset = 0, length = 0, flags = 0] = parseArguments(text);
  return { fd, flags, range: [offset, length === 0 ? Number.POSITIVE_INFINITY : offset + length] };
}
