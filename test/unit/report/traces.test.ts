// A run as traces: operations, what they set off, and faults.

import { expect, it } from 'vitest';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import type { Op } from '../../../src/history/types.ts';
import { run } from '../../../src/library/ordeal.ts';
import { readTraced } from '../../../src/report/stored/read-traces.ts';
import { tracesOf } from '../../../src/report/traces.ts';
import type { MessageEvent } from '../../../src/runtime/observation/message-trace.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const read = { process: 3, f: 'read', key: 'k1' };
const history: Op[] = [
  { ...read, index: 0, time: 1_000, type: 'invoke' },
  { ...read, index: 1, time: 9_000, type: 'fail', error: { code: 'timeout', text: 'no answer' } },
];
const cut = {
  ...{ id: 'f1', kind: 'kill', injectedAt: 5_000, healedAt: 6_000 },
  resolved: { kind: 'kill', nodes: ['n1'] },
} as unknown as FaultRecord;
const message = (
  time: number,
  event: 'sent' | 'received',
  id: number,
  [src, dest]: readonly [string, string],
): MessageEvent => ({ time, event, id, src, dest, body: { type: 'ask' } });

interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly status?: { readonly message: string };
}

function spansOf(messages: readonly MessageEvent[]): readonly Span[] {
  const traced = {
    system: 'raft-kv',
    idPrefix: 'a'.repeat(16),
    startedAt: 1_700_000_000_000,
    history,
    faults: [cut],
    messages,
  };
  const { resourceSpans } = tracesOf(traced) as unknown as {
    resourceSpans: { scopeSpans: { spans: Span[] }[] }[];
  };
  return resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap(({ spans }) => spans));
}

it('an operation is a trace, and a fault belongs to another one', () => {
  const [operation, fault] = spansOf([]);
  expect(operation).toMatchObject({
    ...{ name: 'read k1', status: { message: 'timeout: no answer' } },
    startTimeUnixNano: '1700000000000001000',
    endTimeUnixNano: '1700000000000009000',
  });
  expect(fault?.traceId).not.toBe(operation?.traceId);
  expect(operation?.traceId).toMatch(/^[0-9a-f]{32}$/);
  expect(operation?.spanId).toMatch(/^[0-9a-f]{16}$/);
});

it('two runs of one seed share no trace id, and one run always exports the same', async () => {
  const request = { system: 'raft-kv', runtime: 'sim', nemesis: [], timeLimitMs: 300, seed: 1 };
  const stored = async () => (await run({ ...request, out: temporaryFolder('traces') })).directory;
  const idsOf = (directory) =>
    tracesOf(readTraced(directory)).resourceSpans[0].scopeSpans[0].spans.map(
      (span) => span.traceId,
    );
  const [first, second] = [await stored(), await stored()];
  const ids = idsOf(first);
  expect(idsOf(first)).toEqual(ids);
  expect(new Set([...ids, ...idsOf(second)]).size).toBe(2 * ids.length);
  expect(ids.length).toBeGreaterThan(0);
});

it('a message is under what set it off; what was set off by nothing is left out', () => {
  const spans = spansOf([
    message(1_000, 'sent', 0, ['c3', 'n1']),
    message(2_000, 'received', 0, ['c3', 'n1']),
    message(2_000, 'sent', 1, ['n1', 'n2']),
    message(3_000, 'received', 1, ['n1', 'n2']),
    message(4_000, 'sent', 2, ['n2', 'n1']),
  ]);
  const named = (name: string): Span | undefined => spans.find((span) => span.name === name);
  expect(named('ask to n1')?.parentSpanId).toBe(named('read k1')?.spanId);
  expect(named('ask to n2')).toMatchObject({
    parentSpanId: named('ask to n1')?.spanId,
    traceId: named('read k1')?.traceId,
  });
  expect(spans).toHaveLength(4);
});
