// Random access to the files of a run, against reading them whole.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rangeOf, readJsonLines } from '../../../src/history/json-lines.ts';
import { linesBefore, linesFrom } from '../../../src/history/text-lines.ts';
import { readMetrics, readNodeLogs } from '../../../src/report/stored/node-lines.ts';
import { scanHistory } from '../../../src/report/stored/scan-history.ts';
import { lastEvent, readOperationsAt } from '../../../src/report/stored/stored-events.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { scaled, slowTest } from '../../support/tiers.ts';

const folder = temporaryFolder('lines');
const runs = { numRuns: scaled(600) };

function write(lines, name = 'lines.jsonl') {
  const path = join(folder, name);
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
  writeFileSync(path, texts.join('\n'));
  return path;
}

it('splits the lines at any byte, also those longer than a chunk', async () => {
  const line = fc.constantFrom('', 'a', 'é€', 'x'.repeat(16_383), '€'.repeat(20_000));
  const property = fc.property(fc.array(line), fc.nat(), (lines, choice) => {
    const path = write(lines);
    const position = choice % (Buffer.byteLength(lines.join('\n')) + 1);
    const before = [...linesBefore(path, position)].reverse();
    const all = [...before, ...linesFrom(path, position)];
    expect(all.map(({ text }) => text)).toEqual(lines.filter((text) => text !== ''));
    expect(all.filter(({ offset }) => offset < position)).toHaveLength(before.length);
  });
  await fc.assert(property, runs);
});

it('finds a span of time among equal times and damaged lines', async () => {
  const property = fc.property(fc.array(fc.nat(9)), fc.nat(9), fc.nat(4), (times, from, length) => {
    const path = write(times.sort().flatMap((time) => (time % 3 ? { time } : [{ time }, '{"ti'])));
    const found = [];
    const to = from + length;
    readJsonLines(path, ({ time }) => found.push(time) > 0, rangeOf(path, { from, to }));
    expect(found).toEqual(times.filter((time) => time >= from && time <= to));
  });
  await fc.assert(property, runs);
});

it('keeps a sample that was written after later ones', () => {
  write(
    [1, 5, 6, 7, 3, 8].map((second) => ({ time: second * 1e9, node: 'n1', values: {} })),
    'metrics.jsonl',
  );
  expect(readMetrics(folder, { from: 2e9, to: 4e9 }).samples).toMatchObject([{ time: 3e9 }]);
});

it('reads a history with an unfinished operation and a truncated last line', () => {
  const events = [
    ['invoke', 0],
    ['invoke', 1],
    ['info', 'nemesis'],
    ['ok', 0],
  ].map(([type, process], index) => ({ index, time: index, type, process, f: 'read' }));
  const path = write([...events, '{"index":4,"time":4,"type":"ok","process":1,"f":"re']);
  expect(lastEvent(path)).toEqual(events[3]);
  expect(readOperationsAt(path, [1, 2, 4, 99])).toEqual([events[1]]);
  expect(readOperationsAt(path, [3])).toEqual([events[0], events[3]]);
  expect(readOperationsAt(path, [0])).toEqual([events[0], events[3]]);
  expect(scanHistory(path, { from: 2, to: 3 }, 3)).toMatchObject({ operations: 2, bad: 1 });
});

slowTest('keeps the log lines of all nodes that are nearest to a time', () => {
  mkdirSync(join(folder, 'nodes'));
  for (const node of [0, 1]) {
    write(
      Array.from({ length: 45_000 }, (_, line) => ({ time: 2 * line + node })),
      `nodes/n${node}.log`,
    );
  }
  const { lines, omitted } = readNodeLogs(folder, 50_000);
  expect([lines[0].time, lines.at(-1).time, omitted]).toEqual([40_000, 59_999, 70_000]);
});
