// Decodes the length and control flow of x86-64 instructions. See the Intel SDM, volume 2, appendix A.

import type { Decoder, Instruction } from './types.ts';

// The operands of each opcode, 16 opcodes to a group:
//   .  none         m  ModRM               p  (a prefix)            x  (invalid or unsupported)
//   b  8 bits       B  ModRM and b         j  8-bit displacement    J  32-bit displacement
//   z  16/32 bits   Z  ModRM and z         w  16 bits               e  24 bits
//   v  16/32/64     a  absolute address    t, T  like B and Z for TEST, otherwise like m
const ONE_BYTE = `
  mmmmbzxxmmmmbzxx mmmmbzxxmmmmbzxx mmmmbzpxmmmmbzpx mmmmbzpxmmmmbzpx
  pppppppppppppppp ................ xxxmppppzZbB.... jjjjjjjjjjjjjjjj
  BZxBmmmmmmmmmmmm ..........x..... aaaa....bz...... bbbbbbbbvvvvvvvv
  BBw.xxBZe.w..bx. mmmmxxx.mmmmmmmm jjjjbbbbJJxj.... p.pp..tT......mm`.replace(/\s/g, '');
const TWO_BYTE = `
  mmmmx.....x.xmxx mmmmmmmmmmmmmmmm xxxxxxxxmmmmmmmm ......x.xxxxxxxx
  mmmmmmmmmmmmmmmm mmmmmmmmmmmmmmmm mmmmmmmmmmmmmmmm BBBBmmm.xxmmmmmm
  JJJJJJJJJJJJJJJJ mmmmmmmmmmmmmmmm ...mBmxx...mBmmm mmmmmmmmmmBmmmmm
  mmBmBBBm........ mmmmmmmmmmmmmmmm mmmmmmmmmmmmmmmm mmmmmmmmmmmmmmmm`.replace(/\s/g, '');

const MAX_LENGTH = 15;
const ENDBR64 = 0xfa1e0ff3;

interface Prefixes {
  length: number;
  isLocked: boolean;
  operandBytes: number;
  addressBytes: number;
}

export const x86: Decoder = {
  decode,
  pointerOfStub(code: Buffer, address: number): number | undefined {
    return decode(code, code.readUInt32LE(0) === ENDBR64 ? 4 : 0, address)?.operand;
  },
};

function decode(code: Buffer, offset: number, address: number): Instruction | null {
  const prefixes = prefixesAt(code, offset);
  const start = offset + prefixes.length;
  const opcode = code[start] ?? 0;
  const { form, end: operands } = opcodeAt(code, start);
  const hasModRm = 'mBZtT'.includes(form);
  const modRm = hasModRm ? (code[operands] ?? 0) : 0;
  const extension = (modRm >> 3) & 7;
  const isXop = opcode === 0x8f && extension !== 0;
  // Intel and AMD disagree on the length of a 16-bit branch.
  if (form === 'x' || isXop || (form === 'J' && prefixes.operandBytes === 2)) return null;
  const immediate = operands + (hasModRm ? modRmBytes(modRm, code[operands + 1] ?? 0) : 0);
  const end = immediate + immediateBytes(form, extension, prefixes);
  const length = end - offset;
  if (end > code.length || length > MAX_LENGTH) return null;
  if (form === 'j' || form === 'J') {
    const target = address + end + code.readIntLE(immediate, end - immediate);
    return { length, kind: opcode === 0xe8 ? 'call' : 'jump', target };
  }
  const kind = prefixes.isLocked ? 'atomic' : kindOf(opcode, modRm, extension);
  if ((modRm & 0xc7) !== 5) return { length, kind };
  return { length, kind, operand: address + end + code.readInt32LE(operands + 1) };
}

function prefixesAt(code: Buffer, offset: number): Prefixes {
  const prefixes: Prefixes = { length: 0, isLocked: false, operandBytes: 4, addressBytes: 8 };
  let last = 0;
  while (ONE_BYTE[code[offset + prefixes.length] ?? 0] === 'p') {
    last = code[offset + prefixes.length++] ?? 0;
    if (last === 0xf0) prefixes.isLocked = true;
    if (last === 0x66) prefixes.operandBytes = 2;
    if (last === 0x67) prefixes.addressBytes = 4;
  }
  // REX.W counts only directly before the opcode.
  if ((last & 0xf8) === 0x48) prefixes.operandBytes = 8;
  return prefixes;
}

function opcodeAt(code: Buffer, start: number): { form: string; end: number } {
  const first = code[start] ?? 0;
  const second = code[start + 1] ?? 0;
  // VEX and EVEX.
  if (first === 0xc5) return opcodeInMap(code, start + 2, 1);
  if (first === 0xc4) return opcodeInMap(code, start + 3, second & 0x1f);
  if (first === 0x62) return opcodeInMap(code, start + 4, second & 7);
  if (first !== 0x0f) return { form: ONE_BYTE.charAt(first), end: start + 1 };
  if (second === 0x38) return opcodeInMap(code, start + 2, 2);
  if (second === 0x3a) return opcodeInMap(code, start + 2, 3);
  return opcodeInMap(code, start + 1, 1);
}

function opcodeInMap(code: Buffer, at: number, map: number): { form: string; end: number } {
  const end = at + 1;
  if (map === 1) return { form: TWO_BYTE.charAt(code[at] ?? 0), end };
  if (map === 2) return { form: 'm', end };
  return { form: map === 3 ? 'B' : 'x', end };
}

/** Includes the SIB byte and the displacement. */
function modRmBytes(modRm: number, sib: number): number {
  const mode = modRm >> 6;
  if (mode === 3) return 1;
  const hasSib = (modRm & 7) === 4;
  const bytes = hasSib ? 2 : 1;
  if (mode === 1) return bytes + 1;
  return mode === 2 || ((hasSib ? sib : modRm) & 7) === 5 ? bytes + 4 : bytes;
}

function immediateBytes(form: string, extension: number, prefixes: Prefixes): number {
  if ('tT'.includes(form) && extension > 1) return 0;
  if ('bBjt'.includes(form)) return 1;
  if ('zZJT'.includes(form)) return Math.min(prefixes.operandBytes, 4);
  if (form === 'v') return prefixes.operandBytes;
  if (form === 'a') return prefixes.addressBytes;
  if (form === 'w') return 2;
  return form === 'e' ? 3 : 0;
}

function kindOf(opcode: number, modRm: number, extension: number): Instruction['kind'] {
  if (opcode === 0xff && extension === 2) return 'call';
  if (opcode === 0xff && extension === 4) return 'jump';
  const exchangesMemory = (opcode === 0x86 || opcode === 0x87) && modRm < 0xc0;
  return exchangesMemory ? 'atomic' : 'other';
}
