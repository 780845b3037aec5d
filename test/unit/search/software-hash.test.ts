// A corpus skips a passed seed only while the program and its configuration stay the same.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { registryFor } from '../../../src/registry/open.ts';
import { Corpus } from '../../../src/search/corpus.ts';
import { CorpusFolder, openCorpus } from '../../../src/search/corpus-folder.ts';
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

const firstSeeds = (corpus: Corpus): number[] => [corpus.next(spec).seed, corpus.next(spec).seed];

it.each([
  ['out/1/history.jsonl', [2, 3], ''],
  ['app/a.js', [2, 1], ''],
  ['app/migrations/1.sql', [2, 1], ''],
  ['app/node_modules/store/package.json', [2, 1], '{"version": "2"}'],
  ['compose.yaml', [2, 1], compose('fast')],
  ['client.js', [2, 1], ''],
])('after a change of %s, a hunt begins with the seeds %j', async (name, seeds, text) => {
  const folder = projectWith(FILES);
  const open = async (): Promise<Corpus> => {
    const registry = await registryFor(['shop'], join(folder, 'ordeal.yaml'));
    return new Corpus(
      openCorpus(join(folder, 'corpus'), { spec, roughness: 'swarm' }, '1', registry),
    );
  };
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

it.each([
  ["a user's program", 'hash', 1, true],
  ['a bundled system', undefined, 1, false],
  ['a retried failure', 'hash', 2, false],
  ['other seeds', 'hash', 9, false],
])('notes the undetectable changes only if they matter: %s', (_, software, seed, isNoted) => {
  const path = temporaryFolder('corpus');
  hunt(new Corpus(new CorpusFolder(path, 'a', software)));
  const folder = new CorpusFolder(path, 'a', software);
  const corpus = new Corpus(folder);
  for (let run = 0; run < 2; run++) corpus.next({ ...spec, seed });
  expect(folder.note).toEqual(isNoted ? expect.stringContaining('node_modules') : null);
});
