// Where the tasks of `ordeal check` run, and how they end.

import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { InterruptedError } from '../../../src/base/errors.ts';
import { needsIsolation } from '../../../src/cli/check/tasks/isolation.ts';
import { outOfMemoryReason } from '../../../src/cli/check/tasks/memory-limit.ts';
import { runTasks } from '../../../src/cli/check/tasks/run-tasks.ts';
import { readOptions } from '../../../src/cli/command.ts';
import { checkOptions } from '../../../src/cli/options/check.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder('check-tasks');
const [MIB, GIB] = [2 ** 20, 2 ** 30];

function file(name: string, content: Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

it('isolates a history that is large for the budget, also if it is compressed', async () => {
  const plain = file('plain', Buffer.alloc(100_000));
  for (const path of [plain, file('packed', gzipSync(Buffer.alloc(100_000)))]) {
    expect(await needsIsolation([path], 8 * MIB, GIB)).toBe(false);
    expect(await needsIsolation([path], 4 * MIB, GIB)).toBe(true);
    expect(await needsIsolation([path, path], 8 * MIB, GIB)).toBe(true);
  }
  truncateSync(plain, 33 * MIB);
  expect(await needsIsolation([plain], 64 * GIB, 64 * GIB)).toBe(true);
});

it('isolates standard input, and any history if the heap is below the budget', async () => {
  expect(await needsIsolation(['-'], GIB, 4 * GIB)).toBe(true);
  expect(await needsIsolation([file('empty', Buffer.alloc(0))], GIB, 100 * MIB)).toBe(true);
});

it('distinguishes running out of memory from other crashes', () => {
  expect(outOfMemoryReason({ signal: 'SIGKILL', stderr: '' }, GIB)).toMatch(/was killed/);
  expect(outOfMemoryReason({ signal: 'SIGSEGV', stderr: '' }, GIB)).toBeNull();
  expect(outOfMemoryReason({ signal: null, stderr: 'TypeError: x' }, GIB)).toBeNull();
});

it('reports an interruption instead of the result of the interrupted task', async () => {
  const controller = new AbortController();
  const task = { name: 'a', paths: [], run: async () => controller.abort() };
  const request = { names: ['a'], options: readOptions(checkOptions, { memory: '1MiB' }) };
  const results = runTasks({ unit: 'file', tasks: [task] }, request, {}, controller.signal);
  await expect(results.next()).rejects.toEqual(
    new InterruptedError({ message: 'interrupted after 0 of 1 file' }),
  );
});
