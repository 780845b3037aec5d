// The file system's process avoids its own mounts, and one that hangs on them can be removed.

import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { builtFile } from '../../../src/base/built-files.ts';
import { ownerName } from '../../../src/base/host/owner.ts';
import { DAEMON_ENVIRONMENT, DiskClient, mountLabel } from '../../../src/runtime/disk/client.ts';
import { findCommand } from '../../../src/runtime/host/host-tools.ts';
import { abortHungDisk, tryLocalMount } from '../../../src/runtime/process/local-disk.ts';
import { lineOf, startDetached } from '../../../src/runtime/process/namespace.ts';
import { removeOrphans } from '../../../src/runtime/process/orphans.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { stateOf } from '../support/processes.ts';
import { canMount, useDisk } from './support/mounted.ts';

/** This pid, with another start time. */
const DEAD_OWNER = ownerName().replace(/\d+(?=\/\d*$)/, '1');

/** The real daemon, made to send a request to its own mount. */
async function startHung(run: string, owner: string) {
  const path = temporaryFolder('volume');
  const preload = join(temporaryFolder('preload'), 'hang.cjs');
  writeFileSync(
    preload,
    `process.on('SIGUSR2', () => {
    console.log('{}');
    require('fs').statfsSync(${JSON.stringify(path)});
  });`,
  );
  const child = startDetached(
    ['unshare', '--mount', process.execPath, '-r', preload, builtFile('disk.mjs'), mountLabel(run)],
    { ...DAEMON_ENVIRONMENT, ORDEAL_RUN: run, ORDEAL_OWNER: owner },
  );
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await abortHungDisk(run);
  });
  const client = new DiskClient(lineOf(child, 'exited'));
  await client.call('mount', [{ path, label: '', seed: 1 }], 'ext4');
  // Waits until the connection is initialised.
  rmSync(`/proc/${child.pid}/root${path}/absent`, { force: true });
  child.kill('SIGUSR2');
  await new Promise((resolve) => client.onNotice(resolve));
  return { pid: child.pid, exited };
}

/** Replaces `mount` with one that passes another type to the kernel. */
function mountAs(type: string): void {
  const folder = temporaryFolder('tools');
  const script = `#!/bin/bash\nexec ${findCommand('mount')} "\${@/#fuse.ordeal/${type}}"\n`;
  writeFileSync(join(folder, 'mount'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
}

describe.runIf(canMount())('the process of the file system', () => {
  const healthy = useDisk();

  it('passes the trial power loss if mount drops the subtype', async () => {
    mountAs('fuse');
    await expect(tryLocalMount([])).resolves.toBeUndefined();
  });

  it('refuses to import a directory from its own mount', async () => {
    const path = `${await healthy.mount()}/inner`;
    const mounting = healthy.call('mount', [{ path, label: '', seed: 1 }], 'ext4');
    await expect(mounting).rejects.toThrow('is already mounted');
  });

  it('is removed when it hangs, unless its run is alive', async () => {
    mountAs('fuse');
    const file = healthy.reach(`${await healthy.mount()}/log`);
    // They have the same label.
    const run = `hung-${process.pid}`;
    const dead = await startHung(run, DEAD_OWNER);
    const live = await startHung(run, ownerName());
    const { removed, failed } = await removeOrphans();
    expect(failed).toEqual([]);
    expect(removed).toContainEqual({ kind: 'process', name: String(dead.pid), run });
    await dead.exited;
    expect(stateOf(live.pid)).toBe('S');
    writeFileSync(file, 'data');
    expect(readFileSync(file, 'utf8')).toBe('data');
  });
});
