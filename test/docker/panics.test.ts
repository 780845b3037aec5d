// A panic in a container is a violation.

import { it } from 'vitest';
import { expectPanicKeepsData } from '../support/panic-run.ts';
import { describeWithEngine, engine } from './support/engine.ts';

describeWithEngine('a server that panics', () => {
  it('makes the run invalid, and keeps its data', () =>
    expectPanicKeepsData('docker', { DOCKER_HOST: engine().address }));
});
