// The patched time functions for x86-64.

import type { InstructionSet } from './instruction-set.ts';

const CODE = Buffer.from(
  [
    // clock_gettime(edi: clock, rsi: timespec)
    'b8e4000000 0f05 85c0 7550', // the system call; return where it failed,
    '85ff 7405 83ff05 7547', // or where the clock is neither REALTIME nor REALTIME_COARSE
    '4c690600ca9a3b 4c034608', // r8 = the real time in nanoseconds
    '4c8d0d92ffffff 4d0309', // r9 = the chosen setting: since, deviation, offset, stamp
    '498b4918 e303 4c8901', // *stamp = r8, unless stamp is null
    '4c89c0 492b01 49f76908 480facd020', // rax = (r8 - since) * deviation >> 32, in 128 bits
    '4c01c0 49034110', // rax += r8 + offset
    '4899 b900ca9a3b 48f7f9 488906 48895608', // timespec = rax / 10^9, rax % 10^9
    '31c0 c3', // return 0
    // gettimeofday(rdi: timeval, rsi: timezone)
    'b860000000 0f05 4885ff 741e', // the system call, for the zone; return where timeval is null
    '4889fe 31ff e88effffff', // clock_gettime(REALTIME, timeval)
    '488b4608 31d2 b9e8030000 48f7f1 48894608', // its nanoseconds / 1000
    '31c0 c3', // return 0
    // time(rdi: time_t)
    '57 4883ec10 4889e6 31ff e86affffff', // clock_gettime(REALTIME, on the stack)
    '58 59 5f 4885ff 7403 488907 c3', // return its seconds, and store them unless rdi is null
  ]
    .join('')
    .replaceAll(' ', ''),
  'hex',
);

export const X86_64: InstructionSet = {
  reservedBytes: 256,
  code: CODE,
  entries: { __vdso_clock_gettime: 0, __vdso_gettimeofday: 0x5c, __vdso_time: 0x87 },
  redirect(from, to) {
    const bytes = Buffer.from([0xe9, 0, 0, 0, 0]);
    bytes.writeInt32LE(to - (from + bytes.length), 1);
    return { at: from, bytes };
  },
};
