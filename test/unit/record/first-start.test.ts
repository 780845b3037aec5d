// A recording starts its stacks from one snapshot, unless the application does not work on it.

import { expect, it, vi } from 'vitest';
import { InputError, StartExitError, UsageError } from '../../../src/base/errors.ts';
import { recordFrom } from '../../../src/record/first-start.ts';

const problem = { message: 'failed' };

it.each([
  ['succeeds', null, ['started', 'request'], [true], 'snapshot'],
  ['does not start', new StartExitError(problem), [], [true, false], 'empty'],
  ['fails its tests', new InputError(problem), ['started', 'request'], [true, false], 'empty'],
  ['gets no request', new InputError(problem), ['started'], [true], 'failed'],
  ['runs out of time', new UsageError(problem), ['started', 'request'], [true], 'failed'],
])('a recording that %s on the snapshot', async (_, error, events, expected, ending) => {
  const snapshot = { remove: vi.fn(async () => undefined) };
  const restored = [];
  const runtime = { start: (spec) => restored.push(spec.snapshot === snapshot) };
  const launch = { runtime, signal: new AbortController().signal, warn: vi.fn() };
  const result = await recordFrom(snapshot, launch, async (each) => {
    await each.runtime.start({});
    for (const event of events) each.onEvent?.(event);
    if (error && restored.at(-1)) throw error;
    return {};
  }).then(
    (recorded) => (recorded.snapshot ? 'snapshot' : 'empty'),
    ({ message }) => message,
  );
  expect([restored, result]).toEqual([expected, ending]);
  expect(snapshot.remove).toHaveBeenCalledTimes(error ? 1 : 0);
});
