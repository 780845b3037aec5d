// What is written into the vDSO of a process, so that its wall clock is wrong. Programs read the
// time by this small library of the kernel's (vdso(7)), whatever their language and however they
// are linked; libfaketime does not reach Go, and hangs Redis. The idea is that of Chaos Mesh's
// TimeChaos. x86-64 only.
//
//   clock_gettime: jmp ─┐        the last 256 bytes, which the kernel leaves unused:
//   gettimeofday:  jmp ─┼─►      │ choice │ setting │ setting │ code │
//   time:          jmp ─┘
//
// A new setting is written beside the one in force, and one byte then chooses it: no thread ever
// reads half of one.

import type { ClockSetting } from '../../abilities/clocks.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';

export class UnsupportedVdso extends Error {}

export interface Write {
  /** Bytes from the start of the vDSO. */
  readonly at: number;
  readonly bytes: Buffer;
}

export interface VdsoPatch {
  /** In this order, whatever the process does meanwhile. */
  readonly writes: readonly Write[];
  /** After those, over code that is in use; none where the process has them already. */
  readonly jumps: readonly Write[];
}

const ROOM_BYTES = 256;
/** Places in the room. */
const SETTINGS = [8, 40] as const;
const ENTRIES = { __vdso_clock_gettime: 0x48, __vdso_gettimeofday: 0xa4, __vdso_time: 0xcf };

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

/**
 * The writes that give a process this setting; none if it has it, or needs no patch. `vdso` is its
 * current mapping, and `stamp` an address (see read-stamp.ts). Throws an `UnsupportedVdso`.
 */
export function patchFor(vdso: Buffer, setting: ClockSetting, stamp: number | null): VdsoPatch {
  const room = vdso.length - ROOM_BYTES;
  const isMissing = ({ at, bytes }: Write) => !vdso.subarray(at, at + bytes.length).equals(bytes);
  const code = { at: room + ENTRIES.__vdso_clock_gettime, bytes: CODE };
  if (isRight(setting) && isMissing(code)) return { writes: [], jumps: [] };
  const { end, symbols } = readElf(vdso);
  if (end > room) throw new UnsupportedVdso('the vDSO of this kernel has no room for a clock');
  const jumps = Object.entries(ENTRIES)
    .map(([name, entry]) => {
      const at = symbols.get(name);
      if (at === undefined) throw new UnsupportedVdso(`the vDSO of this kernel has no ${name}`);
      return jump(at, room + entry);
    })
    .filter(isMissing);
  const [chosen, other] = vdso[room] === SETTINGS[0] ? SETTINGS : [SETTINGS[1], SETTINGS[0]];
  const bytes = encode(setting, stamp);
  if (!isMissing({ at: room + chosen, bytes }) && vdso[room] === chosen) {
    return { writes: [], jumps };
  }
  const choice = { at: room, bytes: quadwords(BigInt(other)) };
  return { writes: [code, { at: room + other, bytes }, choice].filter(isMissing), jumps };
}

function encode({ sinceMs, ratePpm, offsetMs }: ClockSetting, stamp: number | null): Buffer {
  const nanoseconds = (ms: number): bigint => BigInt(Math.round(ms * 1_000)) * 1_000n;
  const deviation = BigInt(Math.round((ratePpm / 1_000_000 - 1) * 2 ** 32));
  return quadwords(nanoseconds(sinceMs), deviation, nanoseconds(offsetMs), BigInt(stamp ?? 0));
}

const quadwords = (...values: bigint[]): Buffer => Buffer.from(BigInt64Array.from(values).buffer);

function jump(at: number, to: number): Write {
  const bytes = Buffer.from([0xe9, 0, 0, 0, 0]);
  bytes.writeInt32LE(to - (at + bytes.length), 1);
  return { at, bytes };
}

const PT_LOAD = 1;
const PT_DYNAMIC = 2;
const [DT_HASH, DT_STRTAB, DT_SYMTAB] = [4, 5, 6];

/** Where what is loaded ends, and where each function begins (elf(5)); a vDSO is linked at 0. */
function readElf(image: Buffer): { end: number; symbols: ReadonlyMap<string, number> } {
  const word = (at: number): number => image.readUInt32LE(at);
  const table = (start: number, length: number, entryBytes: number): readonly number[] =>
    Array.from({ length }, (_, place) => start + place * entryBytes);
  const entryOf = (entries: readonly number[], type: number): number => {
    const found = entries.find((entry) => word(entry) === type);
    if (found === undefined) throw new UnsupportedVdso('the vDSO of this kernel cannot be read');
    return found;
  };
  const segments = table(word(0x20), image.readUInt16LE(0x38), 56);
  const dynamic = entryOf(segments, PT_DYNAMIC);
  const tags = table(word(dynamic + 8), word(dynamic + 32) / 16, 16);
  const placeOf = (tag: number): number => word(entryOf(tags, tag) + 8);
  const symbols = table(placeOf(DT_SYMTAB), word(placeOf(DT_HASH) + 4), 24).map((symbol) => {
    const name = placeOf(DT_STRTAB) + word(symbol);
    return [image.toString('latin1', name, image.indexOf(0, name)), word(symbol + 8)] as const;
  });
  return { end: word(entryOf(segments, PT_LOAD) + 40), symbols: new Map(symbols) };
}
