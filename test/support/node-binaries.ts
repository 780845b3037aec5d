// The other versions of Node.js on which the simulator is tested. .ci/run provides them.

import { delimiter } from 'node:path';
import { cannotTest } from './requirements.ts';

const { ORDEAL_TEST_NODE_BINARIES: binaries, ORDEAL_TEST_TIER: tier } = process.env;
if (binaries === undefined && tier !== 'fast') {
  const remedy = 'list their binaries in it, or use .ci/run, which installs them';
  cannotTest('other versions of Node.js', 'ORDEAL_TEST_NODE_BINARIES is not set', remedy);
}

export const otherNodeBinaries = (binaries ?? '').split(delimiter).filter(Boolean);
