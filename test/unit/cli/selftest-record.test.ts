// What a self-test measured stays in its file, whatever is measured next.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  addToRecord,
  type FindingRow,
  readRecord,
  withRow,
  withTables,
} from '../../../src/cli/selftest-record.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const row: FindingRow = {
  ...{ system: 'etcd', finding: 'stale-reads', violation: 'linearizable/nonlinearizable' },
  ...{ version: '3.4.23', runs: 1, confirmed: 1, unknown: 0, seconds: [20] },
};

describe('the record of self-tests', () => {
  it('has planted bugs and findings side by side', () => {
    const path = join(temporaryFolder('record'), 'record.json');
    expect(readRecord(path)).toEqual({});
    addToRecord(path, { tables: [] });
    addToRecord(path, { findings: [row] });
    expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ tables: [], findings: [row] });
  });

  it('has one row for a finding, and another once it is known to show something else', () => {
    const later = { ...row, runs: 2 };
    expect(withRow([row], later)).toEqual([later]);
    const other = { ...row, violation: null };
    expect(withRow([row], other)).toEqual([row, other]);
  });

  it('keeps the tables of systems that were not measured again', () => {
    const tables = [{ system: 'a' }, { system: 'b' }];
    const again = { system: 'a', rows: [] };
    const fresh = { system: 'c', rows: [] };
    expect(withTables(tables, [fresh, again])).toEqual([again, { system: 'b' }, fresh]);
  });

  it('is refused where it is something else', () => {
    const path = join(temporaryFolder('record'), 'record.json');
    writeFileSync(path, 'no record');
    expect(() => readRecord(path)).toThrow(`${path} cannot be read`);
  });
});
