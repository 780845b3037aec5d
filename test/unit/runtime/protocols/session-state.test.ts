import { describe, expect, it } from 'vitest';
import { dialogue, play, type Turn } from './conversation.ts';
import { MYSQL_OK, mongo, mysql, mysqlStart, POSTGRES_START, postgres } from './messages.ts';

const lastCall = (turns: readonly Turn[]) => play(turns).calls.at(-1)!;
const errorOf = (turns: readonly Turn[], error?: 'read-only') =>
  play(turns, { rejects: true, error }).passed.callee;

describe('PostgreSQL', () => {
  /** Queries, and between them the server's transaction status. */
  const session = (script: string): Turn[] => [
    ...POSTGRES_START,
    ...script
      .split(' | ')
      .map(
        (part): Turn =>
          part.length === 1
            ? ['callee', postgres('Z', part)]
            : ['caller', postgres('Q', `${part}\0`)],
      ),
  ];
  const failing = (script: string): Turn[] => [
    ...session(`${script} -- FAILME`),
    ['callee', postgres('E', 'Minjected by Ordeal\0\0')],
  ];

  it.each([
    ['update t', false],
    ['begin | T | update t', true],
    ['begin | update t', true],
    ['begin | T | create table t', true],
    ['begin | T | update t; commit', false],
    ['begin | T | commit; begin; update t', false],
    ['begin | T | commit | update t', false],
    ['begin | commit | T | update t', false],
    ["begin | T | prepare transaction 'a'", false],
    ['begin | T | select pg_advisory_lock(1)', false],
  ])('%s: in a transaction: %s', (script, expected) => {
    expect(lastCall(session(script)).isInTransaction).toBe(expected);
  });

  it.each([
    ['begin | T | update t', '57P01'],
    ['begin isolation level repeatable read | T | update t', '57P01'],
    ['begin isolation level serializable | T | update t', '40001'],
    ['begin isolation level serializable | T | select * from t', '57P01'],
    ['begin isolation level serializable | T | commit | I | begin | T | update t', '57P01'],
    ['begin | T | set transaction isolation level serializable | T | update t', '40001'],
    ["set default_transaction_isolation = 'serializable' | I | begin | T | update t", '40001'],
  ])('%s: COMMIT gets %s', (script, code) => {
    expect(errorOf(failing(`${script} | T | commit`))).toContain(code);
  });

  it('injects no error into an aborted transaction', () => {
    for (const sql of ['update t', 'commit'])
      expect(lastCall(session(`begin | T | update t | E | ${sql}`)).canFail).toBe(false);
  });

  it('turns read-only for writes, unless the transaction has already written', () => {
    const scripts = ['update t', 'select * from t', 'select f()', 'begin | update t | update t'];
    expect(scripts.filter((each) => lastCall(session(each)).canTurnReadOnly)).toEqual(['update t']);
    expect(errorOf(failing('insert into t'), 'read-only')).toContain(
      '25006\0Mcannot execute INSERT in',
    );
  });
});

describe('MySQL', () => {
  const FLAGS = { 'autocommit off': '\0', idle: '\x02', open: '\x03' };
  const session = (state: string, ...queries: string[]): Turn[] => [
    ...mysqlStart(0),
    ...dialogue(mysql(0, '\x03do 1'), mysql(1, `\0\0\0${FLAGS[state]}\0\0\0`)),
    ...queries.map((sql): Turn => ['caller', mysql(0, `\x03${sql}`)]),
  ];

  it.each([
    ['idle', ['update t'], false],
    ['open', ['update t'], true],
    ['autocommit off', ['update t'], true],
    ['open', ['truncate t'], false],
    ['open', ['call p()'], false],
    ['open', ['update t; begin'], false],
    ['autocommit off', ['update t; set autocommit = 1'], false],
    ['open', ['commit', 'update t'], false],
  ])('%s, %j: in a transaction: %s', (state, queries, expected) => {
    expect(lastCall(session(state, ...queries)).isInTransaction).toBe(expected);
  });

  it('leaves the transaction after a real deadlock', () => {
    const rest = dialogue('', mysql(1, '\xff\xbd\x04'), mysql(0, '\x03update t'));
    expect(lastCall([...session('open', 'update t'), ...rest]).isInTransaction).toBe(false);
  });

  it.each([
    ['insert into t', 'Lock wait timeout', undefined],
    ['select * from t for update', 'Lock wait timeout', undefined],
    ['select * from t', 'interrupted', undefined],
    ['commit', 'interrupted', undefined],
    ['insert into t', '--read-only', 'read-only'],
  ] as const)('%s gets "%s"', (sql, text, error) => {
    expect(errorOf([...session('open', `${sql} # FAILME`), ['callee', MYSQL_OK]], error)).toContain(
      text,
    );
  });
});

describe('Redis', () => {
  const pipeline = (...commands: string[]): string => ['PING', ...commands, ''].join('\r\n');

  it('is in a transaction between MULTI and EXEC', () => {
    const { calls } = play(dialogue(pipeline('DEL a', 'MULTI', 'DEL b', 'EXEC', 'DEL c')));
    expect(calls.filter((call) => call.isInTransaction).map(({ name }) => name)).toEqual(['DEL b']);
  });

  it('refuses the rest of a pipeline while busy, but no later command', () => {
    const turns = dialogue(
      pipeline('SADD orders FAILME', 'SADD index 1'),
      '+PONG\r\n-ERR\r\n-ERR\r\n',
      'DEL a\r\n',
    );
    const { passed } = play(turns, { rejects: true });
    expect(passed.caller.match(/SADD|DEL/g)).toEqual(['DEL']);
    expect(passed.callee.match(/-BUSY/g)).toHaveLength(2);
  });

  it.each([
    ['BZPOPMIN a 0', true],
    ['XREADGROUP GROUP a b STREAMS c >', true],
    ['EVAL redis.call("del","a") 0', true],
    ['EVAL redis.call("get","a") 0', false],
    ['PUBLISH a b', false],
    ['JSON.GET a', false],
  ])('%s: refused by a replica: %s', (command, expected) => {
    expect(lastCall(dialogue(pipeline(command))).canTurnReadOnly).toBe(expected);
  });

  it('still serves the reads of a pipeline while read-only', () => {
    const turns = dialogue(pipeline('DEL FAILME', 'GET a'), '+PONG\r\n-ERR\r\n:1\r\n');
    expect(errorOf(turns, 'read-only')).toMatch(/-READONLY .*\r\n:1/);
  });
});

it.each([
  [{}, null],
  [{ txnNumber: 1 }, ['RetryableWriteError']],
  [{ txnNumber: 1, autocommit: 0 }, ['TransientTransactionError']],
])("labels MongoDB's NotWritablePrimary for %j with %j", (fields, labels) => {
  const turns = dialogue(mongo({ insert: 'FAILME', ...fields }), mongo({ ok: 1 }, 1));
  expect(lastCall(turns)).toMatchObject({
    canTurnReadOnly: true,
    isInTransaction: 'autocommit' in fields,
  });
  expect(errorOf(turns, 'read-only')).toContain('NotWritablePrimary');
  expect(errorOf(turns, 'read-only').match(/[A-Z]\w+Error/g)).toEqual(labels);
});
