// A Node.js program from ordeal.yaml. test/docker runs the same test in containers.

import { it } from 'vitest';
import { expectAssertionSurvivesKill } from '../support/assertion-run.ts';
import { expectUpgradeKeepsData } from '../support/node-program-run.ts';

it.each(['sim', 'process'])('keeps its data through an upgrade in the %s runtime', (runtime) =>
  expectUpgradeKeepsData(runtime),
);

it.each(['sim', 'process'])('reports an assertion from before a kill in %s', (runtime) =>
  expectAssertionSurvivesKill(runtime),
);
