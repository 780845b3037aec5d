// Reads a Go program's function table (pclntab), which stripping does not remove.
// See `pcHeader`, `moduledata` and `_func` in Go's runtime package.

import { withoutBrackets } from './brackets.ts';
import type { ElfFile, Section } from './elf-file.ts';
import { goCallMatters, isOwnGoName, isOwnGoSource, ownCallMatters } from './selection.ts';
import { instructionsOf, spread } from './sites.ts';
import type { AddressRange, Decoder, FunctionSymbol, FunctionTable } from './types.ts';

interface Layout {
  /** Whether entries have 32-bit offsets from the start of the code, or 64-bit addresses. */
  readonly isRelative: boolean;
  /** The position of `funcID` after a record's entry field. It is 0 for an ordinary function. */
  readonly kindField: number;
  /** Whether all offsets count from the header, and the source files are not grouped into units. */
  readonly isFlat?: true;
}

interface Header extends Layout {
  readonly section: Section;
  readonly offset: number;
}

interface Entry extends AddressRange {
  /** The file offset of the `_func` record, after its entry field. */
  readonly record: number;
}

/** By magic number, for Go 1.12, 1.16, 1.18 and 1.20 onwards. */
const LAYOUTS: ReadonlyMap<number, Layout> = new Map([
  [0xfffffffb, { isRelative: false, kindField: 28, isFlat: true }],
  [0xfffffffa, { isRelative: false, kindField: 32 }],
  [0xfffffff0, { isRelative: true, kindField: 32 }],
  [0xfffffff1, { isRelative: true, kindField: 36 }],
]);
const [PCFILE_FIELD, UNIT_FIELD, MODULE_TEXT_FIELD] = [16, 28, 176];
const REBUILD = 'build it with Go 1.12 to 1.26';
const SEARCH_BYTES = 1 << 20;
/** Enough for about a hundred calls. */
const SAMPLED_FUNCTIONS = 32;

export function isGoProgram(file: ElfFile): boolean {
  return file.sections.some(({ name }) => name === '.go.buildinfo' || name.endsWith('.gopclntab'));
}

export function readGoTable(file: ElfFile, decoder: Decoder): FunctionTable {
  const header =
    findHeader(file) ?? file.refuse('has a Go function table of an unknown version', REBUILD);
  const width = header.isRelative ? 4 : 8;
  const field = (at: number): number => (header.isRelative ? file.u32(at) : file.u64(at));
  const text = header.isRelative ? textStartOf(file, header) : 0;
  const count = file.u64(header.offset + 8);
  file.checkSymbolCount(count);
  const { names, units, paths, values, entries, records } = partsOf(file, header, count);

  const nameOf = (record: number): string =>
    withoutBrackets(file.string(names + file.u32(record)), '[', ']');
  // Deciding once for each source file avoids reading most names.
  const ownFiles = new Map<number, boolean>();
  const isOwnSource = (record: number): boolean => {
    const fileTable = file.u32(record + PCFILE_FIELD);
    if (fileTable === 0 || file.u8(record + header.kindField) !== 0) return false;
    const unit = header.isFlat ? 0 : file.u32(record + UNIT_FIELD);
    const index = unit + firstValueOf(file, values + fileTable);
    let isOwn = ownFiles.get(index);
    if (isOwn === undefined) {
      isOwn = isOwnGoSource(file.string(paths + file.u32(units + 4 * index)), nameOf(record));
      ownFiles.set(index, isOwn);
    }
    return isOwn;
  };

  const all = new Map<number, Entry>();
  const own: FunctionSymbol[] = [];
  for (let at = entries; at < entries + 2 * width * count; at += 2 * width) {
    const start = field(at);
    const size = field(at + 2 * width) - start;
    const record = records + field(at + width) + width;
    if (size < 0 || field(record - width) !== start)
      file.malformed('the Go function table is inconsistent');
    if (size === 0) continue;
    const address = text + start;
    all.set(address, { address, size, record });
    if (!isOwnSource(record)) continue;
    const name = nameOf(record);
    if (isOwnGoName(name)) own.push({ name, address, size });
  }
  if (predatesKinds(file, header, all)) file.refuse('is built with Go 1.11 or older', REBUILD);
  if (!matchesCode(file, decoder, all))
    file.malformed('the Go function table does not match the code');
  const ownNames = new Set(own.map(({ name }) => name));
  return {
    own,
    matters(address: number): boolean {
      const entry = all.get(address);
      if (entry === undefined) return false;
      // By name, so that the wrapper of a generic function counts as the function.
      const name = nameOf(entry.record);
      return ownNames.has(name) ? ownCallMatters(name) : goCallMatters(name);
    },
    mattersThrough: (): boolean => true,
  };
}

/**
 * Go 1.2 to 1.15 share a magic number. Go 1.12 moved the small count `nfuncdata` to the last byte of
 * its word, and put `funcID` into the first.
 */
function predatesKinds(
  file: ElfFile,
  { isFlat, kindField }: Header,
  all: ReadonlyMap<number, Entry>,
): boolean {
  return (
    isFlat === true &&
    [...all.values()].every(({ record }) => file.u8(record + kindField + 3) === 0)
  );
}

/** The file offsets of the table's parts. */
function partsOf(
  file: ElfFile,
  { offset, isFlat, isRelative }: Header,
  count: number,
): Record<'names' | 'units' | 'paths' | 'values' | 'entries' | 'records', number> {
  if (isFlat) {
    const entries = offset + 16;
    const units = offset + file.u32(entries + 16 * count + 8);
    return { names: offset, units, paths: offset, values: offset, entries, records: offset };
  }
  const part = (index: number): number =>
    offset + file.u64(offset + (isRelative ? 32 : 24) + 8 * index);
  const entries = part(4);
  return {
    names: part(0),
    units: part(1),
    paths: part(2),
    values: part(3),
    entries,
    records: entries,
  };
}

function findHeader(file: ElfFile): Header | undefined {
  const named = file.sections.find(({ name }) => name.endsWith('.gopclntab'));
  if (named !== undefined) return headerAt(file, named, named.offset);
  // Before Go 1.26, an external linker merges the table of a PIE into this section.
  const section = file.section('.data.rel.ro');
  if (section === undefined) return undefined;
  const mark = Buffer.of(0xff, 0xff, 0xff, 0, 0, file.architecture === 'arm64' ? 4 : 1, 8);
  const end = section.offset + section.size;
  for (let start = section.offset; start < end; start += SEARCH_BYTES) {
    const bytes = file.read(start, Math.min(SEARCH_BYTES + mark.length, end - start));
    for (let at = bytes.indexOf(mark); at >= 0; at = bytes.indexOf(mark, at + 1)) {
      const header = headerAt(file, section, start + at - 1);
      // The oldest magic number is also the integer -5, so it counts only in its own section.
      if (header !== undefined && !header.isFlat) return header;
    }
  }
  return undefined;
}

function headerAt(file: ElfFile, section: Section, offset: number): Header | undefined {
  const layout = LAYOUTS.get(file.u32(offset));
  return layout && { ...layout, section, offset };
}

/** With cgo, this is not the start of `.text`. Go 1.26 removed it from the header. */
function textStartOf(file: ElfFile, header: Header): number {
  const module = file.section('.go.module');
  return module === undefined
    ? file.pointer(header.section, header.offset + 24)
    : file.pointer(module, module.offset + MODULE_TEXT_FIELD);
}

/** A table of values begins with a zigzag varint, which is the difference from -1. */
function firstValueOf(file: ElfFile, offset: number): number {
  let value = 0;
  for (let index = 0; index < 5; index++) {
    const byte = file.u8(offset + index);
    value |= (byte & 0x7f) << (7 * index);
    if (byte < 0x80) break;
  }
  return (value >>> 1) - 1;
}

/**
 * A wrong start of the code shifts all addresses, and leaves the table consistent. Then few functions
 * decode and call mostly entries. In a correct table, only calls into Duff's device miss an entry.
 */
function matchesCode(file: ElfFile, decoder: Decoder, all: ReadonlyMap<number, Entry>): boolean {
  let balance = 0;
  for (const symbol of spread([...all.values()], SAMPLED_FUNCTIONS)) {
    const instructions = instructionsOf(file, decoder, symbol);
    const targets = [...(instructions?.values() ?? [])].flatMap(({ kind, target }) =>
      kind === 'call' && target !== undefined ? [target] : [],
    );
    const votes = [...new Set(targets)].reduce(
      (sum, target) => sum + (all.has(target) ? 1 : -1),
      0,
    );
    balance += instructions === null ? -1 : Math.sign(votes);
  }
  return balance > 0;
}
