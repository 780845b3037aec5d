// From `ordeal init` to a finding, with no edit: asynchronous Patroni on the Kubernetes API.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, zstdDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { serverLab } from './support/server-lab.ts';

isThere('micromamba', 'Kubernetes');

function contentOf(path) {
  const bytes = readFileSync(path);
  if (path.endsWith('.gz')) return gunzipSync(bytes);
  return path.endsWith('.zst') ? zstdDecompressSync(bytes) : bytes;
}

describeWithBox('the gate of deployed pods', { timeout: 600_000 }, () => {
  const { box, pathOf, read, ordeal, expectNoNamespace } = serverLab('patroni');

  it('finds that asynchronous Patroni loses writes, and leaves no namespace or password', async () => {
    const init = await ordeal('init patroni.yaml --context lab --host-pid');
    expect(init.exitCode, init.all).toBe(0);
    // The budget ends before the test's timeout, so that a failure shows the sweep's output.
    const sweep = await ordeal(
      'sweep --level scenarios --only leader-isolated --bail --budget 8m --json',
    );
    expect(sweep.exitCode, sweep.all).toBe(1);
    const { violations } = JSON.parse(sweep.stdout).results;
    const lost = violations.find(({ id }) => id === 'lost-write');
    expect(lost?.advice.join(), JSON.stringify(violations)).toMatch('synchronous_mode');

    const passwords = read('patroni.yaml').match(/lab-(superuser|replication)-\w+/g);
    expect(passwords).toHaveLength(2);
    // The box's home and temporary directory has Ordeal's journals.
    const stored = [pathOf(), join(box.folder, 'tmp')]
      .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name));
    for (const secret of passwords.flatMap((password) => [password, btoa(password)])) {
      expect(init.all + sweep.all).not.toContain(secret);
      const leaks = stored.filter((path) => contentOf(path).includes(secret));
      expect(leaks.filter((path) => path !== pathOf('patroni.yaml'))).toEqual([]);
    }
    // A broken module in the lab's image makes pg_rewind fail, and each run then waits for the old primary.
    const logs = stored.filter((path) => /\/nodes\/n\d\.log$/.test(path)).map(contentOf);
    expect(logs.length).toBeGreaterThanOrEqual(3);
    expect(logs.join().match(/could not load library.*/)).toBeNull();
    await expectNoNamespace();
  });
});
