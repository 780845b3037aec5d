// A Node.js program from ordeal.yaml, mounted into the base image.

import { it } from 'vitest';
import { expectAssertionSurvivesKill } from '../support/assertion-run.ts';
import { expectUpgradeKeepsData } from '../support/node-program-run.ts';
import { describeWithEngine, engine } from './support/engine.ts';

describeWithEngine('a Node.js program', () => {
  it('keeps its data through an upgrade', () =>
    expectUpgradeKeepsData('docker', { DOCKER_HOST: engine().address }));

  it('reports an assertion from before a kill', () =>
    expectAssertionSurvivesKill('docker', { DOCKER_HOST: engine().address }));
});
