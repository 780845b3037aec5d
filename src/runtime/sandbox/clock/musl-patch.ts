// Reaches programs that use musl on arm64, as in Alpine's images. Current kernels give their vDSO
// only a GNU hash table, which musl 1.2.5 cannot read, so it makes system calls instead. All its
// time functions share one such call, which is redirected to the patch in the vDSO.

import { readFileSync } from 'node:fs';
import { findClockSystemCall, redirectSystemCall } from './arm64.ts';
import { MACHINES, machineOf, readLibrary } from './elf.ts';
import type { Write } from './instruction-set.ts';
import { findMappings, readMemory } from './mappings.ts';
import { codeOffset } from './vdso-patch.ts';

export interface MappedVdso {
  readonly start: number;
  readonly image: Buffer;
  /** The text of its process's /proc/PID/maps. */
  readonly maps: string;
}

/** Its names in Alpine and in Debian. */
const MUSL = /\/(ld-musl-aarch64\.so\.1|aarch64-linux-musl\/libc\.so)$/;

/** The offset of the system call by `fileId`, because every sweep needs it. */
const systemCalls = new Map<string, number | null>();

/** The missing writes, in order, for a process whose vDSO is patched. */
export function muslPatch(pid: number, memory: number, vdso: MappedVdso): readonly Write[] {
  if (machineOf(vdso.image) !== MACHINES.arm64) return [];
  const text = findMappings(vdso.maps, 'musl').find(
    ({ name, permissions }) => permissions === 'r-xp' && MUSL.test(name),
  );
  if (text === undefined) return [];
  if (!systemCalls.has(text.fileId)) {
    systemCalls.set(text.fileId, findInFile(`/proc/${pid}/root${text.name}`));
  }
  const offset = systemCalls.get(text.fileId) ?? null;
  if (offset === null) return [];
  const address = text.start - text.fileOffset + offset;
  const instruction = readMemory(memory, address, 4);
  return redirectSystemCall(
    { at: address - vdso.start, bytes: instruction },
    codeOffset(vdso.image),
  );
}

function findInFile(path: string): number | null {
  try {
    const library = readFileSync(path);
    const start = readLibrary(library).symbols.get('clock_gettime');
    return start === undefined ? null : findClockSystemCall(library, start);
  } catch {
    // The program keeps the real time, which the fault's evidence reports.
    return null;
  }
}
