// What each kind of sync makes durable.

import { describe, expect, it } from 'vitest';
import { WHOLE_FILE } from '../../../../src/runtime/disk/model/ranges.ts';
import { NOT_DATA } from '../../../../src/runtime/disk/statistics.ts';
import { parseEvent } from '../../../../src/runtime/disk/trace/events.ts';
import { createModel, MODELS, textOf } from './support/model.ts';

describe('on ext4', () => {
  it.each([
    ['fsync of an unchanged file', null, false, false],
    ['fdatasync of an overwrite', 0, true, false],
    ['fsync of an overwrite', 0, false, true],
    ['fdatasync of an append', 8192, true, true],
    ['fdatasync of a write into a hole', 4096, true, true],
  ])('commits the journal only if needed: %s', (_, offset, isDataOnly, commits) => {
    const { tree, durable, create, write, crash, contents } = createModel();
    const file = durable('counter', 'old');
    tree.resize(file, 8192);
    tree.sync(file);
    create('other');
    if (offset !== null) write(file, 'new', offset);
    tree.sync(file, { isDataOnly });
    crash();
    expect('other' in contents()).toBe(commits);
  });

  it('persists the data that was written back, and not later writes', () => {
    const { tree, create, write, crash, contents } = createModel();
    const file = create('log', 'one');
    tree.writeBack(file);
    write(file, 'second', 0);
    tree.sync(tree.root);
    expect(textOf(file)).toBe('second');
    crash();
    expect(contents()).toEqual({ log: 'one' });
  });

  it.each([
    [[7], 'new'],
    [[2, 1], 'new'],
    [[2], 'old'],
    [[1], 'old'],
  ])('flushes only an overwrite after sync_file_range with the flags %j', (calls, log) => {
    const { tree, durable, write, crash, contents } = createModel();
    const [file, other] = [durable('log', 'old'), durable('other', '')];
    write(file, 'new and appended', 0);
    for (const flags of calls) tree.syncFileRange(file, WHOLE_FILE, flags);
    tree.sync(other);
    crash();
    expect(contents()).toMatchObject({ log });
  });

  it.each([
    ['within a block', 'punchHole', 4100, 4200, 'new'],
    ['that ends with the file', 'punchHole', 4096, 6000, 'new'],
    ['of a whole block', 'punchHole', 4096, 8192, '\0\0\0'],
    ['that passes the end of the file', 'punchHole', 4096, 6001, '\0\0\0'],
    ['after the end of the file', 'punchHole', 6000, 6100, 'xxx'],
    ['of zeros after the end of the file', 'zeroRange', 6000, 6100, 'new'],
    ['of zeros that passes the end of the file', 'zeroRange', 4096, 6001, 'new'],
  ])('commits a later write only at an edge of a range %s', (_, method, start, end, expected) => {
    const { tree, durable, write, crash, contents } = createModel();
    const file = durable('table', 'x'.repeat(6000));
    tree[method](file, [start, end]);
    write(file, 'new', 5000);
    tree.sync(tree.root);
    crash();
    expect(contents().table.slice(5000, 5003)).toBe(expected);
  });

  it('may keep an overwrite without an earlier removal', () => {
    const seen = Array.from({ length: 24 }, (_, seed) => {
      const { durable, write, unlink, crash, contents } = createModel();
      const file = durable('table', 'old');
      durable('clean', '');
      unlink('clean');
      write(file, 'new', 0);
      crash('partial', seed);
      return contents();
    });
    expect(seen).toContainEqual({ table: 'new', clean: '' });
  });
});

describe.each(MODELS)('in the %s model', (model) => {
  it('syncs only the range of a write with O_DSYNC', () => {
    const { tree, durable, write, crash } = createModel(model);
    const file = durable('log', '.'.repeat(8192));
    write(file, 'far', 4096);
    write(file, 'near', 100);
    write(file, 'head', 0);
    tree.sync(file, { isDataOnly: true, range: [0, 4] });
    crash();
    expect(textOf(file).replaceAll('.', '')).toBe(model === 'ext4' ? 'headnear' : 'head');
  });

  it.each([true, false])('persists an xattr only with fsync (data only: %s)', (isDataOnly) => {
    const { tree, durable, crash } = createModel(model);
    const file = durable('log', 'old');
    tree.setXattrs(file, new Map([['user.a', Buffer.from('1')]]));
    tree.sync(file, { isDataOnly });
    crash();
    expect(file.xattrs.has('user.a')).toBe(!isDataOnly);
  });
});

it.each([
  [
    'sys_sync_file_range(fd: 0xb, offset: 0x1000, nbytes: 5, flags: 7)',
    { call: { fd: 11, range: [4096, 4101], flags: 7 } },
  ],
  [
    'sys_sync_file_range(fd: b, offset: 1000, nbytes: 0, flags: 2)',
    { call: { fd: 11, range: [4096, Infinity], flags: 2 } },
  ],
  ['sys_sync -> 0x0', { type: 'synced-all', thread: 42 }],
  ['sys_syncfs -> 0xfffffffffffffff7', null],
])('parses the trace line %s', (text, event) => {
  const line = `    pool-1 job-7-42      [001] .....  2331.495376: ${text}`;
  expect({ event: parseEvent(line) }).toMatchObject({ event });
});

it('distinguishes write-ahead logs from text logs outside the volumes', () => {
  const data = ['/srv/wal.log', '/srv/logs/commit.log', '/srv/000003.log'];
  const text = ['/srv/firewall.log', '/srv/logs/gc.log.1', '/var/log/wal.log'];
  expect([...data, ...text].filter((path) => NOT_DATA.test(path))).toEqual(text);
});
