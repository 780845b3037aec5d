// The example of docs/reference/steps.md outside the simulator.

import { expect, it } from 'vitest';
import { runStore } from '../support/store.ts';
import { describeWithEngine, engine } from './support/engine.ts';

describeWithEngine('a login, a flow and pages', () => {
  it.each(['docker', 'process'])('work in the %s runtime', async (runtime) => {
    const { results, leaks, output } = await runStore(
      `--runtime ${runtime} --time-limit 3s --op-timeout 20s --nemesis none`,
      { env: { DOCKER_HOST: engine().address } },
    );
    expect(results?.verdict, output).toBe('valid');
    expect(leaks).toEqual([]);
  });
});
