// Hunts on a real swarm of one node: every task is a machine of its own as far as it can tell, and
// all go on from one corpus.

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ordeal } from '../cli/support/ordeal.ts';
import { huntCampaign } from '../support/hunt-campaign.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { canStartEngines, OwnEngine } from './support/own-engine.ts';

describe.runIf(canStartEngines())('hunts on a swarm', () => {
  const folder = temporaryFolder('swarm-hunt');
  const engine = new OwnEngine(folder, `ordeal-${process.pid.toString(36)}-h`);
  const corpus = join(folder, 'corpus');
  const path = join(folder, 'hunt.yaml');
  beforeAll(async () => {
    writeFileSync(path, huntCampaign);
    await engine.makeNetwork();
    await engine.start();
    await engine.docker('swarm', 'init', '--advertise-addr', '127.0.0.1');
  });
  afterAll(() => engine.stop());

  const submit = (shared: string, ...more: string[]) =>
    ordeal(
      [
        ...['submit', 'swarm', path, '--shards', '2', '--deadline', '4m', '--json'],
        ...['--corpus', shared, '--out', join(folder, 'runs'), ...more],
      ],
      { DOCKER_HOST: engine.host },
    );

  it('need a folder that the nodes have', { timeout: 400_000 }, async () => {
    const { exitCode, stderr } = await submit(join(folder, 'missing'), '--attempts', '1');
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(/shard 1\/2: task rejected: .*missing/);
  });

  it('share a corpus, and bring home what they find', { timeout: 400_000 }, async () => {
    mkdirSync(corpus);
    // One after the other, so that the second has something to read.
    const { exitCode, stdout, stderr } = await submit(corpus, '--together', '1');
    expect(exitCode, stderr).toBe(1);
    const { hunted, groups } = JSON.parse(stdout);
    expect(hunted).toMatchObject({ hunts: 3, corpus: { read: 1, written: 3, damaged: 0 } });
    expect(readdirSync(join(corpus, 'raft-kv'))).toHaveLength(2);
    const [found] = groups;
    expect(found.signature).toBe('snapshot-bank bank/wrong-total');
    const replay = await ordeal(['replay', join(folder, 'runs', found.directory)]);
    expect(replay.exitCode, replay.stderr).toBe(1);
  });
});
