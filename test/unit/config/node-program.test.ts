// `nodeProgram` in a definition, and `node` in ordeal.yaml.

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nodeProgram } from '../../../src/config/define.ts';
import { loadConfig, registryOf } from '../../../src/config/load-config.ts';
import type { Registry } from '../../../src/registry/registry.ts';
import { mountsFor } from '../../../src/runtime/docker/nodes/node-program.ts';
import type { ServerImplementation } from '../../../src/runtime/implementation.ts';
import { projectWith } from '../../support/project-files.ts';

const PROGRAMS = { 'a.js': '', 'b.js': '' };
const YAML = 'systems:\n  kv:\n    node:\n      program: ./a.js\n      ports: [3000]\n';

function load(text: string): Promise<Registry> {
  return loadConfig(join(projectWith({ ...PROGRAMS, 'ordeal.yaml': text }), 'ordeal.yaml'));
}

function processesOf({ systems }: Registry, version?: string) {
  const implementation = systems.get('kv')?.implementation as ServerImplementation;
  return implementation.node({
    id: 'n2',
    nodes: ['n1', 'n2', 'n3'],
    version,
    runtime: 'sim',
    life: 1,
    options: {},
    host: (id) => `10.0.0.${id.slice(1)}`,
    data: (name) => `/data/${name}`,
  }).processes;
}

it('finds programs next to the config, also those of versions and sidecars', () => {
  const folder = projectWith(PROGRAMS);
  const run = nodeProgram('./a.js');
  const system = {
    name: 'kv',
    node: () => ({ run, ports: { http: 80 }, sidecars: { worker: { run } } }),
    versions: [
      { name: 'v1' },
      { name: 'v2', run: nodeProgram('b.js') },
      { name: 'v3', run: nodeProgram('c.js') },
    ],
  };
  const file = { path: join(folder, 'ordeal.config.ts'), text: "kv\nrun: nodeProgram('c.js')" };
  const registry = registryOf({ systems: [system] }, file);
  const twice = (name: string) => Array(2).fill({ sources: [nodeProgram(join(folder, name))] });
  expect(processesOf(registry)).toMatchObject(twice('a.js'));
  expect(processesOf(registry, 'v2')).toMatchObject(twice('b.js'));
  expect(() => processesOf(registry, 'v3')).toThrow(
    'config.ts:2: kv: nodeProgram: there is no file c.js',
  );
});

it('fills in the placeholders of ordeal.yaml', async () => {
  const registry = await load(`${YAML}      count: 5
      peerFormat: "{id}={host}"
      stopGracePeriod: 1m
      args: ["{id}", "{host}", "{peers}", "{hosts.n3}", "{version}", 7]
      environment: { ALL: "{nodes}", LOG: "{data}/log", MODE: "{options.mode}" }
    options: [{ name: mode, default: 2 }]
    versions: [{ name: v1 }, { name: v2, program: b.js }]`);
  expect(registry.systems.get('kv')?.nodes).toEqual({ default: 5, minimum: 3 });
  expect(processesOf(registry, 'v2')).toMatchObject([
    {
      sources: [{ file: expect.stringMatching(/^\/.*\/b\.js$/) }],
      args: ['n2', '10.0.0.2', 'n1=10.0.0.1,n3=10.0.0.3', '10.0.0.3', 'v2', '7'],
      env: { ALL: 'n1=10.0.0.1,n2=10.0.0.2,n3=10.0.0.3', LOG: '/data/data/log', MODE: '2' },
      stop: { signal: 'SIGTERM', graceMs: 60_000 },
    },
  ]);
});

it.each([
  [/:4:\d+: program: there is no file \.\/c\.js/, YAML.replace('a.js', 'c.js')],
  [/:6:\d+: unknown placeholder \{peer\}/, `${YAML}      args: ["{peer}"]`],
  [/:6:\d+: unknown placeholder \{hosts.n4\}/, `${YAML}      args: ["{hosts.n4}"]`],
  [/:6:\d+: .*expected/, `${YAML}      args: [{id}]`],
  [/:6:\d+: stopGracePeriod: expected a duration/, `${YAML}      stopGracePeriod: long`],
  [/:6:\d+: compose cannot be combined with node/, `${YAML}    compose: x.yaml`],
  [/:6:\d+: .*port 80/, `${YAML}    ready: { http: /, port: 80 }`],
  [
    /:7:\d+: sql needs a database/,
    `${YAML}    actions: { a: { post: / } }\n    checks: { b: { sql: x, noRows: always } }`,
  ],
  [/:2:\d+: kv: expected either compose or node/, 'systems:\n  kv: { summary: x }'],
])('reports %s', async (message, text) => {
  await expect(load(text)).rejects.toThrow(message);
});

it('mounts the package, hoisted dependencies and linked packages, but not their neighbours', () => {
  const folder = projectWith({
    'app/node_modules/a/package.json': '{}',
    'node_modules/@own/b/package.json': '{}',
    'library/package.json': '{}',
    'unrelated/package.json': '{}',
  });
  symlinkSync('../../library', join(folder, 'node_modules/@own/library'));
  const mounts = mountsFor(join(folder, 'app')).filter(({ target }) => target.startsWith(folder));
  const paths = ['app', 'library', 'node_modules'].map((name) => join(folder, name));
  expect(mounts).toEqual(paths.map((path) => ({ target: path, path, isReadOnly: true })));
});
