// The patched time functions for arm64. They change only x0 to x8, which callers save.
//
// Each redirection replaces one aligned instruction, so no thread can resume in the middle of it.
// Linux synchronizes the instruction cache after a write to /proc/PID/mem (`flush_ptrace_access`).

import { type InstructionSet, UnsupportedVdso, type Write } from './instruction-set.ts';

/** test/platforms/arm64.nightly.test.ts assembles these comments, and compares the result. */
const CODE = instructions(
  // gettimeofday(x0: timeval, x1: timezone)
  0xd50323bf, // autiasp
  0xaa0003e2, // mov x2, x0
  0xd2801528, // mov x8, #169
  0xd4000001, // svc #0 ; for the time zone
  0xb5000460, // cbnz x0, done
  0xb4000442, // cbz x2, done
  0xaa0203e1, // mov x1, x2 ; x0 is 0, which is CLOCK_REALTIME
  0xd2807d07, // mov x7, #1000 ; nanoseconds in the unit of the result
  0x14000003, // b read
  // clock_gettime(w0: clock, x1: timespec)
  0xd50323bf, // autiasp
  0xd2800027, // gettime: mov x7, #1
  0x2a0003e2, // read: mov w2, w0
  0xd2800e28, // mov x8, #113
  0xd4000001, // svc #0
  0xb5000320, // cbnz x0, done
  0x7100145f, // cmp w2, #5
  0x7a401844, // ccmp w2, #0, #4, ne
  0x540002c1, // b.ne done ; neither CLOCK_REALTIME_COARSE nor CLOCK_REALTIME
  0xa9400c22, // ldp x2, x3, [x1]
  0xd2994004, // mov x4, #0xca00
  0xf2a77344, // movk x4, #0x3b9a, lsl #16 ; x4 = 10^9
  0x9b040c42, // madd x2, x2, x4, x3 ; x2 = the real time in nanoseconds
  0x10fffb05, // adr x5, choice
  0xf94000a6, // ldr x6, [x5]
  0x8b0600a5, // add x5, x5, x6 ; this address dependency orders the loads
  0xa94018a3, // ldp x3, x6, [x5] ; since, deviation
  0xa94120a5, // ldp x5, x8, [x5, #16] ; offset, stamp
  0xb4000048, // cbz x8, shift
  0xf9000102, // str x2, [x8]
  0xcb030043, // shift: sub x3, x2, x3
  0x9b067c68, // mul x8, x3, x6
  0x9b467c63, // smulh x3, x3, x6
  0x93c88063, // extr x3, x3, x8, #32 ; x3 = (x2 - since) * deviation >> 32, in 128 bits
  0x8b030042, // add x2, x2, x3
  0x8b050042, // add x2, x2, x5
  0x9ac40c43, // sdiv x3, x2, x4
  0x9b048862, // msub x2, x3, x4, x2
  0x9ac70c42, // sdiv x2, x2, x7
  0xa9000823, // stp x3, x2, [x1]
  0xd65f03c0, // done: ret
  // Replaces a system call, so it keeps all registers but x0. The branch back is appended.
  0xa9bc0fe2, // stp x2, x3, [sp, #-64]!
  0xa90117e4, // stp x4, x5, [sp, #16]
  0xa9021fe6, // stp x6, x7, [sp, #32]
  0xa9037be8, // stp x8, x30, [sp, #48]
  0x97ffffde, // bl gettime
  0xa9437be8, // ldp x8, x30, [sp, #48]
  0xa9421fe6, // ldp x6, x7, [sp, #32]
  0xa94117e4, // ldp x4, x5, [sp, #16]
  0xa8c40fe2, // ldp x2, x3, [sp], #64
);
const SYSTEM_CALL_ENTRY = 0xa0;

const [BTI_C, BTI_JC, PACIASP, PACIBSP] = [0xd503245f, 0xd50324df, 0xd503233f, 0xd503237f];
const [MOV_X8_113, SVC] = [0xd2800e28, 0xd4000001];
const BRANCH_RANGE_BYTES = 2 ** 27;
/** musl's whole clock_gettime is shorter. */
const SEARCHED_BYTES = 256;

export const ARM64: InstructionSet = {
  reservedBytes: 272,
  code: CODE,
  entries: { __kernel_gettimeofday: 0x04, __kernel_clock_gettime: 0x28 },
  // With branch target identification, a call must land on `bti` or `paciasp`, so these stay.
  redirect(from, to, vdso) {
    switch (vdso.readUInt32LE(from)) {
      case BTI_C:
      case BTI_JC:
        return branch(from + 4, to);
      case PACIASP:
        // The `autiasp` before each entry removes the signature from the return address.
        return branch(from + 4, to - 4);
      case PACIBSP:
        throw new UnsupportedVdso('the vDSO of this kernel signs return addresses with the B key');
      default:
        return branch(from, to);
    }
  },
};

/** The offset of the clock_gettime system call in the function at `start`, or null. */
export function findClockSystemCall(library: Buffer, start: number): number | null {
  let hasNumber = false;
  for (let at = start; at < start + SEARCHED_BYTES; at += 4) {
    const instruction = library.readUInt32LE(at);
    if (instruction === SVC) return hasNumber ? at : null;
    hasNumber ||= instruction === MOV_X8_113;
  }
  return null;
}

/** `call` is the current instruction. No writes if it is already replaced, or out of range. */
export function redirectSystemCall(call: Write, codeAt: number): readonly Write[] {
  const isInRange = Math.abs(call.at - codeAt) + CODE.length + 4 < BRANCH_RANGE_BYTES;
  if (call.bytes.readUInt32LE() !== SVC || !isInRange) return [];
  return [branch(codeAt + CODE.length, call.at + 4), branch(call.at, codeAt + SYSTEM_CALL_ENTRY)];
}

function branch(at: number, to: number): Write {
  return { at, bytes: instructions(0x14000000 | (((to - at) / 4) & 0x03ffffff)) };
}

export function instructions(...words: readonly number[]): Buffer {
  return Buffer.from(Uint32Array.from(words).buffer);
}
