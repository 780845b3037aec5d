// What is known of databases shows, and what they promise holds: the findings that show soonest,
// each with a control of the same database. In CI without packages to make images of, this fails.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ordeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyRows } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';

/** By database: a finding, a control. */
const known = {
  etcd: ['stale-reads', 'linearizable-reads'],
  // Not `serializable`, which PostgreSQL breaks rarely: docs/findings/postgresql-commit-race.md.
  postgresql: ['write-skew', 'snapshots'],
  redis: ['late-lock', 'one-node'],
} as const;

const page = readFileSync(join(root, 'docs/databases.md'), 'utf8');

describeWithEngine('databases', () => {
  it('are introduced by commands that are tried here', () => {
    const typed = [...page.matchAll(/^npx ordeal run etcd --finding (\S+) +# exits (\d)$/gm)];
    const [finding, control] = known.etcd;
    expect(typed.map(([, name, exitCode]) => [name, exitCode])).toEqual([
      [finding, '1'],
      [control, '0'],
    ]);
  });

  const cases = Object.entries(known).flatMap(([system, [finding, control]]) => [
    { system, name: finding, allowed: [1] },
    // A machine that is busy with other things may leave a fault without evidence.
    { system, name: control, allowed: [0, 2] },
  ]);

  const [finding, control, ...others] = cases;

  it.each([finding, control, ...nightlyRows(...others)])(
    '$system: $name',
    async ({ system, name, allowed }) => {
      const words = ['run', system, '--finding', name, '--runtime', 'docker', '--time-limit', '8s'];
      const finished = await ordeal([...words, '--out', temporaryFolder('databases')], {
        DOCKER_HOST: engine().address,
      });
      expect(allowed, finished.stdout + finished.stderr).toContain(finished.exitCode);
    },
  );
});
