// The commands that MongoDB receives instead of a failed one, through a sandbox's messages.

import { expect, it } from 'vitest';
import { sleep } from '../../../../src/base/clock.ts';
import { CallTap } from '../../../../src/runtime/calls/call-tap.ts';
import { CallReporter, RemoteCalls } from '../../../../src/runtime/calls/remote-calls.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';
import { mongo, textOf } from './messages.ts';

const API = { apiVersion: '1', apiStrict: 1, apiDeprecationErrors: 0 };
const TRANSACTION = { lsid: 'a', txnNumber: 1, autocommit: 0 };

/** Returns the messages that each end received. */
async function fail(command, ...replies) {
  const seen = { caller: [], callee: [], refusals: 0 };
  const remote = new RemoteCalls(
    (call) => call.fail('transient', () => seen.refusals++),
    (commands) => commands.map((each) => reporter.perform(each)),
  );
  const reporter = new CallReporter((events) => events.map((each) => remote.receive(each)));
  const end = (name) => ({ write: (bytes) => seen[name].push(textOf(bytes)) });
  const [clock, link] = [createVirtualClock(), reporter.linkTo('db')];
  const tap = new CallTap({ clock, link, caller: end('caller'), callee: end('callee') });
  const send = (from, text) => {
    tap.data(from, Buffer.from(text, 'latin1'));
    return clock.runUntilSettled(sleep(clock, 0));
  };
  await send('caller', mongo(command));
  for (const reply of replies) await send('callee', mongo(reply, 1));
  return seen;
}

it.each([
  ['ping', API],
  ['abortTransaction', { ...TRANSACTION, ...API }],
])('sends %s with the fields of the Stable API', async (verb, fields) => {
  expect(await fail({ insert: 'c', ...fields }, { ok: 1 })).toEqual({
    callee: [mongo({ [verb]: 1, ...fields, $db: 'admin' })],
    caller: [expect.stringContaining('injected by Ordeal')],
    refusals: 0,
  });
});

it.each(['insert', 'commitTransaction'])('delivers %s if the abort is refused', async (verb) => {
  const command = { [verb]: 'c', ...TRANSACTION };
  expect(await fail(command, { ok: 0, code: 325 }, { ok: 1 })).toEqual({
    callee: [expect.stringContaining('abortTransaction'), mongo(command)],
    caller: [mongo({ ok: 1 }, 1)],
    refusals: 1,
  });
});
