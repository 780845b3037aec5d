// Jepsen's test.jepsen, written here as Jepsen writes it: blocks of Fressian, with tags and
// keywords that are told once and referred to afterwards.

import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { FressianReader } from '../../../../src/history/import/fressian.ts';
import { readHistory } from '../../../../src/history/import/read-history.ts';
import { outcomeOf, sourceOf } from './sources.ts';

const bytes = (...parts: readonly (number | Buffer | string)[]): Buffer =>
  Buffer.concat(
    parts.map((part) => (typeof part === 'number' ? Buffer.from([part]) : Buffer.from(part))),
  );
const int32 = (value: number): Buffer => {
  const buffer = Buffer.alloc(4);
  buffer.writeInt32BE(value);
  return buffer;
};
const int64 = (value: number): Buffer => {
  const buffer = Buffer.alloc(8);
  buffer.writeBigInt64BE(BigInt(value));
  return buffer;
};

const NULL = bytes(0xf7);
const text = (value: string): Buffer => bytes(0xda + value.length, value);
/** A keyword without a namespace, whose name is kept as the next object that can be referred to. */
const keyword = (name: string): Buffer => bytes(0xca, 0xf7, 0xcd, text(name));
/** The keyword whose name was kept so many objects ago. */
const again = (index: number): Buffer => bytes(0xca, 0xf7, 0x80 + index);
const list = (...items: readonly Buffer[]): Buffer => bytes(0xe4 + items.length, ...items);
const map = (...items: readonly Buffer[]): Buffer => bytes(0xc0, list(...items));

/** The tag of an operation: told with its seven fields, later by its number. */
const OP = bytes(0xef, 0xe3, 17, 'jepsen.history.Op', 7);
const SAME_OP = bytes(0xa0);

const first = bytes(
  ...[OP, 0, int(70_000), keyword('invoke'), 0, keyword('write'), 3, NULL],
  ...[SAME_OP, 1, int(80_000), keyword('ok'), 0, again(1), 3, NULL],
);
const second = bytes(
  ...[OP, 2, int(90_000), keyword('invoke'), 1, keyword('read'), NULL, NULL],
  ...[SAME_OP, 3, int(-1), keyword('info'), 1, again(1), NULL],
  map(keyword('error'), keyword('timeout')),
);

function int(value: number): Buffer {
  if (value < 0) return bytes(0xff);
  // Three bytes: the code says how far the highest is from zero.
  return bytes(0x68 + (value >> 16), (value >> 8) & 0xff, value & 0xff);
}

function block(type: number, data: Buffer): Buffer {
  const header = Buffer.alloc(28);
  header.writeBigInt64BE(BigInt(header.length + data.length));
  header.writeInt16BE(type, 12);
  header.writeUInt32BE(crc32(header, crc32(data)), 8);
  return Buffer.concat([header, data]);
}

/** A test whose history is the two streams. */
function stored(): Buffer {
  const reference = bytes(0xef, 0xe3, 9, 'block-ref', 1, 1);
  const vector = bytes(int64(4), int64(0), int32(2), int64(2), int32(3));
  const blocks = [
    block(5, vector),
    block(4, first),
    block(4, second),
    block(2, map(keyword('name'), text('etcd'), keyword('history'), reference)),
  ];
  const placeOf = (id: number): number => 18 + Buffer.concat(blocks.slice(0, id)).length;
  const places = blocks.map((_, id) => bytes(int32(id + 1), int64(placeOf(id))));
  const index = block(1, bytes(int32(blocks.length), ...places));
  return bytes('JEPSEN', int32(1), int64(placeOf(blocks.length)), ...blocks, index);
}

describe('test.jepsen', () => {
  it('gives its history', async () => {
    const { summary } = await readHistory(sourceOf(stored()));
    expect(summary).toMatchObject({ format: 'jepsen-binary', operationCount: 2, infoCount: 1 });
    expect(await outcomeOf(stored(), { as: 'ops' }, 7)).toMatchObject([
      { index: 0, time: 70_000, type: 'invoke', process: 0, f: 'write', value: 3 },
      { index: 1, time: 80_000, type: 'ok', process: 0, f: 'write', value: 3 },
      { index: 2, time: 90_000, type: 'invoke', process: 1, f: 'read', value: null },
      { index: 3, type: 'info', process: 1, f: 'read', error: { code: 'timeout' } },
    ]);
  });

  it('that is damaged or cut short is refused', async () => {
    const whole = stored();
    const flipped = Buffer.from(whole);
    flipped[120] = 0x55;
    for (const damaged of [flipped, whole.subarray(0, -20), whole.subarray(0, 12)]) {
      expect(await outcomeOf(damaged)).toMatch(/^InputError: file: corrupt after \d operations?: /);
    }
  });
});

it.each([
  ['e161eda0bdedb880', 'a😀'],
  ['e203eda0bdddedb881', '😁'],
  ['dfed959cc3a9', '한é'],
  ['c7d10f01', 1.5],
  ['c7d10f00', 15],
  ['c7d1f1ff', -150],
  ['c7d72000000000000100', '9007199254740993'],
  ['c7d7038d7ea4c680000f', 1],
])('reads the Fressian %s as %j', (hex, value) => {
  expect(new FressianReader(Buffer.from(hex, 'hex'), () => undefined).value()).toBe(value);
});
