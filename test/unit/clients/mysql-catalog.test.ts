import { expect, it } from 'vitest';
import { mysqlDialect } from '../../../src/clients/changes/mysql-dialect.ts';

it('gives each column of the catalog an alias, without which MySQL 8 changes its case', async () => {
  const columns: string[] = [];
  await mysqlDialect.catalog(async (sql) => {
    for (const [, list] of sql.matchAll(/SELECT (.*?)\s+FROM /gs))
      columns.push(...list.replace(/\(.*\)/g, '').split(','));
    return [];
  });
  expect(columns).toContainEqual(expect.stringContaining('engine'));
  expect(columns.filter((column) => !/ AS \w+$/.test(column))).toEqual([]);
});
