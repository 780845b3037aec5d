// The workloads that a suite defines itself do not change the campaigns of earlier releases.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planCampaign } from '../../../src/campaign/plan.ts';
import { readCampaignFile } from '../../../src/campaign/read-file.ts';
import { planContext } from '../../../src/cli/campaign/spec.ts';
import { registryOf, withSuites } from '../../../src/config/load-config.ts';
import { systemNamed, workloadNamed } from '../../../src/registry/named.ts';
import { offeredWorkloads } from '../../../src/registry/registry.ts';
import etcd from '../../../suites/etcd/ordeal.config.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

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
