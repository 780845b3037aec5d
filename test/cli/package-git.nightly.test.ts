// The package when it is installed from a git URL.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { at, createCheckout, install, installTarball, sharedTarball } from '../support/tarball.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { installed } from './support/package.ts';

const folder = temporaryFolder('package');
const checkout = join(folder, 'checkout');
const project = join(folder, 'from-tarball');
const gitProject = join(folder, 'from-git');
/** Paths in the tarball. */
let packed: readonly string[] = [];
/** The only commit of `checkout`. */
let commit = '';

beforeAll(async () => {
  commit = await createCheckout(checkout);
  packed = (await sharedTarball()).paths;
  await Promise.all([
    installTarball(project),
    install(gitProject, `git+${pathToFileURL(checkout)}`),
  ]);
}, 600_000);

it('the git install has the same files as the tarball', () => {
  const files = readdirSync(join(gitProject, 'node_modules/ordeal'), {
    recursive: true,
    withFileTypes: true,
  })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name).split('/node_modules/ordeal/')[1]);
  expect(files.sort()).toEqual([...packed].sort());
  expect(installed('dist/cli.mjs', gitProject)).toBe(installed('dist/cli.mjs', project));
});

describe('the installed package', () => {
  const hasEtcd = isThere('etcd', 'an installed package against etcd');

  it("records the commit that it was built from, when installed from 'a git URL'", () => {
    expect(JSON.parse(installed('dist/build.json', gitProject))).toEqual({ commit });
  });

  it.runIf(hasEtcd)(
    'finds stale reads in etcd with the command, and none in the control',
    async () => {
      const words = ['--no', 'ordeal', 'run', 'etcd', '--finding'];
      const finding = await at(gitProject, 'npx', [...words, 'stale-reads'], 1);
      expect(finding.stdout).toMatch(/^invalid .*stale-read: /s);
      const control = await at(gitProject, 'npx', [...words, 'linearizable-reads'], 0);
      expect(control.stdout).toMatch(/^valid /);
    },
  );
});
