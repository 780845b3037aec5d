// Writes small ELF files, so that most tests need no compiler.

export const BASE = 0x400000;
/** The file offset of the code. */
export const TEXT = 0x400;

export interface Code {
  readonly name: string;
  readonly hex: string;
  /** Overrides for the symbol. */
  readonly start?: number;
  readonly size?: number;
  readonly type?: number;
}

export const bytesOf = (hex: string): Buffer => Buffer.from(hex.replace(/\s/g, ''), 'hex');
const words = (...values: number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer);
const longs = (...values: number[]): Buffer => words(...values.flatMap((value) => [value, 0]));
const textOf = (code: readonly Code[]): Buffer => bytesOf(code.map(({ hex }) => hex).join(''));
const namesOf = (code: readonly Code[]): Buffer =>
  Buffer.from(code.map(({ name }) => `${name}\0`).join(''));

/** One executable segment covers the file. Each section links to the next. */
function elf(contents: Record<string, Buffer>, machine = 62): Buffer {
  const names = Buffer.from(`${Object.keys(contents).join('\0')}\0.shstrtab\0`);
  const sections = Object.entries({ ...contents, '.shstrtab': names });
  const image = Buffer.concat([Buffer.alloc(TEXT), ...sections.map(([, bytes]) => bytes)]);
  image.write('\x7fELF\x02\x01');
  image.set(words(2 | (machine << 16), 1, 0, 0, 64, 0, 128), 16);
  image.set(words(1, (sections.length + 1) | (sections.length << 16)), 0x38);
  image.set([...words(1, 5), ...longs(0, BASE, BASE, image.length)], 64);
  let offset = TEXT;
  sections.forEach(([name, { length }], index) => {
    const header = [
      words(names.indexOf(name), 1),
      longs(0, BASE + offset, offset, length, index + 2),
    ];
    image.set(Buffer.concat(header), 128 + 64 * (index + 1));
    offset += length;
  });
  image.writeUInt32LE(names.length - 1, 128);
  return image;
}

export function nativeImage(code: readonly Code[], machine?: number): Buffer {
  let [offset, name] = [0, 0];
  const symbols = new Uint32Array(6 * code.length);
  code.forEach((fn, index) => {
    const { length } = bytesOf(fn.hex);
    const { start = offset, size = length, type = 2 } = fn;
    symbols.set([name, type | (1 << 16), BASE + TEXT + start, 0, size], 6 * index);
    offset += length;
    name += fn.name.length + 1;
  });
  const table = Buffer.from(symbols.buffer);
  return elf({ '.text': textOf(code), '.symtab': table, '.strtab': namesOf(code) }, machine);
}

/** `main.a` calls `main.b`. `shift` falsifies the start of the code. */
export function goImage(minor: number, { shift = 0, section = '.gopclntab' } = {}): Buffer {
  const code = [
    { name: 'main.a', hex: '90 e802000000 c3 cc' },
    { name: 'main.b[go.shape.[]int]', hex: 'c3 cccccccccccccc' },
  ];
  const text = BASE + TEXT + shift;
  const [fields, first] = minor < 18 ? [longs, text] : [words, 0];
  const magic =
    { 11: 0xfffffffb, 15: 0xfffffffb, 16: 0xfffffffa, 18: 0xfffffff0, 99: 0xfffffff2 }[minor] ??
    0xfffffff1;
  const start = minor < 18 ? [] : [minor < 26 ? text : 0];
  const [names, units, paths, values, entries] = [80, 120, 128, 144, 160];
  const table = Buffer.alloc(352);
  table.set(words(magic, 0x08010000));
  table.set(longs(2, 1, ...start, names, units, paths, values, entries), 8);
  table.set(namesOf(code), names);
  table.write('main.go', paths);
  table.set([0, 2], values);
  table.set(fields(first, 64, first + 8, 128, first + 16), entries);
  const rest = words(0, 0, 0, 1, 0, 0, 0, minor < 20 ? 0 : 42);
  table.set([...fields(first), ...words(0), ...rest], entries + 64);
  table.set([...fields(first + 8), ...words(7), ...rest], entries + 128);
  if (minor < 16) {
    table.set(longs(text, entries + 64, text + 8, entries + 128, text + 16, units), 16);
    table.set(words(paths), units);
    table.set(words(names, 0, 0, 0, values + 1), entries + 72);
    table.set(words(names + 7, 0, 0, 0, values + 1), entries + 136);
    // The field `nfuncdata` of `main.a`.
    table[entries + (minor < 12 ? 100 : 103)] = 2;
  }
  return elf({
    '.text': textOf(code),
    '.go.buildinfo': Buffer.alloc(16),
    [section]: table,
    ...(minor >= 26 && { '.go.module': Buffer.concat([Buffer.alloc(176), longs(text)]) }),
  });
}
