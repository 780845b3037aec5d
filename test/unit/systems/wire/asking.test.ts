// What may be asked again, and what is known where nobody answers.

import { expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { MaelstromError } from '../../../../src/node/errors.ts';
import type { Reply } from '../../../../src/runtime/abilities/messages.ts';
import { type Asked, askUntilCertain } from '../../../../systems/wire/asking.ts';
import { Requester } from '../../../../systems/wire/requester.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';

const silence: Reply = { kind: 'no-reply', reason: 'timeout' };
const done: Reply = { kind: 'reply', body: { type: 'ok' } };
const error = (code: number): Reply => ({ kind: 'reply', body: { type: 'error', code } });

/** What came of it where the node answers so, then is silent; and how often it was asked. */
async function outcomeOf(
  replies: readonly Reply[],
  asked: Partial<Asked>,
): Promise<readonly [string, number]> {
  let requests = 0;
  const clock = createVirtualClock();
  const requester = await Requester.open({
    ...{ process: 1, nodes: ['n1'], home: 'n1', clock, random: createRandom(1), timeoutMs: 2_000 },
    connect: async () => ({
      node: 'n1',
      request: async () => replies[requests++] ?? silence,
      close: () => undefined,
    }),
  });
  const whole: Asked = { body: { type: 'do' }, node: 'n1', isRead: false, ...asked };
  const { type } = await clock.runUntilSettled(askUntilCertain(requester, whole));
  return [type, requests];
}

it('asks once more only where nothing can have come of it, or it takes effect once', async () => {
  expect(await outcomeOf([silence, done], {})).toEqual(['info', 1]);
  expect(await outcomeOf([silence, done], { isRead: true })).toEqual(['ok', 2]);
  expect(await outcomeOf([silence, done], { isIdempotent: true })).toEqual(['ok', 2]);
  expect(await outcomeOf([error(MaelstromError.abort), done], {})).toEqual(['ok', 2]);
});

it('knows that nothing has happened only where nobody can have done it', async () => {
  const { malformedRequest } = MaelstromError;
  const asked = { isIdempotent: true, final: [malformedRequest] };
  expect(await outcomeOf([error(malformedRequest)], asked)).toEqual(['fail', 1]);
  expect(await outcomeOf([silence, error(malformedRequest)], asked)).toEqual(['info', 2]);
  expect((await outcomeOf([], asked))[0]).toBe('info');
});
