// The byte scanners and the packed history against the general readers, which build objects.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { eventsOfOperations } from '../../../../src/history/events.ts';
import { PackedSink } from '../../../../src/history/import/event-sinks.ts';
import type { FormatName } from '../../../../src/history/import/formats.ts';
import { JsonCursor } from '../../../../src/history/import/json-cursor.ts';
import { readHistory, readPackedHistory } from '../../../../src/history/import/read-history.ts';
import { TransactionScanner } from '../../../../src/history/import/transaction-scanner.ts';
import { PackedHistory } from '../../../../src/history/packed/packed-history.ts';
import { PackedTransactions } from '../../../../src/history/packed/packed-transactions.ts';
import { countEvents } from '../../../../src/history/recorded-history.ts';
import type { Op } from '../../../../src/history/types.ts';
import { operationsAt } from '../../../../src/report/operations.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { scaled } from '../../../support/tiers.ts';
import { sourceOf } from './sources.ts';
import { damaged, eventFile, respelled, sessionFile } from './transaction-files.ts';

/** The events, their lines and the warnings; or the error message. */
function generalOutcome(text: string, format: FormatName): Promise<object | string> {
  return readHistory(sourceOf(text), { format, as: 'ops' }).then(
    ({ history, lines, summary }) => ({ history, lines, warnings: summary.warnings }),
    String,
  );
}

function packedOutcome(text: string, format: FormatName, size?: number): Promise<object | string> {
  return readPackedHistory(sourceOf(text, size), { format }).then(({ history, warnings }) => {
    const lines = Array.from(history, (_, position) => history.lineAt(position));
    return { history: [...history], lines, warnings };
  }, String);
}

test.each(['ordeal', 'jepsen-json', 'jepsen-edn'] as const)(
  'intact and damaged %s files give the same events and errors',
  async (format) => {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= scaled(1600); seed++) {
      const random = createRandom(seed);
      const history = randomHistory(seed % 2 ? 'rw-register' : 'list-append', drawsFrom(seed));
      const intact = eventFile(respelled(history, random), format, random);
      const text = random.chance(1, 4) ? intact : damaged(intact, random);
      const expected = await generalOutcome(text, format);
      expect(await packedOutcome(text, format, 50 + random.int(900)), text).toEqual(expected);
      outcomes.add(typeof expected);
    }
    expect(outcomes).toEqual(new Set(['object', 'string']));
  },
);

test.each(['plume', 'awdit'] as const)(
  '%s lines are scanned as the pattern reads them',
  async (format) => {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= scaled(1600); seed++) {
      const random = createRandom(seed);
      const intact = sessionFile(format, random);
      const text = random.chance(1, 2) ? intact : damaged(intact, random);
      // The scanner declines indented lines.
      const expected = await generalOutcome(` ${text.replaceAll('\n', '\n ')}`, format);
      expect(await packedOutcome(text, format, 20 + random.int(200)), text).toEqual(expected);
      outcomes.add(typeof expected);
    }
    expect(outcomes).toEqual(new Set(['object', 'string']));
  },
);

test('interleaved lines join their transaction, and 0 is initial unless it is written', async () => {
  const text = 'w(1,5,0,7)\nr(2,0,1,8)\nr(1,0,0,7)\nw(3,1,1,-1)\nw(2,0,0,7)\n';
  const { history } = await readPackedHistory(sourceOf(text));
  expect(Array.from(history, ({ type, value }) => `${type} ${JSON.stringify(value)}`)).toEqual([
    'ok [["w",1,5],["r",1,null],["w",2,0]]',
    'ok [["r",2,0]]',
    'fail [["w",3,1]]',
  ]);
});

test.each([
  ['json', '{"index":0,"time":9,"type":"ok","process":2,"f":"txn","value":[["r","k",[0,15]]]}'],
  ['json', '{"type": "ok", "f": "txn", "value": [["r", "k", [0, 15]]], "time": 9, "process": 2}'],
  ['edn', '{:type :ok, :f :txn, :value [[:r "k" [0 15]]], :time 9, :process 2, :index 0}'],
  ['edn', '#jepsen.history.Op{:time 9 :type :ok :process 2 :f :txn :value [[:r "k" [0 15]]]}'],
] as const)('the scanner itself reads the %s event %s', (notation, text) => {
  const sink = new PackedSink();
  const cursor = new JsonCursor();
  cursor.bytes = Buffer.from(`${text}\n`);
  expect(new TransactionScanner(notation, sink).readLine(cursor, 1)).toBe(true);
  expect([...sink.finish()]).toEqual([
    { index: 0, time: 9, type: 'ok', process: 2, f: 'txn', value: [['r', 'k', [0, 15]]] },
  ]);
});

test('any events are packed without loss', async () => {
  const json = fc.oneof(fc.integer(), fc.jsonValue({ maxDepth: 2 }), fc.array(fc.nat(1)));
  const mop = fc.tuple(
    fc.constantFrom('r', 'r', 'w', 'append', 'poll'),
    fc.oneof(fc.nat(1), json),
    json,
  );
  const event = fc.record(
    {
      index: fc.maxSafeNat(),
      time: fc.double({ noNaN: true }),
      type: fc.constantFrom('invoke', 'ok', 'fail', 'info'),
      process: fc.oneof(fc.nat(), fc.constant('nemesis')),
      f: fc.constantFrom('txn', 'cas'),
      key: fc.string(),
      value: fc.oneof(json, fc.tuple(json, json), fc.array(mop, { maxLength: 3 })),
      error: fc.record({ code: fc.string(), text: fc.string() }),
      position: fc.option(fc.nat()),
      link: fc.option(fc.nat()),
      final: fc.constant(true),
    },
    { requiredKeys: ['index', 'time', 'type', 'process', 'f'] },
  ) as fc.Arbitrary<Op>;
  const property = fc.property(fc.array(event), (ops) => {
    const packed = PackedHistory.of(ops);
    // A time of minus zero becomes zero, as it does in a history file.
    expect(packed.toArray()).toEqual(ops.map((op) => (op.time === 0 ? { ...op, time: 0 } : op)));
    expect(countEvents(packed)).toEqual(countEvents(ops));
  });
  await fc.assert(property, { numRuns: scaled(600) });
});

test('events and transactions cross pages, and a transaction may be larger than one', () => {
  // The first 16,384 transactions fill one page exactly.
  const sizes = [...new Array<number>(16_400).fill(1), 45_000, 2, 21_845, 1];
  const ops = sizes.map((length, index): Op => {
    const value = Array.from({ length }, (_, key): Json => ['w', key, index]);
    return { index, time: index < 16_390 ? 0 : index, type: 'ok', process: 0, f: 'txn', value };
  });
  expect(JSON.stringify([...PackedHistory.of(ops)]) === JSON.stringify(ops)).toBe(true);
});

test('reads of a key share one list until they diverge', () => {
  const packed = new PackedTransactions();
  const reads = [[1], [1, 2, 3], [], [1, 2], [1, 4], [1, 4, 5]].map((list) => ['r', 'x', list]);
  expect(packed.unpack(packed.pack(reads))).toEqual(reads);
  expect([0, 1].map((number) => packed.sharedList(number).join())).toEqual(['1,2,3', '1,4,5']);
});

test('a report finds the same operations among the selected events', () => {
  for (let seed = 1; seed <= scaled(800); seed++) {
    const random = createRandom(seed);
    const history = randomHistory('list-append', drawsFrom(seed));
    const indexes = [random.pick(history).index, random.pick(history).index];
    const selected = eventsOfOperations(PackedHistory.of(history), new Set(indexes));
    expect(selected.length).toBeLessThanOrEqual(4);
    expect(operationsAt(selected, indexes)).toEqual(operationsAt(history, indexes));
  }
});

test('dbcop JSON is recognised with sorted keys', async () => {
  const data = [[{ committed: true, events: [{ Write: { variable: 3, version: 1 } }] }]];
  for (const json of [data, { data, params: {} }]) {
    const { format, history } = await readPackedHistory(sourceOf(JSON.stringify(json)));
    expect([format, history.valueAt(0)]).toEqual(['dbcop', [['w', 3, 1]]]);
  }
});

test('Plume lines may have spaces after commas, and transaction ids of any size', async () => {
  for (const id of ['0', '4194304', '-2', '12345678901234567891']) {
    const text = `w(1, 5, 0, ${id})\nr(1,5,1,8)\nr(2,0,0,${id})\n`;
    const { history } = await readPackedHistory(sourceOf(text));
    expect(JSON.stringify(history.valueAt(0))).toBe('[["w",1,5],["r",2,null]]');
  }
});

test('lines that end with CR alone are not taken for one truncated line', async () => {
  const source = sourceOf('{"type":"ok","process":0,"f":"read"}\r'.repeat(2));
  await expect(readPackedHistory(source, { allowTruncated: true })).rejects.toThrow('CR alone');
});
