// Reads the functions of a C, C++ or Rust program from its ELF symbol table.

import { demangle } from './demangle.ts';
import { contains, type ElfFile, ENTRY_BYTES, type Relocation, type Section } from './elf-file.ts';
import { isCLibraryName, isOwnNativeName, nativeCallMatters, ownCallMatters } from './selection.ts';
import type { Decoder, FunctionSymbol, FunctionTable } from './types.ts';

interface NativeSymbol extends FunctionSymbol {
  readonly isOwn: boolean;
  /** Whether it is a static function of a C file. */
  readonly isStatic: boolean;
}

const [STB_LOCAL, STT_FUNC, STT_FILE, STT_GNU_IFUNC] = [0, 2, 4, 10];
const STUB_BYTES = 16;

export function readSymbolTable(file: ElfFile, decoder: Decoder): FunctionTable {
  const dynamic = file.section('.dynsym');
  const all = readFunctions(
    file,
    file.section('.symtab') ?? (file.isSharedLibrary ? dynamic : undefined),
  );
  if (all.size === 0) file.refuse('has no function symbols', 'use a build that is not stripped');
  const own = ownFunctions([...all.values()].sort((a, b) => a.address - b.address));
  const ownSet = new Set<FunctionSymbol>(own);
  const stubs = file.sections.filter(({ name }) => name.startsWith('.plt'));
  const pointers = file.sections.filter(({ name }) => name.startsWith('.got'));
  let relocations: ReadonlyMap<number, Relocation> | undefined;

  function functionMatters(address: number): boolean {
    const symbol = all.get(address);
    // The static functions of a stripped library have no symbols.
    if (symbol === undefined) return file.section('.symtab') === undefined;
    return ownSet.has(symbol) ? ownCallMatters(symbol.name) : nativeCallMatters(symbol.name);
  }

  function mattersThrough(pointer: number): boolean {
    const section = pointers.find((each) => contains(each, pointer));
    if (section === undefined) return true;
    relocations ??= file.relocations((at) => pointers.some((each) => contains(each, at)));
    const relocation = relocations.get(pointer);
    if (relocation === undefined)
      return functionMatters(file.u64(pointer - section.address + section.offset));
    if (relocation.symbol === 0 || dynamic === undefined) return functionMatters(relocation.addend);
    const name = demangle(nameAt(file, dynamic, dynamic.offset + relocation.symbol * ENTRY_BYTES));
    if (nativeCallMatters(name)) return true;
    return isOwnNativeName(name) && ownCallMatters(name) && !isFromGlibc(file, relocation.symbol);
  }

  function matters(address: number): boolean {
    const section = stubs.find((each) => contains(each, address));
    if (section === undefined) return functionMatters(address);
    const code = file.peek(address - section.address + section.offset, STUB_BYTES);
    const pointer = decoder.pointerOfStub(code, address);
    return pointer === undefined || mattersThrough(pointer);
  }

  return { own, matters, mattersThrough };
}

function readFunctions(file: ElfFile, table?: Section): ReadonlyMap<number, NativeSymbol> {
  const all = new Map<number, NativeSymbol>();
  if (table === undefined) return all;
  file.checkSymbolCount(table.size / ENTRY_BYTES);
  let isInCFile = false;
  for (let at = table.offset; at + ENTRY_BYTES <= table.offset + table.size; at += ENTRY_BYTES) {
    const type = file.u8(at + 4) & 0xf;
    if (type === STT_FILE) isInCFile = nameAt(file, table, at).endsWith('.c');
    if (type !== STT_FUNC && type !== STT_GNU_IFUNC) continue;
    const [address, size] = [file.u64(at + 8), file.u64(at + 16)];
    if (size === 0 || file.u16(at + 6) === 0) continue;
    const raw = nameAt(file, table, at);
    const name = /\.cold(\.\d+)?$/.test(raw) ? '' : demangle(raw);
    const alias = all.get(address);
    const isOwn = type === STT_FUNC && isOwnNativeName(name) && (alias?.isOwn ?? true);
    // The choice among aliases must not depend on the linker's order.
    const chosen = alias !== undefined && alias.name < name ? alias.name : name;
    const isStatic = isInCFile && file.u8(at + 4) >> 4 === STB_LOCAL;
    all.set(address, { name: chosen, address, size, isOwn, isStatic });
  }
  return all;
}

function nameAt(file: ElfFile, table: Section, entry: number): string {
  const strings = file.sections[table.link] ?? file.malformed('the symbols have no names');
  return file.string(strings.offset + file.u32(entry));
}

function ownFunctions(sorted: readonly NativeSymbol[]): readonly FunctionSymbol[] {
  // A static libc is linked last, and begins near this function.
  const libc = sorted.find(({ name }) => name === '__libc_start_main')?.address ?? Infinity;
  const helpers = libraryHelpers(sorted);
  let covered = 0;
  return sorted.filter(({ name, address, size, isOwn }, index) => {
    const overlaps = address < covered || address + size > (sorted[index + 1]?.address ?? Infinity);
    covered = Math.max(covered, address + size);
    return isOwn && !overlaps && !helpers.has(address) && (address < libc || name.includes('::'));
  });
}

/** The static functions of a C library lack its prefix, but lie between functions that have it. */
function libraryHelpers(sorted: readonly NativeSymbol[]): ReadonlySet<number> {
  const helpers = new Set<number>();
  let candidates: number[] | null = null;
  for (const { name, address, isStatic } of sorted) {
    if (isCLibraryName(name)) {
      for (const candidate of candidates ?? []) helpers.add(candidate);
      candidates = [];
    } else if (isStatic) candidates?.push(address);
    else candidates = null;
  }
  return helpers;
}

/** Looks up the version that an imported symbol requires: `Elf64_Verneed` and `Elf64_Vernaux`. */
function isFromGlibc(file: ElfFile, symbol: number): boolean {
  const [versions, needs] = [file.section('.gnu.version'), file.section('.gnu.version_r')];
  if (versions === undefined || needs === undefined) return false;
  const version = file.u16(versions.offset + 2 * symbol);
  const end = needs.offset + needs.size;
  for (let need = needs.offset; need < end; need += file.u32(need + 12) || Infinity)
    for (let at = need + file.u32(need + 8); at < end; at += file.u32(at + 12) || Infinity)
      if (file.u16(at + 6) === version) return nameAt(file, needs, at + 8).startsWith('GLIBC_');
  return false;
}
