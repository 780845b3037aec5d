// etcd keeps 5,000 log entries for a lagging member, until the other members restart.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { ordealIn } from '../sensitivity/run-project.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('makes a member of etcd install a snapshot', { timeout: 280_000 }, async () => {
  const folder = temporaryFolder('etcd');
  const command = 'sweep etcd --runtime process --seed 1 --only follower-behind --json';
  const { directory, results } = JSON.parse((await ordealIn(folder, command)).stdout);
  const events = results.runs.flatMap((run) => {
    const text = readFileSync(resolve(folder, directory, run.directory, 'results.json'), 'utf8');
    return (JSON.parse(text).scenarios ?? []).flatMap(({ install }) => install?.event ?? []);
  });
  expect(results.verdict).toBe('valid');
  expect(events).toContainEqual(expect.stringContaining('applying snapshot'));
});
