// The checkers of the register workload give the same results without copies of the history.

import { expect, it } from 'vitest';
import { generate } from '../../../../bench/linearizable/generate.ts';
import { checkEvents } from '../../../../checkers/accepts-events.ts';
import { checkSync } from '../../../../checkers/linearizable/check.ts';
import { checkResultOf, linearizable } from '../../../../checkers/linearizable/checker.ts';
import { casRegister } from '../../../../checkers/linearizable/models/register.ts';
import { LatencyLog, summarizeLatencies } from '../../../../checkers/percentiles.ts';
import { historyOfColumns } from '../../../../src/history/columns-events.ts';
import { columnsOfHistory } from '../../../../src/history/event-columns.ts';
import { PackedHistory } from '../../../../src/history/packed/packed-history.ts';

const budget = { timeMsMax: Infinity, memoryBytesMax: 2 ** 30, now: () => 0 };
const load = {
  operations: 2500,
  clients: 5,
  keys: 20,
  mix: [2, 1, 1],
  domain: 0,
  seed: 1,
} as const;

it.each(['none', 'stale-read', 'lost-update'] as const)(
  'in place, anomaly: %s',
  async (anomaly) => {
    const history = historyOfColumns(generate({ ...load, indeterminate: 0.01, anomaly }));
    const model = casRegister();
    const packed = PackedHistory.of(history);
    packed.toArray = () => expect.unreachable('the events must not be built as an array');
    const result = await checkEvents(linearizable({ model }), packed, budget);
    const columns = columnsOfHistory(history);
    expect(result).toEqual(checkResultOf(columns, model, checkSync(columns, model), budget));
    expect(result.verdict).toBe(anomaly === 'none' ? 'valid' : 'invalid');
  },
);

it('orders the events of several batches of operations by time', () => {
  const columns = generate({ ...load, indeterminate: 0, anomaly: 'none' });
  const times = [...columns.call, ...columns.return].sort((a, b) => a - b);
  expect(historyOfColumns(columns).map(({ time }) => time)).toEqual(times);
});

it('counts latencies by the microsecond without changing a percentile', () => {
  const durations = Array.from({ length: 1000 }, (_, i) => (i * i * 7919) % 123_456_789);
  const log = new LatencyLog(Infinity);
  for (const duration of durations) log.add(duration);
  expect(log.summarize()).toEqual(summarizeLatencies(durations));
});
