// Conditional writes and the maintenance command of the S3 client, on a real cluster.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startOrdeal } from '../../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../../support/engine.ts';
import { createProject, loadDeployment } from './deployment.ts';
import { buildStandIn } from './stand-in.ts';

const writes = { await: 'writes' };
/** The run is `unknown` unless the operation succeeds. */
const params = {
  steps: [writes, { race: 'follower' }, writes, writes, writes],
  race: { operation: 'heal-or-vacuum' },
};

export function describeRegister(name: string): void {
  describeWithEngine(`the s3 client on ${name}`, { timeout: 600_000 }, () => {
    it('keeps registers linearizable during maintenance', async () => {
      for (const image of (await loadDeployment(name)).images) await buildStandIn(engine(), image);
      const folder = temporaryFolder('s3');
      await createProject(name, folder);
      const plan = [{ id: 's1', kind: 'scenario', at: 0, until: 240_000, params }];
      writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
      // The command can take only 30 ms, and an operation must be in progress meanwhile.
      const line = 'run --plan plan.json --time-limit 4m --workload register --rate 200';
      const { exitCode, stdout, stderr } = await startOrdeal(
        line.split(' '),
        { DOCKER_HOST: engine().address },
        folder,
      );
      expect(exitCode, stderr + stdout).toBe(0);
      expect(stderr).toContain('heal-or-vacuum');
    });
  });
}
