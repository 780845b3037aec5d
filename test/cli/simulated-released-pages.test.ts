// The configs in the pages of every release still pass, with their default faults.

import { it } from 'vitest';
import { expectPass, SIMULATED_PAGES, versionsOf } from '../support/released-configs.ts';
import { tier } from '../support/tiers.ts';

const IN_FULL_TIER = ['pages/business-rules-1.yaml'];
const configs = SIMULATED_PAGES.filter(
  ({ path }) => tier === 'nightly' || IN_FULL_TIER.includes(path),
);

it.each(versionsOf(configs))('$path of $release passes', expectPass);
