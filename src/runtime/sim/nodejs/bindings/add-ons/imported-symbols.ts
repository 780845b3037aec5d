// Lists the symbols that a 64-bit ELF or Mach-O library imports, under their names in C.

const ELF = { magic: '7f454c460201', dynamicSymbols: 11, symbolBytes: 24 } as const;
const MACH_O = { magic: 'cffaedfe', symbolTable: 2, symbolBytes: 16, imported: 1 } as const;
const UNIVERSAL = { magic: 'cafebabe', entryBytes: 20 } as const;

/** Returns null for another format, a damaged file, or a library without a symbol table. */
export function importedSymbols(file: Buffer): string[] | null {
  const magic = file.toString('hex', 0, 6);
  try {
    if (magic === ELF.magic) return elfImports(file);
    if (magic.startsWith(MACH_O.magic)) return machOImports(file);
    return magic.startsWith(UNIVERSAL.magic) ? universalImports(file) : null;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

function elfImports(file: Buffer): string[] | null {
  const word = (at: number): number => Number(file.readBigUInt64LE(at));
  const section = (index: number): number => word(0x28) + index * file.readUInt16LE(0x3a);
  const sections = Array.from({ length: file.readUInt16LE(0x3c) }, (_, index) => section(index));
  const table = sections.find((at) => file.readUInt32LE(at + 4) === ELF.dynamicSymbols);
  if (table === undefined) return null;
  const strings = word(section(file.readUInt32LE(table + 0x28)) + 0x18);
  const start = word(table + 0x18);
  const names: string[] = [];
  // The first entry is reserved.
  for (let at = start + ELF.symbolBytes; at < start + word(table + 0x20); at += ELF.symbolBytes) {
    const isDefined = file.readUInt16LE(at + 6) !== 0;
    if (!isDefined) names.push(stringAt(file, strings + file.readUInt32LE(at)));
  }
  return names;
}

function machOImports(file: Buffer): string[] | null {
  let command = 32;
  for (let left = file.readUInt32LE(16); file.readUInt32LE(command) !== MACH_O.symbolTable;) {
    const size = file.readUInt32LE(command + 4);
    if (--left <= 0 || size === 0) return null;
    command += size;
  }
  const strings = file.readUInt32LE(command + 16);
  const names: string[] = [];
  for (let index = 0; index < file.readUInt32LE(command + 12); index++) {
    const at = file.readUInt32LE(command + 8) + index * MACH_O.symbolBytes;
    if (file.readUInt8(at + 4) !== MACH_O.imported) continue;
    names.push(stringAt(file, strings + file.readUInt32LE(at)).replace(/^_|\$.*/g, ''));
  }
  return names;
}

/** A universal binary contains one library for each processor. */
function universalImports(file: Buffer): string[] | null {
  const names: string[] = [];
  for (let index = 0; index < file.readUInt32BE(4); index++) {
    const library = file.subarray(file.readUInt32BE(16 + index * UNIVERSAL.entryBytes));
    const imports = library.toString('hex', 0, 4) === MACH_O.magic ? machOImports(library) : null;
    if (imports === null) return null;
    names.push(...imports);
  }
  return names;
}

function stringAt(file: Buffer, at: number): string {
  return file.toString('latin1', at, file.indexOf(0, at));
}
