// When the volumes of a cluster cannot replace a first start.

import { expect, it } from 'vitest';
import { takeSnapshot } from '../../../../src/runtime/docker/storage/take-snapshot.ts';

it('takes no snapshot of what a failed optional job left behind', async () => {
  const servers = [
    { id: 'db', exitCode: null, volumes: ['data'] },
    { id: 'seed', exitCode: 1, volumes: [] },
  ];
  const services = { helpers: ['seed'], jobs: { seed: {} }, optionalHelpers: ['seed'] };
  expect(await takeSnapshot({ servers, services })).toBeNull();
});
