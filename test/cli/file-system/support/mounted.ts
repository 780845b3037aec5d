// Mounts Ordeal's file system for a test file, and runs Python programs on it.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, beforeAll } from 'vitest';
import type { CrashModel } from '../../../../src/runtime/faults.ts';
import {
  type LocalDisk,
  localDiskCapability,
  startLocalDisk,
} from '../../../../src/runtime/process/local-disk.ts';
import { cannotTest, isRoot, isThere } from '../../../support/requirements.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const PRELUDE = `import json, os, sys
sys.path.insert(0, sys.argv[1])
os.chdir(sys.argv[2])
from sequences import *
result = None`;

export function canMount(): boolean {
  const untested = 'the file system';
  if (!isRoot(untested)) return false;
  return localDiskCapability().available
    ? isThere('python3', untested)
    : cannotTest(untested, 'FUSE is unavailable', 'provide /dev/fuse, and install mount');
}

/** Call it within `describe`. */
export function useDisk() {
  let disk: LocalDisk;
  beforeAll(async () => {
    disk = await startLocalDisk(`test-${process.pid}`);
  });
  afterAll(() => disk.release());
  const call: LocalDisk['client']['call'] = (method, ...args) => disk.client.call(method, ...args);
  const start = (directory: string, script: string) => {
    const code = `${PRELUDE}\n${script}\nprint(json.dumps(result))`;
    const [program, ...words] = [...disk.enter, 'python3', '-B', '-c', code];
    const options = { maxBuffer: 2 ** 26 };
    return promisify(execFile)(program, [...words, import.meta.dirname, directory], options);
  };
  return {
    call,
    start,
    reach: (path: string) => disk.reach(path),
    nextNotice: () => new Promise((resolve) => disk.client.onNotice(resolve)),
    /** Returns the script's variable `result`. */
    python: async (directory: string, script: string) =>
      JSON.parse((await start(directory, script)).stdout),
    async mount(model: CrashModel = 'ext4'): Promise<string> {
      const path = temporaryFolder('volume');
      await call('mount', [{ path, label: '', seed: 1 }], model);
      return path;
    },
  };
}
