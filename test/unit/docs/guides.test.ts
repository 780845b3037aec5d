// The guides stay short enough to read, and each config in them loads.

import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadConfig } from '../../../src/config/load-config.ts';
import { root } from '../../support/imports.ts';
import { yamlBlocksOf } from '../../support/page-commands.ts';
import { projectWith } from '../../support/project-files.ts';

const pagesIn = (folder: string): string[] =>
  readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);

/** As `wc -w` counts them, including code and the bars of tables. */
const wordsIn = (page: string): number =>
  readFileSync(join(root, page), 'utf8').trim().split(/\s+/).length;

it.each([
  ['the manual', 158_500, globSync('docs/**/*.md', { cwd: root })],
  ['the README', 900, ['README.md']],
  ['the cluster guide', 12_000, pagesIn('docs/clusters')],
  ['the application guide', 6_000, pagesIn('docs/applications')],
])('%s has at most %i words', (_name, limit, pages) => {
  expect(pages.reduce((sum, page) => sum + wordsIn(page), 0)).toBeLessThanOrEqual(limit);
});

const STORE = { image: 'store', expose: [8080, 9000] };
const POSTGRES = { image: 'postgres', expose: [5432, 8008] };
const ETCD = { image: 'etcd' };
const COMPOSE = JSON.stringify({
  services: {
    ...{ kv1: STORE, kv2: STORE, kv3: STORE, proxy: STORE, app: STORE, db: POSTGRES },
    ...{ pg1: POSTGRES, pg2: POSTGRES, pg3: POSTGRES, etcd1: ETCD, etcd2: ETCD, etcd3: ETCD },
    haproxy: { image: 'haproxy', expose: [5000] },
  },
});

const firstSystemOf = (page: string) => Object.values(parse(yamlBlocksOf(page)[0]).systems)[0];
const cluster = firstSystemOf('docs/clusters/describe.md');
const samplesOf = (page: string, base) => yamlBlocksOf(page).map((text) => ({ page, text, base }));

it.each([
  ...['start', 'describe', 'clients-and-guarantees', 'scenarios'].flatMap((name) =>
    samplesOf(`docs/clusters/${name}.md`, cluster),
  ),
  ...samplesOf('docs/clusters/kubernetes.md', cluster).slice(0, 1),
  ...samplesOf('README.md', cluster),
  ...samplesOf('docs/applications/rules.md', firstSystemOf('docs/applications/rules.md')),
])('sample %# of $page loads', async ({ text, base }) => {
  const sample = parse(text);
  // A sample without `systems` has further fields of the guide's first system.
  const config = sample.systems ? sample : { systems: { mine: { ...base, ...sample } } };
  const folder = projectWith({
    'compose.yaml': COMPOSE,
    'docker-compose.yml': COMPOSE,
    'ordeal.yaml': JSON.stringify(config),
    'client.py': '',
  });
  const { systems } = await loadConfig(join(folder, 'ordeal.yaml'));
  expect([...systems.keys()]).toContain(Object.keys(config.systems)[0]);
});
