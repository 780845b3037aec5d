// Finds the instructions of a function at which a breakpoint is safe, and a delay can expose a race.

import { contains, type ElfFile } from './elf-file.ts';
import type { AddressRange, Decoder, FunctionTable, Instruction } from './types.ts';

/** A window may lie between two adjacent calls, so this only bounds the delay of a huge function. */
const MAX_SITES = 128;
/** Bounds the memory for decoding. Only generated functions are larger. */
const MAX_DECODED_BYTES = 1 << 20;

/**
 * A function's instructions by offset. Null unless their boundaries are certain: the code decodes to
 * its exact end, every internal branch lands on a boundary, and no instruction reads it as data.
 */
export function instructionsOf(
  file: ElfFile,
  decoder: Decoder,
  symbol: AddressRange,
): ReadonlyMap<number, Instruction> | null {
  const { address, size } = symbol;
  const start = file.offsetOfCode(address, size);
  if (start === undefined || size > MAX_DECODED_BYTES) return null;
  const code = file.read(start, size);
  const instructions = new Map<number, Instruction>();
  for (let offset = 0; offset < size;) {
    const instruction = decoder.decode(code, offset, address);
    if (instruction === null) return null;
    instructions.set(offset, instruction);
    offset += instruction.length;
  }
  for (const { target = address, operand = address } of instructions.values()) {
    if (contains(symbol, target) && !instructions.has(target - address)) return null;
    if (contains(symbol, operand) && operand !== address) return null;
  }
  return instructions;
}

export function selectSites(
  instructions: ReadonlyMap<number, Instruction> | null,
  symbol: AddressRange,
  table: FunctionTable,
): readonly number[] {
  const sites = [0];
  // A trap between an exclusive load and its store makes the store fail.
  let isExclusive = false;
  for (const [offset, instruction] of instructions ?? []) {
    if (offset > 0 && !isExclusive && isSite(instruction, symbol, table)) sites.push(offset);
    if (instruction.kind === 'load-exclusive') isExclusive = true;
    if (instruction.kind === 'store-exclusive') isExclusive = false;
  }
  return spread(sites, MAX_SITES);
}

function isSite(instruction: Instruction, symbol: AddressRange, table: FunctionTable): boolean {
  const { kind, target, operand } = instruction;
  if (kind !== 'call' && kind !== 'jump') return kind === 'atomic' || kind === 'load-exclusive';
  if (operand !== undefined) return table.mattersThrough(operand);
  if (target === undefined) return kind === 'call';
  // A jump out of the function is a tail call.
  return (kind === 'call' || !contains(symbol, target)) && table.matters(target);
}

/** At most `count` evenly spaced items, including the first and the last. */
export function spread<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  const step = (items.length - 1) / (count - 1);
  return Array.from({ length: count }, (_, index) => items[Math.round(index * step)] as T);
}
