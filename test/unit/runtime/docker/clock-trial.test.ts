// The trial of a clock fault in an engine that refuses it, fails, or is slow to remove its container.

import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { checkClock } from '../../../../src/runtime/clocks/check-clock.ts';
import { triedClock } from '../../../../src/runtime/deployment/server-capabilities.ts';
import { tryEngineClock } from '../../../../src/runtime/docker/clocks/clock-trial.ts';
import { removeAll } from '../../../../src/runtime/docker/engine/removal.ts';

const CLOCK = { available: true, mechanism: 'patch' };

const failing = (statusCode, text) => () =>
  Promise.reject(
    Object.assign(new Error(`(HTTP code ${statusCode}) unexpected - ${text}`), { statusCode }),
  );

function engineWith({ create, ...methods }) {
  const container = {
    id: 'trial',
    modem: { dial: (_, answer) => answer(null, new PassThrough()) },
    remove: async () => undefined,
    ...methods,
  };
  const createContainer = create ?? (async () => container);
  return { docker: { createContainer, getContainer: () => container, ping: async () => 'OK' } };
}

const trialIn = (methods) => () => tryEngineClock(engineWith(methods), 'image');

it.each([
  ['create', 403, 'authorization denied by plugin opa: SYS_PTRACE'],
  ['start', 400, 'unable to apply caps: operation not permitted'],
])('has no clock faults if the engine refuses to %s the container', async (step, status, text) => {
  expect(await triedClock(CLOCK, trialIn({ [step]: failing(status, text) }))).toMatchObject({
    available: false,
    reason: expect.stringContaining(text),
    remedy: expect.stringContaining('SYS_PTRACE'),
  });
});

it.each(['create', 'start'])('keeps clock faults if %s fails for another reason', async (step) => {
  const trial = trialIn({ [step]: failing(500, 'context deadline exceeded') });
  expect(await triedClock(CLOCK, trial)).toBe(CLOCK);
  expect(await checkClock('clocks', 'amd64', trial)).toMatchObject({
    state: 'limited',
    text: expect.stringContaining('context deadline exceeded'),
  });
});

it.each([
  ['finishes', async () => ({ StatusCode: 0 }), 0],
  ['has finished', failing(404, 'no such container'), 0],
  ['fails', async () => ({ StatusCode: 0, Error: { Message: 'device or resource busy' } }), 1],
])('waits for a removal that the engine has begun, and that %s', async (_, wait, left) => {
  const remove = failing(409, 'removal of container trial is already in progress');
  const resources = [{ kind: 'container', name: 'trial' }];
  expect(await removeAll(engineWith({ remove, wait }), resources)).toHaveLength(left);
});
