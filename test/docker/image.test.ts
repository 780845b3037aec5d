// The image that nodes run, what was found out about this machine, and a bundled system in it from
// start to leader.

import { appendFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createRealClock } from '../../src/base/clock.ts';
import { randomSeed } from '../../src/base/random.ts';
import { withThrowaway } from '../../src/runtime/docker/containers/throwaway.ts';
import { checkDocker } from '../../src/runtime/docker/doctor.ts';
import { removeAll } from '../../src/runtime/docker/engine/removal.ts';
import { commitImage } from '../../src/runtime/docker/images/commit-image.ts';
import { findHostFiles } from '../../src/runtime/docker/images/host-files.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import type { Connection } from '../../src/runtime/types.ts';
import type { NodeAccess } from '../../src/system/node-access.ts';
import { findSystem } from '../../systems/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { newRunId } from './support/cluster.ts';
import { buildPayload, describeWithEngine, engine } from './support/engine.ts';
import { specFor } from './support/spec.ts';

describeWithEngine('the node image', () => {
  it('is built from what is here, and found again', async () => {
    const payload = await buildPayload('parrot');
    appendFileSync(payload.agentFile, `\n// ${randomSeed()}\n`);
    const said: string[] = [];
    const built = await ensureNodeImage(engine(), payload, (text) => said.push(text));
    try {
      expect(said.length).toBeGreaterThan(0);
      said.length = 0;
      const found = await ensureNodeImage(engine(), payload, (text) => said.push(text));
      expect(found).toEqual(built);
      expect(said).toEqual([]);
      const { Config: config } = await engine().docker.getImage(built.id).inspect();
      expect(config.Labels).toMatchObject({ 'dev.ordeal.image': '1' });
    } finally {
      expect(await removeAll(engine(), [{ kind: 'image', name: built.tag }])).toEqual([]);
    }
  });

  it('is probed again on request, if it records a tool as missing that now works', async () => {
    const payload = await buildPayload('parrot');
    appendFileSync(payload.agentFile, `\n// ${randomSeed()}\n`);
    const ensure = (options?) => ensureNodeImage(engine(), payload, () => undefined, options);
    const { id, tag, facilities } = await ensure();
    const drop = { works: false, reason: 'no such module' };
    const outdated = JSON.stringify({ ...facilities, found: { ...facilities.found, drop } });
    const changes = [`LABEL dev.ordeal.facilities=${Buffer.from(outdated).toString('base64url')}`];
    const made = await withThrowaway(engine(), 'a test', { Image: id }, (container) =>
      commitImage(container, tag, changes),
    );
    try {
      expect((await ensure()).facilities.found.drop).toEqual(drop);
      await ensure({ recheck: true });
      expect((await ensure()).facilities.found.drop).toEqual(facilities.found.drop);
    } finally {
      for (const name of [tag, made, id]) await removeAll(engine(), [{ kind: 'image', name }]);
    }
  });

  it('knows the tools that this machine has', async () => {
    const payload = await buildPayload('parrot');
    const { facilities } = await ensureNodeImage(engine(), payload, () => undefined);
    const files = findHostFiles();
    expect(facilities.found.faketime.works).toBe(files.faketime !== null);
    const hasIptables = [...files.commands.keys()].some((name) => name.endsWith('-restore'));
    expect(facilities.found.drop.works).toBe(hasIptables);
    if (!facilities.found.netem.works) expect(facilities.found.netem.reason).not.toBe('');
  });
});

describeWithEngine('the doctor', () => {
  it('looks at engine, tools, disk and leftovers, with a remedy for all that is not well', async () => {
    const checks = await checkDocker({ payload: await buildPayload('parrot') });
    expect(checks.map((check) => check.name)).toEqual([
      'Docker engine',
      'connections to nodes',
      'iptables',
      'iptables statistic',
      'iptables redirect',
      'tc netem',
      'tc htb',
      'libfaketime',
      'packet faults',
      'storage faults in containers',
      'clock faults in containers',
      'Docker disk',
      'leftovers',
    ]);
    expect(checks[0]).toEqual({
      name: 'Docker engine',
      state: 'ok',
      text: `${engine().version}, API ${engine().apiVersion}, at ${engine().address}`,
    });
    for (const check of checks) {
      expect(check.text).not.toBe('');
      expect(check.state === 'ok' || check.remedy !== '').toBe(true);
    }
  });

  it('says where a runtime cannot be built instead of breaking off', async () => {
    const payload = { hostFile: '/nowhere/host.mjs', agentFile: '/nowhere/agent.mjs' };
    const checks = await checkDocker({ payload });
    expect(checks.find((check) => check.state === 'failed')).toMatchObject({
      name: 'sandboxes',
      text: expect.stringContaining('ENOENT'),
    });
    expect(checks.at(-1)?.name).toBe('leftovers');
  });

  it('speaks of local processes where there is no engine', async () => {
    const search = { found: false, reason: 'no engine', remedy: 'install one' } as const;
    expect(await checkDocker({ search })).toEqual([
      {
        name: 'Docker engine',
        state: 'limited',
        text: 'no engine; runs use local processes',
        remedy: 'install one',
      },
    ]);
  });
});

function accessBy(connection: Connection): NodeAccess {
  const endpoint = () => Promise.reject(new Error('it speaks in messages'));
  const { node } = connection;
  const common = { node, nodes: [node], clock: createRealClock(), options: {} };
  return {
    ...common,
    connect: async () => connection,
    endpoint,
    isListening: endpoint,
    execute: endpoint,
    setProcess: endpoint,
  };
}

describeWithEngine('a bundled system', () => {
  it('runs in containers as it is', async () => {
    const system = findSystem('raft-kv');
    if (system === undefined) throw new Error('raft-kv is not there');
    const runtime = createDockerRuntime({ engine: engine(), payload: await buildPayload('real') });
    const nodes = ['n1', 'n2', 'n3'];
    const directory = temporaryFolder('run');
    const spec = {
      ...specFor(nodes, directory, newRunId()),
      system: 'raft-kv',
      implementation: system.implementation,
    };
    const cluster = await runtime.start(spec, new AbortController().signal);
    try {
      const connections = await Promise.all(
        nodes.map((node) => cluster.messages.connect('c1', node)),
      );
      await expect
        .poll(
          async () => {
            const statuses = await Promise.all(
              connections.map(async (connection) => {
                return [connection.node, await system.status(accessBy(connection), 1_000)] as const;
              }),
            );
            return system.isReady(new Map(statuses));
          },
          { timeout: 20_000 },
        )
        .toBe(true);
      for (const connection of connections) connection.close();
    } finally {
      expect(await cluster.stop()).toEqual([]);
    }
  });
});
