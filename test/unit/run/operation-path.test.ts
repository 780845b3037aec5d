// What tuning the path of an operation must preserve. A SIGKILL leaves exactly the bytes that the
// kernel has, so these tests read the history file from inside the client.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Clock, createRealClock } from '../../../src/base/clock.ts';
import { openLineFile } from '../../../src/base/line-file.ts';
import { createRandom } from '../../../src/base/random.ts';
import { evolve } from '../../../src/generator/evolve.ts';
import { readHistoryFile } from '../../../src/history/jsonl.ts';
import { createRecorder } from '../../../src/history/recorder.ts';
import { createThreads, interpret } from '../../../src/run/clients/interpreter.ts';
import type { Call } from '../../../src/system/outcome.ts';
import { clientsOf } from '../../support/own-client.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const OPERATIONS = 60;

/** Replies arrive in separate callbacks of one turn of the event loop, as they do from sockets. */
async function run(
  clock: Clock,
  observe: (step: 'send' | 'reply', value: number, path: string) => void,
  firstAt = 0,
) {
  const path = join(temporaryFolder('operation-path'), 'history.jsonl');
  const recorder = createRecorder(clock, openLineFile(path), () => undefined);
  const writes = evolve({
    random: createRandom(1),
    start: 0,
    draw: (_, value) =>
      value < OPERATIONS ? { op: { f: 'write', value }, state: value + 1 } : null,
  });
  await interpret({
    clock,
    reusesTimer: true,
    generator: {
      next(context) {
        if (context.time >= firstAt) return writes.next(context);
        return { kind: 'pending', rest: this, wake: firstAt };
      },
      update() {
        return this;
      },
    },
    threads: createThreads(4),
    recorder,
    open: async () => ({
      async invoke({ value }) {
        observe('send', value as number, path);
        await new Promise(setImmediate);
        observe('reply', value as number, path);
        return { type: 'ok' };
      },
      close: () => undefined,
    }),
    operationTimeoutMs: 600_000,
    deadline: 600e9,
    signal: new AbortController().signal,
    mayAbandon: () => false,
  });
  recorder.close();
  const history = readHistoryFile(path);
  expect(history.filter(({ type }) => type === 'ok')).toHaveLength(OPERATIONS);
  return history;
}

it('stores an invocation before its request, and a completion before the next callback', async () => {
  const due: string[] = [];
  const missing: string[] = [];
  await run(createRealClock(), (step, value, path) => {
    if (step === 'send') due.push(`invoke ${value}`);
    const stored = readHistoryFile(path).map((op) => `${op.type} ${op.value}`);
    missing.push(...due.filter((event) => !stored.includes(event)));
    if (step === 'reply') due.push(`ok ${value}`);
  });
  expect(missing).toEqual([]);
});

it('times an invocation before its request, and a completion after its reply', async () => {
  let time = 0;
  const clock = { ...createRealClock(), now: () => ++time };
  const times = { send: [] as number[], reply: [] as number[] };
  const history = await run(clock, (step, value) => {
    times[step][value] = clock.now();
  });
  for (const { type, time, value } of history) {
    if (type === 'invoke') expect(time).toBeLessThan(times.send[value as number] as number);
    else expect(time).toBeGreaterThan(times.reply[value as number] as number);
  }
});

it('sets one timer for the phase and one for its last replies, and cancels both', async () => {
  const counts = { set: 0, cancelled: 0 };
  const setTimer = () => {
    counts.set++;
    return { cancel: () => void counts.cancelled++ };
  };
  await run({ now: () => 0, setTimer }, () => undefined);
  expect(counts).toEqual({ set: 2, cancelled: 2 });
});

it('sets a timer again if it fired early', async () => {
  let time = 0;
  const setTimer = (_: number, callback: () => void) => {
    if (time < 3) {
      time++;
      setImmediate(callback);
    }
    return { cancel: () => undefined };
  };
  const [first] = await run({ now: () => time, setTimer }, () => undefined, 3);
  expect(first?.time).toBe(3);
});

it('gives each call its own signal, which may be read late, copied or replaced', async () => {
  const calls: Call[] = [];
  const add = (_key: string, element: number, call: Call) => {
    calls.push(call);
    return element === 1 ? undefined : new Promise<void>(() => undefined);
  };
  const client = await clientsOf(() => ({ set: { add, read: () => [] } }), {
    workload: 'set',
    address: { host: '127.0.0.1', port: 0 },
    timeoutMs: 1,
  }).open();
  for (const value of [1, 2]) await client.invoke({ f: 'add', key: 'k1', value });
  expect(calls.map(({ signal }) => signal.aborted)).toEqual([false, true]);
  const [first, second] = calls as [Call, Call];
  expect({ ...first }).toStrictEqual({ signal: first.signal, timeoutMs: 1, process: 0 });
  expect(Object.create(first).signal).toBe(first.signal);
  expect(Object.assign(first, second).signal).toBe(second.signal);
});
