// The patch of a process's vDSO that shifts its wall clock. Programs read the time through this small
// kernel library (vdso(7)), whatever their language and however they are linked; libfaketime does
// not reach Go, and hangs Redis. The idea comes from Chaos Mesh's TimeChaos.
//
//   clock_gettime: jump ─┐        the end of the last page, which is not part of the loaded segment:
//   gettimeofday:  jump ─┼─►      │ choice │ setting │ setting │ code │
//   time (x86-64): jump ─┘
//
// A new setting is written beside the current one, and one byte then selects it, so that no thread
// reads half of a setting.

import type { ClockSetting } from '../../abilities/clocks.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';
import { ARM64 } from './arm64.ts';
import { MACHINES, machineOf, readLibrary } from './elf.ts';
import { type InstructionSet, quadwords, UnsupportedVdso, type Write } from './instruction-set.ts';
import { X86_64 } from './x86-64.ts';

export interface VdsoPatch {
  /** Safe at any time, in this order. */
  readonly writes: readonly Write[];
  /** These come last, and replace code that is in use. Empty if the process has them already. */
  readonly jumps: readonly Write[];
}

/** Offsets from the choice. */
const SETTINGS = [8, 40] as const;
const CODE_OFFSET = 0x48;

/**
 * The writes that give a process this setting; none if it has it, or needs no patch. `vdso` is its
 * current mapping, and `stamp` an address (see read-stamp.ts). Throws an `UnsupportedVdso`.
 */
export function patchFor(vdso: Buffer, setting: ClockSetting, stamp: number | null): VdsoPatch {
  const processor = instructionSetOf(vdso);
  const room = vdso.length - processor.reservedBytes;
  const isMissing = ({ at, bytes }: Write) => !vdso.subarray(at, at + bytes.length).equals(bytes);
  const code = { at: codeOffset(vdso), bytes: processor.code };
  if (isRight(setting) && isMissing(code)) return { writes: [], jumps: [] };
  const { end, symbols } = readLibrary(vdso);
  if (end > room) throw new UnsupportedVdso('the vDSO of this kernel has no room for a clock');
  const jumps = Object.entries(processor.entries)
    .map(([name, entry]) => {
      const at = symbols.get(name);
      if (at === undefined) throw new UnsupportedVdso(`the vDSO of this kernel has no ${name}`);
      return processor.redirect(at, code.at + entry, vdso);
    })
    .filter(isMissing);
  const [chosen, other] = vdso[room] === SETTINGS[0] ? SETTINGS : [SETTINGS[1], SETTINGS[0]];
  const bytes = encode(setting, stamp);
  if (!isMissing({ at: room + chosen, bytes }) && vdso[room] === chosen) {
    return { writes: [], jumps };
  }
  const choice = { at: room, bytes: quadwords(other) };
  return { writes: [code, { at: room + other, bytes }, choice].filter(isMissing), jumps };
}

function encode({ sinceMs, ratePpm, offsetMs }: ClockSetting, stamp: number | null): Buffer {
  const nanoseconds = (ms: number): bigint => BigInt(Math.round(ms * 1_000)) * 1_000n;
  const deviation = BigInt(Math.round((ratePpm / 1_000_000 - 1) * 2 ** 32));
  return quadwords(nanoseconds(sinceMs), deviation, nanoseconds(offsetMs), stamp ?? 0);
}

/** Where the patch's code begins in this vDSO. */
export function codeOffset(vdso: Buffer): number {
  return vdso.length - instructionSetOf(vdso).reservedBytes + CODE_OFFSET;
}

function instructionSetOf(vdso: Buffer): InstructionSet {
  if (machineOf(vdso) === MACHINES.x64) return X86_64;
  if (machineOf(vdso) === MACHINES.arm64) return ARM64;
  throw new UnsupportedVdso('the vDSO of this kernel is neither for x86-64 nor for arm64');
}
