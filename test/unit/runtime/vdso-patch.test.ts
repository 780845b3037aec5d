// The clock patch and its symbol reader, on small generated libraries.

import { describe, expect, it } from 'vitest';
import {
  ARM64,
  findClockSystemCall,
  redirectSystemCall,
} from '../../../src/runtime/sandbox/clock/arm64.ts';
import { MACHINES, readLibrary } from '../../../src/runtime/sandbox/clock/elf.ts';
import { UnsupportedVdso } from '../../../src/runtime/sandbox/clock/instruction-set.ts';
import { codeOffset, patchFor } from '../../../src/runtime/sandbox/clock/vdso-patch.ts';

const [NOP, BTI_C, PACIASP, PACIBSP] = [0xd503201f, 0xd503245f, 0xd503233f, 0xd503237f];
const [AUTIASP, MOV_X7_1, MOV_X2_X0] = [0xd50323bf, 0xd2800027, 0xaa0003e2];
const [MOV_X8_113, MOV_X8_169, SVC] = [0xd2800e28, 0xd2801528, 0xd4000001];
const NAMES = ['__kernel_clock_getres', '__kernel_gettimeofday', '__kernel_clock_gettime'];
const AHEAD = { sinceMs: 1_000, ratePpm: 1e6, offsetMs: 5_000 };

const words = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer);
const targetOf = ({ at, bytes }) => at + ((bytes.readInt32LE() << 6) >> 4);

/** Its functions are at 0x500, 0x600 and 0x700, and begin with `first`. */
function vdso({
  hash = 'gnu',
  bytes = 4_096,
  first = NOP,
  end = 0xe50,
  machine = MACHINES.arm64,
  names = NAMES,
} = {}) {
  const image = Buffer.alloc(bytes);
  const put = (at: number, ...values: number[]) => words(...values).copy(image, at);
  image.write('\x7fELF\x02');
  image.writeUInt16LE(machine, 18);
  // Two segments: the loaded one, and the dynamic table with the hash table, names and symbols.
  put(0x20, 0x40);
  put(0x38, 2);
  put(0x40, 1, 0, 0, 0, 0, 0, 0, 0, end, 0, end);
  put(0x78, 2, 0, 0x100, 0, 0, 0, 0, 0, 48);
  put(0x100, { gnu: 0x6ffffef5, sysv: 4, none: 0 }[hash], 0, 0x180, 0, 5, 0, 0x300, 0, 6, 0, 0x200);
  // The GNU table has a header, a filter, buckets (the last is empty) and two chains.
  put(
    0x180,
    ...(hash === 'gnu'
      ? [
          [3, 1, 1, 6],
          [0, 0],
          [1, 2, 0],
          [11, 20, 31],
        ].flat()
      : [1, 4]),
  );
  names.forEach((name, index) => {
    image.write(name, 0x320 + 32 * index);
    put(0x218 + 24 * index, 32 + 32 * index, 0, 0x500 + 0x100 * index);
    put(0x500 + 0x100 * index, first);
  });
  return image;
}

function apply(image: Buffer, setting = AHEAD) {
  const patch = patchFor(image, setting, null);
  for (const { at, bytes } of [...patch.writes, ...patch.jumps]) image.set(bytes, at);
  return patch;
}

it.each(['gnu', 'sysv'])('reads exactly the symbols of a %s hash table', (hash) => {
  const { symbols } = readLibrary(vdso({ hash, names: [...NAMES, 'beyond the table'] }));
  expect([...symbols.keys()]).toEqual(['', ...NAMES]);
  expect([...symbols.values()]).toEqual([0, 0x500, 0x600, 0x700]);
});

describe('the arm64 patch', () => {
  it.each([
    ['no landing pad', NOP, 0, [MOV_X2_X0, MOV_X7_1]],
    ['bti', BTI_C, 4, [MOV_X2_X0, MOV_X7_1]],
    ['paciasp', PACIASP, 4, [AUTIASP, AUTIASP]],
  ])('redirects functions with %s, once', (_, first, kept, targets) => {
    const image = vdso({ first });
    const { jumps } = apply(image);
    expect(jumps.map(({ at }) => at)).toEqual([0x600 + kept, 0x700 + kept]);
    expect(jumps.map((jump) => image.readUInt32LE(targetOf(jump)))).toEqual(targets);
    expect(apply(image)).toEqual({ writes: [], jumps: [] });
  });

  it.each([4_096, 16_384, 65_536])('selects a setting after writing it, in %i bytes', (bytes) => {
    const image = vdso({ bytes });
    const choice = bytes - ARM64.reservedBytes;
    apply(image);
    expect(image[choice]).toBe(8);
    const { writes } = apply(image, { ...AHEAD, offsetMs: -1 });
    expect(writes.map(({ at }) => at - choice)).toEqual([40, 0]);
    expect(image.readBigInt64LE(choice + image[choice] + 16)).toBe(-1_000_000n);
  });

  it.each([{ end: 4_000 }, { hash: 'none' }, { names: [] }, { machine: 22 }, { first: PACIBSP }])(
    'refuses a vDSO with %j',
    (options) => expect(() => apply(vdso(options))).toThrow(UnsupportedVdso),
  );

  it('finds only the system call clock_gettime', () => {
    expect(findClockSystemCall(words(SVC, MOV_X8_113, NOP, SVC), 4)).toBe(12);
    expect(findClockSystemCall(words(MOV_X8_169, SVC, MOV_X8_113, SVC), 0)).toBeNull();
  });

  it('redirects a system call once, and only in range', () => {
    const codeAt = codeOffset(vdso());
    const [back, call] = redirectSystemCall({ at: -0x5000, bytes: words(SVC) }, codeAt);
    expect([back.at, targetOf(back), call.at]).toEqual([4_092, -0x4ffc, -0x5000]);
    expect(redirectSystemCall(call, codeAt)).toEqual([]);
    expect(redirectSystemCall({ at: -(2 ** 27), bytes: words(SVC) }, codeAt)).toEqual([]);
  });
});
