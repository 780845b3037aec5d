import { describe, expect, it } from 'vitest';
import { Catalog, obstaclesOf } from '../../../../src/clients/changes/sql-scope.ts';
import { Background } from '../../../../src/run/points/calls/background.ts';
import { asPlanned } from '../../../../src/run/points/calls/former-names.ts';
import { readDocument, writeDocument } from '../../../../src/runtime/calls/protocols/bson.ts';
import { describeCommand } from '../../../../src/runtime/calls/protocols/mongodb-commands.ts';
import { createCall } from '../../../../src/runtime/calls/protocols/parser.ts';
import { combine, describeSql } from '../../../../src/runtime/calls/protocols/sql.ts';

function callOf(sql: string, dialect = 'postgresql', encoding: BufferEncoding = 'utf8') {
  const isMysql = dialect === 'mysql';
  const bytes = Buffer.from(sql, encoding).toString('latin1');
  return createCall(
    dialect,
    combine(describeSql(bytes, { isMysql, hasBackslashEscapes: isMysql })),
  );
}

const STATEMENTS = {
  all: {
    'insert into # (a) values (1)': 'INSERT INTO #',
    'update # set a = -1': 'UPDATE #',
    'delete from /* a */ # where a = 1': 'DELETE FROM #',
    'with a as (select -1) update # set a = 1': 'UPDATE #',
    'select * from #': 'SELECT FROM #',
    'select a from # t for update': 'SELECT FROM # FOR UPDATE',
    'begin; truncate #': 'BEGIN; TRUNCATE #',
    'truncate table #': 'TRUNCATE #',
    'create table if not exists # (a int)': 'CREATE TABLE #',
    'alter table # add a int': 'ALTER TABLE #',
    'drop table if exists #': 'DROP TABLE #',
    'call #()': 'CALL #',
  },
  postgresql: {
    'update only (#) set a = 1': 'UPDATE #',
    'delete from only #': 'DELETE FROM #',
    'merge into # using b on true': 'MERGE INTO #',
    'lock # in share mode': 'LOCK #',
    'copy # from stdin': 'COPY #',
    'create index concurrently on only # (a)': 'CREATE INDEX #',
  },
  mysql: {
    'insert high_priority ignore # set a = 1': 'INSERT INTO #',
    'replace delayed into # set a = 1': 'REPLACE INTO #',
    'update low_priority ignore # set a = 1': 'UPDATE #',
    'delete quick from #': 'DELETE FROM #',
    'lock tables # write': 'LOCK #',
  },
};
/** As written, as shown, and in the catalog. */
const TABLES = {
  all: [
    ...['tables', 'quick', 'größen', 'Ärzte', '订单', 'voilà', 'i18n_locale'].map((name) => [name]),
    ['tables.orders', 'orders'],
    ['"my shop" . "from"', 'from'],
    ['заказы_2031_04', 'заказы_{id}', 'заказы_2031_04'],
    ['"Order Details"', '"Order Details"', 'Order Details'],
    ['"a""b"', '"a""b"', 'a"b'],
    ['"a; COMMIT"', '{id}', 'a; COMMIT'],
  ],
  postgresql: [
    ...['delayed', 'ignore', 'if', 'exists'].map((name) => [name]),
    ['U&"gr\\00f6\\+0000dfen"', 'größen'],
    ['я'.repeat(40), 'я'.repeat(31)],
  ],
  mysql: [
    ...['only', 'concurrently', '2fa_codes'].map((name) => [name]),
    ['shop.2fa_codes', '2fa_codes'],
    ['`shop`.`Order``s Details`', '"Order`s Details"', 'Order`s Details'],
  ],
};

const catalogOf = (...names: string[]) =>
  new Catalog(names.map((name) => ({ id: name, name, kind: 'table', links: [], code: '' })));

describe.each(['postgresql', 'mysql'])('in %s', (dialect) => {
  it.each([...TABLES.all, ...TABLES[dialect]])('names and finds %s', (...row) => {
    const [written, shown = written, stored = shown] = row;
    for (const [sql, name] of Object.entries({ ...STATEMENTS.all, ...STATEMENTS[dialect] }))
      expect(callOf(sql.replace('#', written), dialect).name, sql).toBe(name.replace('#', shown));
    const { tables } = catalogOf(stored, 'other').scopeOf([`UPDATE ${shown}`]);
    expect(tables.map(({ name }) => name)).toEqual([stored]);
  });
});

it('finds a table whose name arrives in another encoding, and notices a missing one', () => {
  const { name } = callOf('delete from größen', 'mysql', 'latin1');
  expect(obstaclesOf([name, 'UPDATE "a b"'], [catalogOf('größen')])).toEqual([
    'UPDATE "a b" names no permanent table that Ordeal can read',
  ]);
});

it.each([
  ['größen', 'insert größen', 'insert {id}'],
  ['Order Details', 'insert "Order Details"', 'insert {id}'],
  ['fs.files', 'insert fs.files', undefined],
  ['ann@example.test', 'insert {id}', undefined],
  ['a\x1b[2J', 'insert {id}', undefined],
])('names the collection %j', (insert, name, formerName) => {
  const label = describeCommand(readDocument(writeDocument({ insert })));
  expect([label.name, label.formerName]).toEqual([name, formerName]);
});

it.each([
  ['update tables set a = 1', 'UPDATE set', '62cc4b08926a7650'],
  ['select * from tables', 'SELECT', '09a9b664f65c0b88'],
  ['insert into "Order Details" values (1)', 'INSERT INTO {id}', 'be42e38326bdd01c'],
  [
    'begin; delete from größen; delete from höhen; commit',
    'BEGIN; DELETE FROM {id}; COMMIT',
    '2a6f6cecb77ad46e',
  ],
])('keeps the name and shape that a saved plan has for %s', (sql, name, shape) => {
  const call = { from: 'app', to: 'db', ...callOf(sql) };
  const saved = { from: 'app', to: 'db', name, shape };
  const [jobs, unrelated] = [new Background(undefined), [{ ...saved, shape: 'other' }]];
  expect(asPlanned(call, [saved], jobs)).toMatchObject(saved);
  expect(asPlanned(call, [saved, call], jobs)).toBe(call);
  expect(asPlanned(call, unrelated, jobs)).toBe(call);
  jobs.learn(saved, true);
  expect(asPlanned(call, unrelated, jobs)).toMatchObject(saved);
});
