// The workloads that a suite defines itself do not change the campaigns of earlier releases.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planCampaign } from '../../../src/campaign/plan.ts';
import { readCampaignFile } from '../../../src/campaign/read-file.ts';
import { planContext } from '../../../src/cli/campaign/spec.ts';
import { registryOfWorkload } from '../../../src/cli/check/check-run.ts';
import { command } from '../../../src/config/define.ts';
import { registryOf, withSuites } from '../../../src/config/load-config.ts';
import { systemNamed, workloadNamed } from '../../../src/registry/named.ts';
import { bundled, offeredWorkloads } from '../../../src/registry/registry.ts';
import { loadSuite, suiteNames } from '../../../src/registry/suites.ts';
import etcd from '../../../suites/etcd/ordeal.config.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { slowTest } from '../../support/tiers.ts';

const suites = await withSuites(['etcd', 'nats']);

function cellsOf(fields: object, registry = suites): readonly string[] {
  const path = join(temporaryFolder('opt-in'), 'campaign.yaml');
  const matrix = { nemeses: 'none', runtimes: 'process', seeds: 1, ...fields };
  writeFileSync(path, JSON.stringify({ name: 'nightly', matrix }));
  const { plan } = planCampaign(readCampaignFile(path), planContext('1.0.0', registry));
  return plan.cells.map(({ spec }) => `${spec.system} ${spec.workload}`);
}

const cases = [
  [
    'etcd',
    'revisions',
    ['register', 'list-append', 'lock', 'lease', 'fenced-register', 'watch', 'set'],
  ],
  ['nats', 'streams', ['set']],
] as const;

it.each(cases)('a campaign of %s runs %s only if it is named', (systems, name, released) => {
  expect(cellsOf({ systems })).toEqual(released.map((each) => `${systems} ${each}`));
  expect(cellsOf({ systems, workloads: name })).toEqual([`${systems} ${name}`]);
  expect(offeredWorkloads(systemNamed(systems, suites), suites)).toEqual([...released, name]);
});

it.each(cases)("%s does not take over a user's workload named %s", (suite, name) => {
  const { node, client, options } = etcd.systems[0];
  const config = {
    systems: [{ name: 'mine', node, client, options, workloads: [name] }],
    workloads: [{ ...suites.workloads.get(name), summary: 'my own' }],
  };
  const registry = registryOf(config, { path: import.meta.filename, text: '' }, suites);
  expect(workloadNamed(name, systemNamed('mine', registry), registry).summary).toBe('my own');
  expect(cellsOf({ systems: ['mine', suite], workloads: [name, 'set'] }, registry)).toEqual([
    `mine ${name}`,
    `${suite} set`,
  ]);
});

slowTest('no suite replaces a bundled workload, or that of another suite', async () => {
  const loaded = await Promise.all(suiteNames.map(loadSuite));
  const added = loaded.flatMap(({ config }) => config.workloads ?? []);
  const names = [...bundled.workloads.values(), ...added].map(({ name }) => name);
  expect(names).toEqual([...new Set(names)]);
});

function configWith(system: string, workload: string, isDefined = true): string {
  const path = join(temporaryFolder('opt-in'), 'ordeal.config.mjs');
  const definition = `{
    name: '${workload}', summary: 'my own', promise: 'it responds', create() {},
    operations: { ping: { summary: 'pings', key: false, takes: null, gives: null } },
  }`;
  const node = JSON.stringify({ run: command('server'), ports: { client: 80 } });
  writeFileSync(
    path,
    `export default {
      systems: [{ name: '${system}', node: () => (${node}), client() {}, workloads: ['${workload}'] }],
      workloads: [${isDefined ? definition : ''}],
    };`,
  );
  return path;
}

it.each(cases)('a stored run of %s is checked by the %s that it ran', async (system, workload) => {
  const checkedBy = async (source: object | undefined, config: string | null) => {
    const registry = await registryOfWorkload({ spec: { system, workload }, source }, config);
    return registry.workloads.get(workload);
  };
  const source = { file: 'ordeal.config.mjs', sha256: '' };
  const ofSuite = suites.workloads.get(workload);
  expect((await checkedBy(source, configWith(system, workload))).summary).toBe('my own');
  expect(await checkedBy(source, configWith(system, workload, false))).toBe(ofSuite);
  expect(await checkedBy(undefined, configWith('mine', workload))).toBe(ofSuite);
  for (const config of [null, configWith(system, 'other'), configWith('mine', 'other')])
    await expect(checkedBy(source, config)).rejects.toThrow('was defined in ordeal.config.mjs');
});
