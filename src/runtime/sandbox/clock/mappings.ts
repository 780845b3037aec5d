// The memory mappings of a process. See proc_pid_maps(5).

import { readSync } from 'node:fs';
import { HEADER_BYTES, machineOf } from './elf.ts';

interface Mapping {
  readonly start: number;
  readonly end: number;
  /** Such as `r-xp`. */
  readonly permissions: string;
  readonly fileOffset: number;
  /** Device and inode. */
  readonly fileId: string;
  /** A path, or a name such as `[vdso]`. */
  readonly name: string;
}

/** Parses only the lines of /proc/PID/maps that contain `part`, because there can be thousands. */
export function findMappings(maps: string, part: string): readonly Mapping[] {
  const text = maps
    .split('\n')
    .filter((line) => line.includes(part))
    .join('\n');
  return [...text.matchAll(/^(\w+)-(\w+) (\S+) (\w+) (\S+ \d+) +(\S.*)$/gm)].map(
    ([, start, end, permissions = '', fileOffset, fileId = '', name = '']) => ({
      start: Number(`0x${start}`),
      end: Number(`0x${end}`),
      permissions,
      fileOffset: Number(`0x${fileOffset}`),
      fileId,
      name,
    }),
  );
}

/** `memory` is the open /proc/PID/mem. Returns zeros for a range that is no longer mapped. */
export function readMemory(memory: number, address: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  try {
    readSync(memory, bytes, 0, length, address);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EIO') throw error;
  }
  return bytes;
}

/** Whether the process has loaded a program for another processor, as an emulator does. */
export function isEmulator(memory: number, maps: string, vdso: Buffer): boolean {
  const files = findMappings(maps, ' /').filter(({ permissions }) => permissions[3] === 'p');
  // Only programs have a writable segment later in the file. Reading a mapped data file could
  // block on a disk fault.
  const programs = new Set(
    files
      .filter(({ fileOffset, permissions }) => fileOffset > 0 && permissions[1] === 'w')
      .map(({ fileId }) => fileId),
  );
  return files
    .filter(({ fileOffset, fileId }) => fileOffset === 0 && programs.has(fileId))
    .map(({ start }) => machineOf(readMemory(memory, start, HEADER_BYTES)))
    .some((machine) => machine !== null && machine !== machineOf(vdso));
}
