// Declining database TLS: the decoders, the tap and the gate together.

import { describe, expect, it } from 'vitest';
import { TlsGate } from '../../../../src/run/points/calls/tls-gate.ts';
import { CallTap } from '../../../../src/runtime/calls/call-tap.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';
import { dialogue, sentIn, type Turn } from './conversation.ts';
import { bigEndian, mysql, mysqlStart, POSTGRES_START, postgres, textOf } from './messages.ts';

const LINK = { from: 'app', to: 'db' };
const FIRST_RUN = { exploration: { tlsServers: [] } };
const request = (code: number): Turn => ['caller', postgres('', bigEndian(code))];
const [SSL, GSS] = [request(80877103), request(80877104)];

/** Plays a connection, and then closes it. */
function connect(spec: object, turns: readonly Turn[]) {
  const refusals: string[] = [];
  const passed = { caller: '', callee: '' };
  const gate = new TlsGate(spec, (server) => refusals.push(server));
  const receiverOf = (from: keyof typeof passed) => ({
    write: (bytes: Buffer) => {
      passed[from] += textOf(bytes);
    },
    setPaused: () => undefined,
  });
  const tap = new CallTap({
    clock: createVirtualClock(),
    link: {
      ...LINK,
      connection: 1,
      call: (call) => gate.take(call) || call.send(false, () => undefined),
    },
    caller: receiverOf('callee'),
    callee: receiverOf('caller'),
  });
  for (const [from, text] of turns) tap.data(from, Buffer.from(text, 'latin1'));
  tap.close();
  return { passed, refusals, plaintext: gate.plaintext };
}

describe.each([
  {
    name: 'PostgreSQL',
    offer: SSL,
    declined: 'N',
    login: POSTGRES_START,
    refusal: postgres('E', 'SFATAL\0C28000\0\0'),
    starting: postgres('E', 'SFATAL\0C57P03\0\0'),
  },
  {
    name: 'MySQL',
    offer: mysqlStart(0x800)[1]!,
    declined: mysql(0, `\n8.4\0${'\xff'.repeat(14)}\xf7${'\xff'.repeat(16)}`),
    login: mysqlStart(0).slice(2),
    refusal: mysql(2, '\xff\x57\x0c'),
    starting: mysql(2, '\xff\x19\x04'),
  },
])('$name', ({ offer, declined, login, refusal, starting }) => {
  it('continues in plain text if TLS is optional', () => {
    const { caller, callee } = sentIn(login);
    expect(connect(FIRST_RUN, [offer, ...login])).toEqual({
      passed: { caller, callee: declined + callee },
      refusals: [],
      plaintext: [LINK],
    });
  });

  it('reports a client or server that requires TLS, but no other failed login', () => {
    const answered = (error: string): Turn[] => [offer, login[0]!, ...dialogue('', error)];
    expect(connect(FIRST_RUN, [offer])).toMatchObject({ refusals: ['db'], plaintext: [] });
    expect(connect(FIRST_RUN, answered(refusal)).refusals).toEqual(['db']);
    expect(connect(FIRST_RUN, answered(starting)).refusals).toEqual([]);
  });

  it.each([
    { exploration: { tlsServers: ['db'] } },
    { exploration: { learned: {} } },
    { plan: [{ kind: 'point', params: {} }] },
  ])('keeps TLS in the run %j', (spec) => {
    expect(connect(spec, [offer]).passed).toEqual(sentIn([offer]));
  });

  it.each([
    { exploration: { learned: { plaintext: [LINK] } } },
    { plan: [{ kind: 'point', params: { plaintext: [LINK] } }] },
  ])('declines TLS in the run %j, where a fault may end a login', (spec) => {
    expect(connect(spec, [offer])).toMatchObject({ passed: { callee: declined }, refusals: [] });
  });
});

it("declines both of libpq's requests for encryption", () => {
  expect(connect(FIRST_RUN, [GSS, SSL, ...POSTGRES_START])).toMatchObject({
    passed: { callee: `NN${postgres('Z', 'I')}` },
    refusals: [],
  });
});

it('reports a refusal if a MySQL client sends no login before the server times out', () => {
  const { refusals, plaintext } = connect(FIRST_RUN, [
    ['callee', mysql(0, `\n8.4\0${'\xff'.repeat(31)}`)],
    ['callee', mysql(1, '\xff\x87\x04Got timeout reading communication packets')],
  ]);
  expect([refusals, plaintext]).toEqual([['db'], []]);
});
