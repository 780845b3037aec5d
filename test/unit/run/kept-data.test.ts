// The copy of the nodes' data that `--keep-data` makes.

import { readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import { KeptData } from '../../../src/run/stored/kept-data.ts';
import { withoutProjectFiles } from '../../../src/runtime/docker/storage/container-data.ts';
import { localDataFiles } from '../../../src/runtime/observation/data-files.ts';
import { projectWith } from '../../support/project-files.ts';

it('leaves out links, and a file with a secret that spans two chunks', async () => {
  const source = projectWith({ 'wal/1': 'entry', users: `${'\0'.repeat(65_530)}correct-horse` });
  symlinkSync(join(source, 'wal'), join(source, 'link'));
  const directory = projectWith({});
  const warnings: string[] = [];
  const data = new KeptData(directory, {
    secrets: new Secrets({ values: ['correct-horse'], names: [] }),
    signal: new AbortController().signal,
    observer: { warning: (text) => void warnings.push(text) },
  });
  await data.save('n1', localDataFiles(source));
  data.keep();
  expect(readdirSync(join(directory, 'data/n1'), { recursive: true })).toEqual(['wal', 'wal/1']);
  expect(warnings).toContain('--keep-data: left out 1 file with secrets: n1/users');
  data.discard();
  expect(readdirSync(directory)).toEqual([]);
});

it("leaves out the project's files in a copied bind mount", async () => {
  const mounts = [{ target: '/app', copyOf: projectWith({ '.env': 'KEY=1' }) }];
  const files = ['/app/.env', '/app/wal', '/apps/.env'].map((path) => ({ path, content: [] }));
  const kept = [];
  for await (const { path } of withoutProjectFiles(files, mounts)) kept.push(path);
  expect(kept).toEqual(['/app/wal', '/apps/.env']);
});
