// Cells of the sensitivity test in containers and local processes, where a client can be a program.
// test/installed/cluster.test.ts has two more cells in Docker.

import { it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { nightlyTest } from '../support/tiers.ts';
import { expectInvalid, expectValid, runVariants } from './matrix.ts';

describeWithEngine('in Docker', () => {
  const env = () => ({ DOCKER_HOST: engine().address });

  it('a failed assertion is invalid', () =>
    expectInvalid('failed-assertion', 'functions --rate 20 --stop-on-violation', 'docker', env()));
});

nightlyTest.each(['deposed-leader-reads', 'wedged-after-restart', 'stops-applying'] as const)(
  'in local processes, %s is invalid',
  (flaw) => expectInvalid(flaw, 'program --rate 20', 'process'),
);

nightlyTest('in local processes, a correct store is valid', async () =>
  expectValid(await runVariants(['refuses'], 'program --rate 20', 'process')),
);
