// A corpus skips a passed seed only while the program and its configuration stay the same.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { registryFor } from '../../../src/registry/open.ts';
import { Corpus } from '../../../src/search/corpus.ts';
import { CorpusFolder } from '../../../src/search/corpus-folder.ts';
import { openCorpus } from '../../../src/search/open-corpus.ts';
import { projectWith } from '../../support/project-files.ts';
import { runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const spec = runSpec({ system: 'shop', runtime: 'sim', seed: 1, nodes: 1 });
const compose = (mode: string): string =>
  `services: { app: { image: node, command: node /app/a.js ${mode}, volumes: [./app:/app], expose: [80] } }`;
const FILES = {
  'ordeal.yaml': `systems:
    shop:
      compose: compose.yaml
      actions: { add: { post: /, body: { id: "{id}" } } }
      checks: { kept: { exactlyOnce: add, get: / } }`,
  'compose.yaml': compose('safe'),
  'app/a.js': 'require("store")',
  'app/node_modules/store/package.json': '{"version": "1"}',
};

/** Seed 1 passes, and seed 2 fails. */
function hunt(corpus: Corpus): void {
  for (const verdict of ['valid', 'invalid'] as const)
    corpus.add(corpus.next(spec), { verdict, signature: 'lost', text: '' });
  corpus.flush();
}

async function corpusIn(folder: string, options = {}): Promise<CorpusFolder> {
  const registry = await registryFor(['shop'], join(folder, 'ordeal.yaml'));
  const context = { version: '1', registry, ...options };
  return openCorpus(join(folder, 'corpus'), { spec, roughness: 'swarm' }, context);
}

const firstSeeds = (corpus: Corpus): number[] => [corpus.next(spec).seed, corpus.next(spec).seed];

it.each([
  ['hunt.log', [2, 3], ''],
  ['app/a.js', [2, 1], ''],
  ['app/migrations/1.sql', [2, 1], ''],
  ['app/node_modules/store/package.json', [2, 1], '{"version": "2"}'],
  ['compose.yaml', [2, 1], compose('fast')],
  ['app/node_modules/store/index.js', [2, 1], ''],
  ['client.js', [2, 1], ''],
])('after a change of %s, a hunt begins with the seeds %j', async (name, seeds, text) => {
  const folder = projectWith(FILES);
  const open = async (): Promise<Corpus> => new Corpus(await corpusIn(folder));
  hunt(await open());
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
  expect(firstSeeds(await open())).toEqual(seeds);
});

it('takes only the failures from a corpus that did not record the software', () => {
  const path = temporaryFolder('corpus');
  hunt(new Corpus(new CorpusFolder(path, 'a')));
  expect(firstSeeds(new Corpus(new CorpusFolder(path, 'a', 'hash')))).toEqual([2, 1]);
});

it('names a change, and skips the seeds only as long as it is accepted', async () => {
  const folder = projectWith(FILES);
  hunt(new Corpus(await corpusIn(folder)));
  writeFileSync(join(folder, 'notes.md'), '');
  const accepted = await corpusIn(folder, { acceptChanges: true });
  expect(firstSeeds(new Corpus(accepted))).toEqual([2, 3]);
  expect(accepted.limits).toEqual([
    { code: 'software-changed', text: expect.stringContaining('notes.md changed') },
  ]);
  expect(firstSeeds(new Corpus(await corpusIn(folder)))).toEqual([2, 1]);
});
