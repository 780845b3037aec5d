// etcd issue 20271: a member cannot restart if it was defragmented while it applied a snapshot.
// Without a delay, the race is over before a fault that a log line triggers can begin.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runIn } from '../sensitivity/run-project.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const on = (...nodes) => ({ select: 'nodes', nodes });
const cut = ['n1', 'n2'].flatMap((peer) => [
  { from: 'n3', to: peer },
  { from: peer, to: 'n3' },
]);
const PLAN = [
  { kind: 'partition', at: 500, until: 12_000, params: { shape: 'links', cut } },
  // A restart discards the log entries that etcd keeps for a lagging member.
  { kind: 'kill', at: 7_000, until: 7_500, targets: on('n1', 'n2') },
  {
    ...{ kind: 'delay-functions', at: 8_000, until: 28_000, targets: on('n3') },
    // applySnapshot calls it after replacing the database file, and before switching to the new one.
    params: { functions: ['(*lessor).Recover'], delayMs: 500 },
  },
  {
    ...{ kind: 'own', at: 8_000, until: 28_000, targets: { select: 'there' } },
    params: { name: 'defragment', value: null },
    moment: 'enters (*lessor).Recover',
  },
  { kind: 'kill', at: 29_000, until: 29_500, targets: on('n3') },
].map((fault, index) => ({ id: `f${index + 1}`, ...fault }));

const SETTINGS = `name: 'etcd-own',
  recoverWithin: '15s',
  nemeses: [{
    name: 'defragment',
    inject: (node, { signal }) => driver.maintenance.defragment(node, signal),
  }],`;

it('defragments a member of etcd while it applies a snapshot', { timeout: 280_000 }, async () => {
  const folder = temporaryFolder('etcd');
  cpSync(join(root, 'suites/etcd'), folder, { recursive: true });
  const config = join(folder, 'ordeal.config.ts');
  writeFileSync(config, readFileSync(config, 'utf8').replace("name: 'etcd',", SETTINGS));
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(PLAN));
  const run = await runIn(
    folder,
    'etcd-own --runtime process --option snapshot-count=20 --rate 40 --plan plan.json --time-limit 32s',
  );
  expect(run.verdict, run.description).toBe('invalid');
  expect(run.summaries).toMatch(/n3.*snapshot/);
});
