// The fault states of Ordeal's file system, as programs see them through the kernel.

import { readFileSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { link, open, readdir, unlink } from 'node:fs/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import type { DiskState } from '../../../src/runtime/abilities/disks.ts';
import { canMount, useDisk } from './support/mounted.ts';

describe.runIf(canMount())('a mounted volume', () => {
  const { call, mount, nextNotice, python, reach, start } = useDisk();
  let path: string;
  const at = (name: string) => reach(`${path}/${name}`);
  const read = (name = 'log') => readFileSync(at(name), 'latin1');
  const append = (text: string, name = 'log') => writeFileSync(at(name), text, { flag: 'a' });
  const setState = (state: DiskState) => call('setState', [path], state);
  const counts = () => call('counts', [path]);
  const cutPower = () => call('cutPower', [path], 'lost');
  const sync = async (name = 'log') => {
    const file = await open(at(name));
    await file.sync().finally(() => file.close());
  };

  beforeEach(async () => {
    path = await mount();
    append('old');
    await call('checkpoint', false);
  });

  it("drops the kernel's pages, sizes and names at a power loss", async () => {
    append('one', 'same-size');
    await sync('same-size');
    writeFileSync(at('same-size'), 'two', { flag: 'r+' });
    append('new');
    append('x', 'unsynced');
    expect([read(), read('same-size'), read('unsynced')]).toEqual(['oldnew', 'two', 'x']);
    expect(await cutPower()).toMatchObject({ lostBytes: 7, fileCount: 3, lostOperations: 1 });
    expect(statSync(at('log')).size).toBe(3);
    expect([read(), read('same-size')]).toEqual(['old', 'one']);
    expect(() => read('unsynced')).toThrow('ENOENT');
  });

  it('keeps a mapping of a killed process only up to its last msync', async () => {
    const script = `memory = mmap.mmap(os.open('log', os.O_RDWR), 0)
memory[:] = b'one'; memory.flush(); memory[:] = b'two'; os.kill(os.getpid(), 9)`;
    await expect(start(path, script)).rejects.toMatchObject({ signal: 'SIGKILL' });
    expect(read()).toBe('two');
    await cutPower();
    expect(read()).toBe('one');
  });

  it('persists only the range of an msync', async () => {
    const script = `file = os.open('log', os.O_RDWR)
os.write(file, b'o' * 4 * PAGE); os.fsync(file)
memory = mmap.mmap(file, 3 * PAGE, offset=PAGE)
os.pwrite(file, b'n' * 4 * PAGE, 0); memory.flush(PAGE, 1)`;
    await python(path, script);
    await cutPower();
    expect(read().replace(/(.)\1{4095}/g, '$1')).toBe('oono');
  });

  it.each(['os.O_SYNC', 'os.O_DSYNC', 'os.O_DIRECT | os.O_DSYNC'])(
    'syncs once for a write with %s',
    async (flags) => {
      await python(path, `write_file('log', ${flags}, aligned(b'x' * PAGE))`);
      expect(await counts()).toMatchObject({ syncs: 1 });
      await cutPower();
      expect(read()).toBe('x'.repeat(4096));
    },
  );

  it('syncs all of a write with O_DSYNC that needs several requests', async () => {
    await python(path, "write_file('log', os.O_DSYNC, b'x' * 3_000_000)");
    expect(await cutPower()).toMatchObject({ unsyncedBytes: 0 });
  });

  it.each([
    ['syncfs in a child process', "os.system('sync -f .')", 'new'],
    ['syncfs and a close', 'libc.syncfs(file); os.close(file)', 'new'],
    [
      'syncfs of a directory and a close',
      "fd = os.open('.', 0); libc.syncfs(fd); os.close(fd)",
      'new',
    ],
    [
      'syncfs of another file system and a close',
      "fd = os.open('/dev/shm', 0); libc.syncfs(fd); os.close(fd)",
      'old',
    ],
    ['syncfs of another file system in a child process', "os.system('sync -f /dev/shm')", 'old'],
    ['a failed syncfs', 'libc.syncfs(-1)', 'old'],
    ['sync_file_range alone', 'sync_file_range(file)', 'old'],
    ['sync_file_range and a close', "sync_file_range(file); os.close(file); sync_path('.')", 'new'],
    [
      'sync_file_range on another file system',
      "sync_file_range(os.open(sys.executable, 0)); sync_path('.')",
      'old',
    ],
  ])('applies %s in program order', async (_, calls, durable) => {
    await python(
      path,
      `file = os.open('log', os.O_RDWR); os.write(file, b'new'); ${calls}; write_file('log', 0, b'later')`,
    );
    expect(await cutPower()).not.toHaveProperty('untraced');
    expect(read()).toBe(durable);
  });

  it.each([
    ['libc.syncfs(file)', true],
    ['os.fsync(file); libc.syncfs(file)', undefined],
  ])('notes whether %s relies on a traced call', async (calls, relied) => {
    await python(
      path,
      `file = os.open('log', os.O_RDWR); os.write(file, b'new'); ${calls}; os.write(file, b'!')`,
    );
    expect((await cutPower()).reliedOnSyncAll).toBe(relied);
  });

  it('clears the set-user-ID bit when the owner changes', async () => {
    await python(path, "os.chmod('log', 0o4755); os.chown('log', 1, 1)");
    expect(statSync(at('log')).mode & 0o7777).toBe(0o755);
  });

  it.each(['flock', 'lockf'])('excludes another process with %s', async (lock) => {
    const script = `import fcntl
def lock(): fcntl.${lock}(os.open('log', os.O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB)
lock()
if os.fork() == 0:
  try: lock()
  except OSError as error: os._exit(error.errno)
  os._exit(0)
result = errno.errorcode.get(os.WEXITSTATUS(os.wait()[1]))`;
    expect(await python(path, script)).toBe('EAGAIN');
  });

  it('lists a directory that needs several replies', async () => {
    const names = Array.from({ length: 300 }, (_, index) => String(index).padEnd(200, 'x'));
    for (const name of names) append('', name);
    expect((await readdir(at(''))).sort()).toEqual([...names, 'log'].sort());
  });

  it('completes a slow sync', async () => {
    await setState({ syncDelayMs: 20 });
    append('new');
    await sync();
    await cutPower();
    expect(read()).toBe('oldnew');
    expect(await counts()).toMatchObject({ syncs: 1, slowed: 1 });
  });

  it('serves others during a slow sync, and lets its caller be killed', async () => {
    await setState({ syncDelayMs: 3_600_000 });
    append('new');
    const syncing = start(path, "sync_path('log')");
    await expect.poll(counts, { timeout: 60_000 }).toMatchObject({ slowed: 1 });
    expect(read()).toBe('oldnew');
    syncing.child.kill('SIGKILL');
    await expect(syncing).rejects.toMatchObject({ signal: 'SIGKILL' });
    await cutPower();
    expect(read()).toBe('old');
  });

  it('fails reads, also of cached pages of an open file', async () => {
    const file = await open(at('log'));
    try {
      await file.read({ position: 0 });
      await setState({ readFailPercent: 100 });
      await expect(file.read({ position: 0 })).rejects.toThrow('EIO');
    } finally {
      await file.close();
    }
    await setState({});
    expect(read()).toBe('old');
  });

  it('shows damage in a cached file', async () => {
    expect(read()).toBe('old');
    const damage = await call('damage', [path], { type: 'bit-flip', files: ['log'] }, 1);
    expect(damage).toMatch(/^one bit at offset \d of log$/);
    expect(read()).not.toBe('old');
  });

  it('fails writes only to the files that match', async () => {
    await link(at('log'), at('backup'));
    await unlink(at('backup'));
    await setState({ writeFailPercent: 100, files: ['l*'] });
    expect(() => append('new')).toThrow('EIO');
    append('new', 'other');
    expect([read(), read('other')]).toEqual(['old', 'new']);
    expect(await counts()).toMatchObject({ failedWrites: 1 });
  });

  it.each([
    [false, 'oldnew'],
    [true, 'old\0\0\0'],
  ])('repeats a failed sync with dropsPages %s', async (dropsPages, durable) => {
    append('new');
    await setState({ syncFailPercent: 100, dropsPages });
    await expect(sync()).rejects.toThrow('EIO');
    await setState({});
    await sync();
    expect(read()).toBe('oldnew');
    await cutPower();
    expect(read()).toBe(durable);
    expect(await counts()).toMatchObject({ syncs: 2, failed: 1 });
    expect(await call('failedSyncs', [path])).toEqual([{ path: 'log', count: 1 }]);
  });

  it('refuses new data when it is full, but lets a program free space', async () => {
    await setState({ full: true });
    expect(() => append('new')).toThrow('ENOSPC');
    expect(() => append('', 'other')).toThrow('ENOSPC');
    expect(statfsSync(at('')).bavail).toBe(0);
    const range = 'ctypes.c_long(0), ctypes.c_long(2)';
    await python(path, `checked(libc.fallocate(os.open('log', os.O_RDWR), 3, ${range}))`);
    expect(read()).toBe('\0\0d');
    await unlink(at('log'));
    await setState({});
    append('new');
    expect(read()).toBe('new');
  });

  it('keeps nothing at a lying sync', async () => {
    await setState({ syncLiePercent: 100 });
    append('new');
    await sync();
    await cutPower();
    expect(read()).toBe('old');
    expect(await counts()).toMatchObject({ lied: 1 });
  });

  it.each([
    [false, 'old'],
    [true, 'oldnew'],
  ])('holds the next sync when armed with keepsData %s', async (keepsData, durable) => {
    append('new');
    const notice = nextNotice();
    await call('arm', [path], 'n1', keepsData);
    const syncing = start(path, "sync_path('log')");
    expect(await notice).toEqual({ syncing: 'n1' });
    syncing.child.kill('SIGKILL');
    await expect(syncing).rejects.toMatchObject({ signal: 'SIGKILL', stdout: '' });
    await cutPower();
    expect(read()).toBe(durable);
  });
});
