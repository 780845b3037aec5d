// The word in which the patched time functions store the real time of their last call. It shows that
// a process reads the shifted clock, instead of making system calls or never reading the time.
//
// A process cannot write to its vDSO. The stamp is therefore the last word of its initial stack,
// which Linux leaves unused after the program's file name (`bprm->p` in fs/exec.c).

import { readFileSync, readSync, writeSync } from 'node:fs';

const AT_EXECFN = 31n;
const WORD_BYTES = 8;
/** The stack ends at a multiple of this, also with the larger pages of some arm64 kernels. */
const PAGE_BYTES = 4_096;

/** `memory` is the open /proc/PID/mem. Null if the stack does not have the expected layout. */
export function stampAddress(pid: number, memory: number): number | null {
  const vector = readFileSync(`/proc/${pid}/auxv`);
  for (let at = 0; at + 2 * WORD_BYTES <= vector.length; at += 2 * WORD_BYTES) {
    if (vector.readBigUInt64LE(at) !== AT_EXECFN) continue;
    const nameAt = Number(vector.readBigUInt64LE(at + WORD_BYTES));
    const rest = Buffer.alloc(PAGE_BYTES - (nameAt % PAGE_BYTES));
    try {
      if (readSync(memory, rest, 0, rest.length, nameAt) < rest.length) return null;
    } catch {
      return null;
    }
    const nameBytes = rest.indexOf(0) + 1;
    return nameBytes > 0 && nameBytes + WORD_BYTES === rest.length ? nameAt + nameBytes : null;
  }
  return null;
}

export function clearStamp(memory: number, address: number): void {
  writeSync(memory, Buffer.alloc(WORD_BYTES), 0, WORD_BYTES, address);
}

/** Milliseconds since the epoch; null if there was no call since the stamp was cleared. */
export function readStamp(memory: number, address: number): number | null {
  const word = Buffer.alloc(WORD_BYTES);
  readSync(memory, word, 0, WORD_BYTES, address);
  return Number(word.readBigInt64LE()) / 1e6 || null;
}
