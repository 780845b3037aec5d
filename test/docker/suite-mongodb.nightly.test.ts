// A recipe and a control of the MongoDB suite on a real replica set. Its nodes are local processes,
// because Debian has no MongoDB package to build an image from.

import { describe, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { expectAnomaly, expectValidUnderFaults } from './support/recipes.ts';

const TOOLS = ['mongod', 'ip', 'iptables', 'nsenter', 'unshare'];
const hasTools = TOOLS.every((program) => isThere(program, 'the MongoDB suite'));

describe.runIf(hasTools)('the MongoDB suite', () => {
  it('finds that a failover rolls back writes with w:1', async () => {
    await expectAnomaly('mongodb --finding lost-writes', 'set-full/lost-element', 'process');
  });

  it('passes majority writes', async () => {
    await expectValidUnderFaults('mongodb --finding majority-writes', 'process');
  });
});
