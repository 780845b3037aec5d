// Observations of a Compose service that is not a node.

import { expect, it } from 'vitest';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { outsideStore } from '../support/outside-store.ts';
import { tier } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';

describeWithEngine('a service outside the nodes', () => {
  it.each(tier === 'nightly' ? ['1', '0'] : ['1'])(
    'is observed with ORDEAL_TUNNEL=%s',
    async (tunnel) => {
      const { tag: image } = await ensureNodeImage(engine(), findPayload(), () => undefined);
      const command = ['node', '-p', "fs.readFileSync('/data/ids', 'utf8')"];
      const checks = { file: { exactlyOnce: 'order', service: 'store', command } };
      const { exitCode, stdout, stderr } = await startOrdeal(
        'run --runtime docker --seed 1 --time-limit 1s --nemesis none'.split(' '),
        { DOCKER_HOST: engine().address, ORDEAL_TUNNEL: tunnel },
        outsideStore({ image, checks }),
      );
      expect(exitCode, stdout + stderr).toBe(0);
    },
  );
});
