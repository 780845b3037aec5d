// Unpacks the archives in test/fixtures/released, and runs today's commands on them.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listRuns } from '../../../src/run/stored/stored-run.ts';
import { root } from '../../support/imports.ts';
import { openCheckout } from '../../support/public-surface/checkout.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const today = await openCheckout(root);

export const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** The folder of a new copy of an archive, which a test may change. */
export function extract(name) {
  const parent = temporaryFolder('released');
  execFileSync('tar', [
    'xzf',
    join(root, 'test/fixtures/released', `${name}.tar.gz`),
    '-C',
    parent,
  ]);
  return join(parent, name);
}

export function unpack(name) {
  const folder = extract(name);
  const out = join(folder, 'runs');
  return {
    folder,
    out,
    runs: listRuns(out).map((directory) => ({
      directory,
      test: readJson(directory, 'test.json'),
      results: readJson(directory, 'results.json'),
    })),
    /** The document that the release printed with `--json`. */
    printed: (file) => readJson(folder, 'json', `${file}.json`),
    ordeal: (...words) => today.ordeal(...words, '--out', out),
    serving: (use) => today.serving(out, use),
  };
}
