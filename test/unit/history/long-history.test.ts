import { appendFileSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openLineFile } from '../../../src/base/line-file.ts';
import { openHistory } from '../../../src/history/long-history.ts';
import {
  countEvents,
  eventsDuring,
  eventsWith,
  isInMemory,
  positionAt,
} from '../../../src/history/recorded-history.ts';
import { createRecorder } from '../../../src/history/recorder.ts';
import { soakHistory } from '../../support/soak-history.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const events = soakHistory('register', 3).map((op) => ({
  ...op,
  time: 10 * Math.floor(op.index / 3),
  ...(op.type === 'fail' ? { error: { code: 'nemesis', text: 'größer\n日本' } } : {}),
}));

/** Records `events` with room for 16 in memory. `meanwhile` runs before each event. */
function record(meanwhile = () => undefined) {
  const path = join(temporaryFolder('long-history'), 'history.jsonl');
  const file = openLineFile(path, { gather: true });
  let time = 0;
  const recorder = createRecorder({ now: () => time }, file, () => undefined, 16);
  for (const op of events) {
    meanwhile(op.index, file);
    time = op.time;
    if (op.index % 5 === 0) recorder.record(op);
    else recorder.gather(op);
  }
  return { path, recorder };
}

it('answers like an array, during the run and when it is opened again', () => {
  const { path, recorder } = record();
  expect([...recorder.history]).toEqual(events);
  recorder.close();
  for (const history of [recorder.history, openHistory(path, {}, 7)]) {
    expect(isInMemory(history)).toBe(false);
    expect([...eventsWith(history, 'process', 'nemesis')]).toEqual(
      events.filter((op) => op.process === 'nemesis'),
    );
    for (let at = 0; at <= events.length + 1; at++) {
      expect(history.slice(at, at + 25)).toEqual(events.slice(at, at + 25));
      expect(countEvents(history, at)).toEqual(countEvents(events.slice(0, at)));
      const time = 5 * at;
      const before = events.filter((op) => op.time < time).length;
      expect([positionAt(history, time), positionAt(events, time)]).toEqual([before, before]);
      expect([...eventsDuring(history, time, time + 20)]).toEqual(
        events.filter((op) => op.time >= time && op.time <= time + 20),
      );
    }
  }
  expect(openHistory(path)).toEqual(events);
});

it.each([
  ['takes no more lines', (index, file) => index === 70 && file.close()],
  ['is removed while the history is short', (index, file) => index === 3 && rmSync(file.path)],
  ['is removed later', (index, file) => index === 70 && rmSync(file.path)],
])('loses no event if the file %s', (_, meanwhile) => {
  expect([...record(meanwhile).recorder.history]).toEqual(events);
});

it.each([0, 3_000])('reports a file that was cut to %i bytes', (size) => {
  const { path, recorder } = record();
  truncateSync(path, size);
  expect(() => [...recorder.history]).toThrow('was changed by another program');
});

it('reads CRLF, empty lines and the truncated end of a killed run', () => {
  const { path, recorder } = record();
  recorder.close();
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll('\n', '\r\n \r\n'));
  appendFileSync(path, '{"index":');
  expect([...openHistory(path, { allowTruncated: true }, 7)]).toEqual(events);
  expect(() => openHistory(path, {}, 7)).toThrow('the last line is truncated');
});

it('finds events by their function or type, in a file with blank lines', () => {
  const { path, recorder } = record();
  recorder.close();
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll('\n', '\r\n\n'));
  const history = openHistory(path, {}, 7);
  expect([...history]).toEqual(events);
  for (const field of ['f', 'type'] as const) {
    for (const word of ['read', 'fail', 'txn']) {
      expect([...eventsWith(history, field, word)]).toEqual([...eventsWith(events, field, word)]);
    }
  }
});
