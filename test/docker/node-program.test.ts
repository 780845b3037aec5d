// A Node.js program from ordeal.yaml, mounted into the base image.

import { it } from 'vitest';
import { expectUpgradeKeepsData } from '../support/node-program-run.ts';
import { describeWithEngine, engine } from './support/engine.ts';

describeWithEngine('a Node.js program', () => {
  it('keeps its data through an upgrade', () =>
    expectUpgradeKeepsData('docker', { DOCKER_HOST: engine().address }));
});
