// The operator's step of the mysql client, after a member has missed writes and the quorum was lost.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startOrdeal } from '../../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../../support/engine.ts';
import { createProject, loadDeployment, type Variant } from './deployment.ts';
import { buildStandIn } from './stand-in.ts';

export function describeOutage(name: string, variant: Variant, steps: readonly object[]): void {
  describeWithEngine(`the mysql client on ${name}`, { timeout: 600_000 }, () => {
    it('restores a lost quorum without losing a write', async () => {
      for (const image of (await loadDeployment(name)).images) await buildStandIn(engine(), image);
      const folder = join(
        process.env['ORDEAL_TEST_PROJECTS'] ?? temporaryFolder('server'),
        `${name}-${Date.now()}`,
      );
      await createProject(name, folder, variant);
      const plan = [{ id: 's1', kind: 'scenario', at: 0, until: 300_000, params: { steps } }];
      writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
      const line = 'run --plan plan.json --time-limit 5m --rate 20'.split(' ');
      const { exitCode, stdout, stderr } = await startOrdeal(
        line,
        { DOCKER_HOST: engine().address },
        folder,
      );
      expect(exitCode, stderr + stdout).toBe(0);
      expect(stdout).toContain('afterOutage ran');
    });
  });
}
