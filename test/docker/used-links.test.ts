// Two replicas of an application and their database: a run tests the network only if the database
// is a node.

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { buildPayload, describeWithEngine, engine } from './support/engine.ts';

const stack = (image: string): string => `
x-store: &store
  image: ${image}
  volumes: ["./tiny-store.mjs:/store.mjs:ro"]
  tmpfs: [/scratch]
  expose: [8080]
  user: "0"
services:
  app: { <<: *store, entrypoint: node /store.mjs /scratch db other, deploy: { replicas: 2 } }
  db: { <<: *store, entrypoint: node /store.mjs /scratch db own }
  idle: { <<: *store, entrypoint: node /store.mjs /scratch db own }
`;

const CONFIG = `
import { defineConfig, defineSystem, fail, ok } from 'ordeal';
const client = ({ url, addresses, home }) => {
  const ask = async (body, signal) => {
    const target = url(Object.keys(addresses[home])[0]);
    const response = await fetch(target, { method: 'POST', body: JSON.stringify(body), signal });
    if (!response.ok) throw new Error(await response.text());
    return await response.json();
  };
  return { register: {
    read: async (key, { signal }) => (await ask({ key }, signal)).value,
    write: async (key, to, { signal }) => void (await ask({ key, to }, signal)),
    cas: async (key, [from, to], { signal }) =>
      (await ask({ key, from, to }, signal)).refused ? fail('precondition') : ok(),
  } };
};
const system = (name, services) => defineSystem({
  name, client, workloads: ['register'],
  node: { compose: './compose.yaml', services, clientServices: ['app'] },
});
export default defineConfig({
  systems: [system('replicas', ['app']), system('whole', ['app', 'db'])],
});
`;

const REPLICAS = { from: 'app-1', to: 'app-2' };
const PLAN = [
  { id: 'f1', kind: 'partition', at: 1_000, until: 1_700, params: { shape: 'one-node' } },
  // It brings in the relay, and its evidence sends TCP probes between the replicas.
  {
    id: 'f2',
    kind: 'packet',
    at: 2_000,
    until: 2_700,
    targets: { select: 'nodes', nodes: [REPLICAS.from] },
    params: {
      direction: 'out',
      peers: { select: 'nodes', nodes: [REPLICAS.to] },
      effect: { type: 'stall' },
    },
  },
];
const LINKS = [
  { from: 'app-1', to: 'db', ports: [8080] },
  { from: 'app-2', to: 'db', ports: [8080] },
];

describeWithEngine('replicas that connect only to their database', () => {
  let folder = '';
  const ordeal = (...words: string[]) =>
    startOrdeal(words, { DOCKER_HOST: engine().address }, folder);
  const run = async (system: string) => {
    const options = ['--plan', 'plan.json', '--time-limit', '3s', '--rate', '30', '--json'];
    const { stdout, stderr } = await ordeal('run', system, '--liveness', 'none', ...options);
    const outcome = JSON.parse(stdout);
    expect(outcome, stdout + stderr).toHaveProperty('results');
    return outcome;
  };

  beforeAll(async () => {
    folder = temporaryFolder('used-links');
    const image = await ensureNodeImage(engine(), await buildPayload('parrot'), () => undefined);
    copyFileSync(join(root, 'test/cli/fixtures/tiny-store.mjs'), join(folder, 'tiny-store.mjs'));
    writeFileSync(join(folder, 'compose.yaml'), stack(image.tag));
    writeFileSync(join(folder, 'ordeal.config.mjs'), CONFIG);
    writeFileSync(join(folder, 'plan.json'), JSON.stringify(PLAN));
  });

  it('are unknown without the database as a node, also when checked again', async () => {
    const { results, directory } = await run('replicas');
    expect(results.services).toMatchObject({
      links: LINKS,
      withoutFault: ['db', 'idle'],
      withoutRequest: ['idle'],
    });
    expect(results.verdict).toBe('unknown');
    expect(results.doubts.map(({ code }) => code)).toContain('no-used-link-hit');

    const { exitCode, stdout } = await ordeal('check', directory);
    expect(exitCode).toBe(2);
    expect(stdout).toContain('no-used-link-hit');
    expect(stdout).toContain('services that got no request: idle');
  });

  it('have a used link cut with it, and relayed connections keep their ends', async () => {
    const { results } = await run('whole');
    expect(results.services).toMatchObject({ links: LINKS, faultsOnUnusedLinks: ['f2'] });
    expect(results.doubts.map(({ code }) => code)).not.toContain('no-used-link-hit');
  });
});
