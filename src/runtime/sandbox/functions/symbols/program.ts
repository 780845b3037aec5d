// Lists the functions of an executable or shared library, and the safe places for their breakpoints.

import { closeSync, constants, openSync } from 'node:fs';
import { isFunctionNamed } from '../../../abilities/function-names.ts';
import { arm64 } from './arm64.ts';
import { ElfFile } from './elf-file.ts';
import { isGoProgram, readGoTable } from './go-table.ts';
import { managedRuntimeOf } from './libraries.ts';
import { instructionsOf, selectSites } from './sites.ts';
import { readSymbolTable } from './symbol-table.ts';
import { type Architecture, type FunctionSymbol, UnsupportedProgram } from './types.ts';
import { x86 } from './x86-64.ts';

export { isSystemLibrary, managedRuntimeOf } from './libraries.ts';
export { UnsupportedProgram } from './types.ts';

export interface ProgramFunction {
  /** Without parameters and type arguments, so overloads, instances and clones share it. */
  readonly name: string;
  readonly fileOffset: number;
  readonly size: number;
}

export interface Program {
  readonly architecture: Architecture;
  /** The functions that are worth delaying, in the order of their addresses. */
  readonly functions: readonly ProgramFunction[];
  /** How many of the smallest functions exceed the limit of `functions`. `find` includes them. */
  readonly omitted: number;
  /** The functions with this full name or, if there are none, with this ending after a separator. */
  find(name: string): readonly ProgramFunction[];
  /** Ascending offsets from the entry, beginning with 0. */
  sitesOf(fn: ProgramFunction): readonly number[];
  codeOf(fn: ProgramFunction): Uint8Array;
  close(): void;
}

/** Bounds the time to set a breakpoint in every function. etcd has about 3,000. */
const MAX_FUNCTIONS = 50_000;
/** Enough for any first instruction. */
const ENTRY_CODE_BYTES = 16;

/** Throws an `UnsupportedProgram`, as do `sitesOf` and `codeOf` if they find the file damaged. */
export function readProgram(path: string): Program {
  const descriptor = open(path);
  let isOpen = true;
  const close = (): void => {
    if (isOpen) closeSync(descriptor);
    isOpen = false;
  };
  try {
    return { ...programOf(new ElfFile(path, descriptor)), close };
  } catch (error) {
    close();
    throw error;
  }
}

/** Whether the executable at `path` is the runtime that its `name` suggests, and not a server named `node`. */
export function isManagedRuntime(path: string, name: string): boolean {
  const runtime = managedRuntimeOf([name]);
  if (runtime === null) return false;
  const descriptor = openSync(path, 'r');
  try {
    const file = new ElfFile(name, descriptor);
    return runtime === 'Node.js' ? hasSymbol(file, 'node_module_register') : !isGoProgram(file);
  } finally {
    closeSync(descriptor);
  }
}

function hasSymbol(file: ElfFile, symbol: string): boolean {
  return file.sections.some(
    ({ name, offset, size }) =>
      ['.dynstr', '.strtab'].includes(name) && file.read(offset, size).includes(`${symbol}\0`),
  );
}

function open(path: string): number {
  try {
    return openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UnsupportedProgram(path, `cannot be read (${code})`, 'make the file readable');
  }
}

function programOf(file: ElfFile): Omit<Program, 'close'> {
  const decoder = file.architecture === 'arm64' ? arm64 : x86;
  const table = isGoProgram(file) ? readGoTable(file, decoder) : readSymbolTable(file, decoder);
  const symbols = new Map<number, FunctionSymbol>();
  const all: ProgramFunction[] = [];
  for (const symbol of table.own) {
    const { name, address, size } = symbol;
    const fileOffset =
      file.offsetOfCode(address, size) ?? file.malformed('a function lies outside the code');
    const entry = file.peek(fileOffset, Math.min(size, ENTRY_CODE_BYTES));
    if (decoder.decode(entry, 0, address) === null) continue;
    symbols.set(fileOffset, symbol);
    all.push({ name, fileOffset, size });
  }
  file.dropCache();
  const functions = largest(all);
  const sites = new Map<FunctionSymbol, readonly number[]>();
  return {
    architecture: file.architecture,
    functions,
    omitted: all.length - functions.length,
    find: (name: string): readonly ProgramFunction[] => find(all, name),
    codeOf: (fn: ProgramFunction): Uint8Array => file.read(fn.fileOffset, fn.size),
    sitesOf(fn: ProgramFunction): readonly number[] {
      const symbol = symbols.get(fn.fileOffset);
      if (symbol === undefined) throw new Error(`${fn.name} belongs to another program`);
      const offsets =
        sites.get(symbol) ?? selectSites(instructionsOf(file, decoder, symbol), symbol, table);
      sites.set(symbol, offsets);
      return offsets;
    },
  };
}

function largest(all: readonly ProgramFunction[]): readonly ProgramFunction[] {
  if (all.length <= MAX_FUNCTIONS) return all;
  const kept = new Set(all.toSorted((a, b) => b.size - a.size).slice(0, MAX_FUNCTIONS));
  return all.filter((fn) => kept.has(fn));
}

function find(all: readonly ProgramFunction[], ending: string): readonly ProgramFunction[] {
  const exact = all.filter(({ name }) => name === ending);
  if (exact.length > 0) return exact;
  return all.filter(({ name }) => isFunctionNamed(name, ending));
}
