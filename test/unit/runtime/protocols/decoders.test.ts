// The fixtures are connections of real drivers to PostgreSQL 15, MariaDB 10.11, Redis 7, MongoDB 8
// and RabbitMQ 3.10, recorded by a proxy that rejected requests as `play` does. Each driver checked
// its errors, and that the rejected requests and transactions had no effect. Two things were edited
// afterwards: PostgreSQL's sessions are serializable, and MariaDB's COMMIT gets error 1317.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { confirmation } from '../../../../src/runtime/calls/protocols/amqp-frames.ts';
import { WINDOW_BYTES } from '../../../../src/runtime/calls/protocols/parser.ts';
import { scaled } from '../../../support/tiers.ts';
import { dialogue, play, sentIn, type Turn } from './conversation.ts';
import {
  AMQP_START,
  amqp,
  bigEndian,
  MYSQL_OK,
  mongo,
  mysql,
  mysqlStart,
  POSTGRES_START,
  postgres,
  publish,
  textOf,
} from './messages.ts';

const DRIVERS = [
  'pg',
  'postgresjs',
  'psycopg',
  'mysql2',
  'mariadb',
  'ioredis',
  'redis-py',
  'mongodb',
  'amqplib',
];
const OK = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok';
const GET = 'GET / HTTP/1.1\r\n\r\n';
const TLS = '\x16\x03\x01\x02\0planted';
const CONVERSATIONS: Readonly<Record<string, readonly Turn[]>> = {
  ...Object.fromEntries(DRIVERS.map((driver) => [driver, recording(driver)])),
  http: dialogue(
    'POST /orders/17/pay?key=hunter2 HTTP/1.1\r\nContent-Length: 7\r\n\r\nplantedHEAD /a HTTP/1.1\r\n\r\n',
    OK + OK.slice(0, -2),
    'PUT /users/planted@example.com HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n',
    'HTTP/1.1 100 Continue\r\n\r\n',
    'x',
    'HTTP/1.1 500 Error\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n',
    GET,
    'HTTP/1.1 204 No Content\r\n\r\n',
    GET,
    'HTTP/1.0 200 OK\r\n\r\nuntil the end',
  ),
  tls: dialogue(TLS, TLS, TLS, TLS),
};
const splits = fc.array(
  fc.oneof(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 1, max: 500 })),
  { minLength: 1 },
);

function recording(driver: string): Turn[] {
  const text = readFileSync(
    new URL(`../../../fixtures/protocols/${driver}.jsonl`, import.meta.url),
    'utf8',
  );
  return text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

it('names the calls of each conversation', async () => {
  const sections = Object.entries(CONVERSATIONS).map(([name, turns]) => {
    const { calls, lines } = play(turns, { rejects: true });
    const rows = calls.map(
      ({ role, canFail }, index) => `  ${lines[index]} (${role}${canFail ? ', can fail' : ''})\n`,
    );
    return `${name}\n${rows.join('')}`;
  });
  await expect(sections.join('')).toMatchFileSnapshot('calls.golden.txt');
});

describe.each(Object.entries(CONVERSATIONS))('%s', (_, turns) => {
  it('gives the same calls and injected errors under any split', async () => {
    const whole = play(turns, { rejects: true });
    const recorded = sentIn(turns.map(([from, sent, passed]) => [from, passed ?? sent]));
    await fc.assert(
      fc.property(splits, (sizes) => {
        const { calls, lines, passed } = play(turns, { sizes, rejects: true });
        expect(passed).toEqual(recorded);
        expect(JSON.stringify([calls, lines])).toBe(JSON.stringify([whole.calls, whole.lines]));
      }),
      { numRuns: scaled(100), examples: [[[1]]] },
    );
  });

  it('keeps decoding after a flush, and does not fail a request that has partly passed', () => {
    const { calls, lines } = play(turns, { sizes: [3], flushes: true });
    expect(lines).toEqual(play(turns).lines);
    expect(calls.filter(({ canFail }) => canFail)).toEqual([]);
  });

  it('gives names and shapes that do not depend on values or passwords', async () => {
    const expected = JSON.stringify(play(turns).calls);
    await fc.assert(
      fc.property(fc.stringMatching(/^\w{7}$/), (value) => {
        const changed = turns.map(
          ([from, sent]): Turn => [from, sent.replace(/planted|hunter2/g, value)],
        );
        expect(JSON.stringify(play(changed).calls)).toBe(expected);
      }),
      { numRuns: scaled(50) },
    );
  });

  it('passes damaged data unchanged', async () => {
    const edits = fc.array(
      fc.tuple(fc.nat(), fc.nat(), fc.nat(2), fc.uint8Array({ maxLength: 2 })),
      { maxLength: 4 },
    );
    await fc.assert(
      fc.property(splits, fc.noBias(edits), fc.boolean(), (sizes, changes, flushes) => {
        const damaged = [...turns];
        for (const [index, offset, removed, added] of changes) {
          const [from, sent] = damaged[index % turns.length]!;
          const at = offset % (sent.length + 1);
          damaged[index % turns.length] = [
            from,
            sent.slice(0, at) + textOf(Buffer.from(added)) + sent.slice(at + removed),
          ];
        }
        expect(play(damaged, { sizes, flushes }).passed).toEqual(sentIn(damaged));
      }),
      { numRuns: scaled(600) },
    );
  });
});

describe('a huge request', () => {
  const rows: [string, Turn[], (value: string) => string, (count: number) => string][] = [
    [
      'PUT /',
      [],
      (value) => `PUT / HTTP/1.1\r\nContent-Length: ${value.length}\r\n\r\n${value}`,
      () => OK,
    ],
    [
      'SET k',
      [],
      (value) => `*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$${value.length}\r\n${value}\r\n$2\r\nNX\r\n`,
      () => '+OK\r\n',
    ],
    [
      'UPDATE a',
      POSTGRES_START,
      (value) =>
        postgres('P', '\0UPDATE a\0') +
        postgres('B', `\0\0${value}`) +
        postgres('E', '\0') +
        postgres('S'),
      () => postgres('Z', 'I'),
    ],
    [
      'UPDATE b',
      mysqlStart(0),
      (value) => mysql(0, `\x03UPDATE b SET v='${value}'`),
      () => MYSQL_OK,
    ],
    [
      'insert c',
      dialogue(mongo({ hello: 1 }), mongo({ ok: 1 }, 1)),
      (value) => mongo({ insert: 'c', value }),
      () => mongo({ ok: 1 }, 1),
    ],
    ['basic.publish q', AMQP_START, publish, (tag) => textOf(confirmation(1, tag, true))],
  ];
  it.each(rows)('%s is streamed, and the next one is decoded', (name, start, request, reply) => {
    const turns = [
      ...start,
      ...dialogue(request('x'.repeat(3 * WINDOW_BYTES)), reply(1), request('x'), reply(2)),
    ];
    const { calls, lines, passed, mostHeld } = play(turns);
    expect(passed.caller === sentIn(turns).caller).toBe(true);
    expect(mostHeld).toBeLessThan(WINDOW_BYTES);
    expect(lines.slice(-2)).toEqual([`${name}: ok`, `${name}: ok`]);
    expect(calls.slice(-2).map(({ canFail }) => canFail)).toEqual([false, true]);
  });
});

it.each([
  ['SSLRequest', dialogue(postgres('', bigEndian(80877103)), 'S')],
  ['TLS in MySQL', mysqlStart(0x800)],
  ['compression in MySQL', mysqlStart(0x20)],
  ['OP_COMPRESSED', dialogue(mongo({ hello: 1 }) + mongo({}, 0, 2012), 'x')],
  ['a wrong HTTP/2 preface', dialogue('PRI * HTTP/2.0\r\n\r\n', 'x')],
  ['an upgrade', dialogue(GET, 'HTTP/1.1 101 Switching Protocols\r\n\r\n')],
  ['an unknown greeting', dialogue('', '220 mail\r\n')],
  ['an endless line', dialogue('PING\r\n', '+'.repeat(WINDOW_BYTES))],
])('is opaque after %s, and answers the open calls', (_, start) => {
  const { lines } = play([...start, ...dialogue(GET, '', GET, OK, '', OK)]);
  expect(lines.at(-1)).toBe('exchange: ok');
  expect(lines.filter((line) => !line.endsWith(': ok'))).toEqual([]);
});

describe('a rejection', () => {
  it('answers HTTP with 503, and matches the next response to the next request', () => {
    const { lines, passed } = play(dialogue(`PUT /?FAILME HTTP/1.1\r\n\r\n${GET}`, OK), {
      rejects: true,
    });
    expect(passed).toEqual({ caller: GET, callee: expect.stringMatching(/^HTTP\/1.1 503 .*ok$/s) });
    expect(lines[1]).toBe('GET /: ok');
  });

  it('divides a confirm for several messages', () => {
    const turns = dialogue(
      ['a', 'FAILME', 'b'].map(publish).join(''),
      amqp('\x01', `\0\x3c\0\x50\0\0\0\0${bigEndian(3)}\x01`),
    );
    expect(play([...AMQP_START, ...turns], { rejects: true }).passed.callee).toBe(
      [1, 2, 3].map((tag) => textOf(confirmation(1, tag, tag !== 2))).join(''),
    );
  });

  it("adds MySQL's parameter types to the next execution", () => {
    const execute = (rest: string): string => mysql(0, `\x17\x01\0\0\0\0\x01\0\0\0\0${rest}`);
    const turns = dialogue(
      mysql(0, '\x16UPDATE t SET v=?'),
      mysql(1, '\0\x01\0\0\0\0\0\x01\0') + mysql(2, 'def'),
      execute('\x01\xfd\0\x06FAILME'),
      MYSQL_OK,
      execute('\0\x01a'),
    );
    expect(play([...mysqlStart(1 << 24), ...turns], { rejects: true }).passed.caller).toContain(
      execute('\x01\xfd\0\x01a'),
    );
  });

  it('does not report a MongoDB transaction as aborted if it has committed', () => {
    const turns = dialogue(
      mongo({ commitTransaction: 1, autocommit: 0, comment: 'FAILME' }),
      mongo({ ok: 0, code: 256 }, 1),
    );
    expect(play(turns, { rejects: true }).passed.callee).toContain('RetryableWriteError');
  });

  it("never passes a substitute's success on", () => {
    const turns = dialogue('PING\r\nMULTI\r\nEXEC FAILME\r\n', '+PONG\r\n+OK\r\n', TLS, '+OK\r\n');
    expect(play(turns, { rejects: true }).passed.callee).toBe('+PONG\r\n+OK\r\n');
  });
});

it("skips MySQL 8's query attributes", () => {
  const turns = dialogue(
    mysql(0, '\x03\0\x01UPDATE a'),
    MYSQL_OK,
    mysql(0, '\x03\x01\x01\0\x01\xfd\0\x01k\x07plantedUPDATE b'),
    MYSQL_OK,
  );
  expect(play([...mysqlStart(1 << 27), ...turns]).lines).toEqual([
    'connect: ok',
    'UPDATE a: ok',
    'UPDATE b: ok',
  ]);
});

it('distinguishes statements in a transaction that has no BEGIN', () => {
  const shapes = (turns) =>
    new Set(play(turns).calls.flatMap(({ role, shape }) => (role === 'write' ? shape : [])));
  const update = mysql(0, '\x03UPDATE b SET v=1');
  const manual = [mysql(0, '\x03SET autocommit=0'), mysql(1, '\0'.repeat(7))];
  const start = [...mysqlStart(0), ...dialogue(update, MYSQL_OK)];
  expect(shapes([...start, ...dialogue(update, MYSQL_OK)]).size).toBe(1);
  expect(shapes([...start, ...dialogue(...manual, update, MYSQL_OK)]).size).toBe(2);
  const commands = [{ hello: 1 }, { insert: 'c' }, { insert: 'c', autocommit: 0 }];
  expect(shapes(commands.flatMap((one) => dialogue(mongo(one), mongo({ ok: 1 }, 1)))).size).toBe(2);
});
