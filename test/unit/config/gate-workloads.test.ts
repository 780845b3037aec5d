// The workloads that a config lists for its gate.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { readYamlConfig } from '../../../src/config/yaml/read-config.ts';
import { image } from '../../../src/library/ordeal.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { gateWorkloadsOf } from '../../../src/spec/gate-workloads.ts';
import { projectWith } from '../../support/project-files.ts';

function fromYaml(list: string) {
  const fields = ['compose: ./compose.yaml', 'client: etcd', 'consistency: serializable'];
  const text = ['systems:\n  db:', ...fields, `gateWorkloads: ${list}`].join('\n    ');
  const folder = projectWith({
    'compose.yaml': 'services: { db: { image: etcd, expose: [2379] } }',
    'ordeal.yaml': text,
  });
  const file = { path: join(folder, 'ordeal.yaml'), text };
  return registryOf(readYamlConfig(file), file);
}

function fromTypeScript(gateWorkloads: readonly string[]) {
  const node = () => ({ run: image('db:1'), ports: { client: 80 } });
  const workloads = ['register', 'set', 'list-append'];
  const system = { name: 'db', node, workloads, gateWorkloads, client: () => ({}) };
  const file = { path: '/ordeal.config.ts', text: 'db\nworkloads\ngateWorkloads' };
  return registryOf({ systems: [{ ...system, consistency: 'serializable' }] }, file);
}

const listed = (registry, request = {}) =>
  gateWorkloadsOf(chooseParts({ system: 'db', ...request }, registry));

it.each([
  ['YAML', () => fromYaml('[set, list-append]')],
  ['TypeScript', () => fromTypeScript(['set', 'list-append'])],
])('gives each workload its part of the guarantee (%s)', (_, registry) => {
  expect(listed(registry()).map(({ workload, settings }) => [workload.name, settings])).toEqual([
    ['set', undefined],
    ['list-append', { consistency: ['serializable'] }],
  ]);
});

it.each([
  ['[set, sett]', "ordeal.yaml:6: db: gateWorkloads: 'sett' is not among the system's workloads"],
  ['[bank]', "ordeal.yaml:6: db: gateWorkloads: 'bank' is not among the system's workloads"],
  ['[set, set]', /ordeal\.yaml:6.*gateWorkloads: expected a list without duplicates/],
  ['[]', /ordeal\.yaml:6.*gateWorkloads/],
])('refuses %s', (list, message) => {
  expect(() => listed(fromYaml(list))).toThrow(message);
});

it('refuses an unknown name in TypeScript', () => {
  expect(() => listed(fromTypeScript(['sett']))).toThrow(
    /ordeal\.config\.ts:3.*'sett' is not among/,
  );
});

it('refuses a flag that only an unlisted workload supports', () => {
  expect(() => listed(fromTypeScript(['set']), { consistency: ['pram'] })).toThrow(
    '--consistency is not supported by the workloads of the gate: set',
  );
});
