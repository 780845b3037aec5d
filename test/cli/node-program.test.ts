// A Node.js program from ordeal.yaml. test/docker runs the same test in containers.

import { it } from 'vitest';
import { expectUpgradeKeepsData } from '../support/node-program-run.ts';

it.each(['sim', 'process'])('keeps its data through an upgrade in the %s runtime', (runtime) =>
  expectUpgradeKeepsData(runtime),
);
