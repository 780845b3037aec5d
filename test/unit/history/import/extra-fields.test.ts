// Lines with extra fields stay on the byte scanners, with the results and errors of JSON.parse.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { ColumnsBuilder } from '../../../../src/history/columns.ts';
import {
  COMMON_FIELDS,
  type EventSink,
  RARE_FIELDS,
} from '../../../../src/history/import/event.ts';
import { PackedSink } from '../../../../src/history/import/event-sinks.ts';
import { JepsenJsonLines } from '../../../../src/history/import/jepsen-forms.ts';
import { eventOfJepsen } from '../../../../src/history/import/jepsen-op.ts';
import { JsonLines, type LineReader } from '../../../../src/history/import/json-lines.ts';
import { OperationLines } from '../../../../src/history/import/operation-lines.ts';
import { OrdealLines } from '../../../../src/history/import/ordeal-lines.ts';
import { recognise } from '../../../../src/history/import/recognise.ts';
import { opOfJson } from '../../../../src/history/op-shape.ts';
import { scaled } from '../../../support/tiers.ts';
import { jsonText, mutated } from './json-text.ts';
import { rowsOf } from './sources.ts';

type Format = 'operations' | 'ordeal' | 'jepsen-json';

const NAMES = [
  '',
  'n',
  'notes',
  'thread',
  '__proto__',
  'trace-id',
  'größe',
  'a\\"b',
  'x'.repeat(300),
];
const MEANINGFUL_NAMES = [...COMMON_FIELDS, ...RARE_FIELDS, 'client', 'call', 'ret', '\\u0066'];
const LONG_NUMBERS = ['1700000000123456', '9007199254740992', '-0.12345678901234567', '1e308'];
const SUSPECT_VALUES = [
  ...'01 - 1. .5 +1 1e 1e+ NaN nul [1,] [1} {"a"} {1:2} {"a":1,} "\\x" "\\u12" "\t" "a "\\'.split(
    ' ',
  ),
  ...['', '9007199254740993', '[-12345678901234567]', '1e999', '0e12345678901234567'],
  `${'['.repeat(600)}${']'.repeat(600)}`,
];

/** The result or the error, and the numbers of scanned lines and of scanned transactions. */
function read(format: Format, bytes: Buffer, scans: boolean) {
  const counts = { lines: 0, transactions: 0 };
  const [builder, packed] = [new ColumnsBuilder(), new PackedSink()];
  const sink: EventSink = {
    transactions: packed.transactions,
    push(event) {
      if (event.transaction !== undefined) counts.transactions++;
      packed.push(event);
    },
  };
  const events = format === 'ordeal' ? new OrdealLines(sink) : new JepsenJsonLines('file', sink);
  const reader = format === 'operations' ? new OperationLines(builder) : events;
  const counting: LineReader = {
    scan: (cursor, line) => scans && reader.scan(cursor, line) && ++counts.lines > 0,
    read: (json, place) => reader.read(json, place),
  };
  try {
    const options = { allowTruncated: false, onWarning: () => undefined };
    new JsonLines('file', counting, options).lines(bytes, 0, bytes.length);
    return { counts, outcome: [rowsOf(builder.finish()), [...packed.finish()]] };
  } catch (error) {
    return { counts, outcome: String(error) };
  }
}

function compare(format: Format, bytes: Buffer): ReturnType<typeof read> {
  const scanned = read(format, bytes, true);
  expect(scanned.outcome, String(bytes)).toStrictEqual(read(format, bytes, false).outcome);
  return scanned;
}

describe.each([
  ['operations', 'write'],
  ['ordeal', 'write'],
  ['ordeal', 'txn'],
  ['jepsen-json', 'write'],
  ['jepsen-json', 'txn'],
] as const)('%s lines of %s', (format, f) => {
  /** One line for each list of extra fields, in a random order. Odd seeds have Python's spacing. */
  function fileOf(extras: readonly (readonly [string, string])[][], seed: number): Buffer {
    const random = createRandom(seed);
    const gap = seed % 2 === 1 ? ' ' : '';
    const lines = extras.map((extra, index) => {
      const value = f === 'txn' ? [['w', 1, index]] : index;
      const record =
        format === 'operations'
          ? { client: index, f, arg: value, ret: null, call: 1, return: 2 }
          : { index, time: 1, type: 'ok', process: 0, f, value };
      const fields = Object.entries(record).map(([name, json]) => [
        name,
        JSON.stringify(json).replaceAll(',', `,${gap}`),
      ]);
      const texts = [...fields, ...extra].map(([name, text]) => `"${name}":${gap}${text}`);
      return `{${random.shuffle(texts).join(`,${gap}`)}}\n`;
    });
    return Buffer.from(lines.join(''));
  }

  test('are all scanned, also with more names than the cache holds', async () => {
    const name = fc.oneof(
      fc.constantFrom(...NAMES),
      fc.nat().map((id) => `field ${id}`),
    );
    const field = fc.tuple(name, fc.oneof(jsonText, fc.constantFrom(...LONG_NUMBERS)));
    for (const seed of [1, 2]) {
      const extras = await fc.sample(fc.array(field), { seed, numRuns: 150 });
      const { counts } = compare(format, fileOf(extras, seed));
      expect(counts).toEqual({ lines: 150, transactions: f === 'txn' ? 150 : 0 });
    }
  });

  test('are refused for a malformed or inexact extra value', () => {
    for (const [seed, value] of SUSPECT_VALUES.entries()) {
      const { outcome } = compare(format, fileOf([[['n', '1']], [['n', value]]], seed));
      expect(outcome, value).toContain('file:2');
    }
  });

  test('are read as JSON.parse reads duplicate names and damaged fields', async () => {
    const name = fc.constantFrom(...NAMES, ...MEANINGFUL_NAMES);
    const value = fc.oneof(jsonText, mutated(jsonText), fc.constantFrom('true', '1', '"info"'));
    const field = fc.tuple(fc.oneof(name, name, mutated(name)), value);
    const property = fc.property(fc.array(field, { maxLength: 2 }), fc.nat(), (extra, seed) => {
      compare(format, fileOf([extra, extra], seed));
    });
    await fc.assert(property, { numRuns: scaled(1200), seed: 1 });
  });

  test('are read the same after any byte of a cached label or a value changes', () => {
    const extra: [string, string][] = [['a rather long näme', '{"ü":[-1.5e3,"\\u00fc"]}']];
    const [line = ''] = String(fileOf([extra], 1)).split('\n');
    const bytes = Buffer.from(`${line}\n${line.replace(/("index"|"client"): 0/, '$1: 1')}\n`);
    for (let at = bytes.length / 2; at < bytes.length - 1; at++) {
      for (const byte of [0xff, 0x22, 0x0a])
        compare(format, Buffer.from(bytes).fill(byte, at, at + 1));
    }
  });
});

test('the scanners know every field that the general readers use', () => {
  const used = new Set<string | symbol>();
  const event = new Proxy(
    { index: 0, time: 0, type: 'ok', process: 0, f: 'read' },
    { get: (target, name) => used.add(name) && Reflect.get(target, name) },
  );
  for (const general of [eventOfJepsen, opOfJson]) general(event, { file: 'file', line: 1 });
  // The importer drops notes.
  expect(used).toEqual(new Set([...COMMON_FIELDS, ...RARE_FIELDS, 'notes', 'node']));
});

test('a process under another name is still reported', () => {
  const { outcome } = compare('jepsen-json', Buffer.from('{"type":"ok","f":"read","thread":1}\n'));
  expect(outcome).toContain('has "thread" but no "process"');
});

test('a first field named params does not make a file a dbcop history', () => {
  const head = Buffer.from('{"params":{},"type":"ok","f":"read","process":1}\n');
  expect(recognise(head, 'file')).toBe('jepsen-json');
});
