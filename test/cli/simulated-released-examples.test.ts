// The examples of every release still pass.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  ETCD_CONFIGS,
  expectPass,
  extractReleases,
  NOT_RUN,
  SIMULATED_EXAMPLES,
  SIMULATED_PAGES,
  versionsOf,
} from '../support/released-configs.ts';
import { tier } from '../support/tiers.ts';

const IN_FULL_TIER = /^(1eb1e10 examples\/full.yaml|1362ddd examples\/my-raft)$/;

const releases = extractReleases();
const rows = versionsOf(SIMULATED_EXAMPLES, releases).filter(
  ({ release, path }) => tier === 'nightly' || IN_FULL_TIER.test(`${release} ${path}`),
);

it.each(rows)('$path of $release passes $command', expectPass);

it('accounts for every example and every config of a page', () => {
  const frozen = [...releases.values()].flatMap((folder) =>
    ['examples', 'pages']
      .filter((kind) => existsSync(join(folder, kind)))
      .flatMap((kind) => readdirSync(join(folder, kind)).map((name) => `${kind}/${name}`)),
  );
  const run = [...SIMULATED_EXAMPLES, ...SIMULATED_PAGES, ...ETCD_CONFIGS].map(({ path }) => path);
  expect(new Set(frozen)).toEqual(new Set([...run, ...Object.values(NOT_RUN).flat()]));
});
