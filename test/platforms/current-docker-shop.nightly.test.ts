// examples/shop on a remote Docker of Debian unstable.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { copyShop } from '../docker/support/shop.ts';
import { describeWithBox } from './support/box.ts';
import { currentDocker, expectExit, OVER_TCP } from './support/current-docker.ts';

describeWithBox('on the current Docker', () => {
  const { machine, folder } = currentDocker();

  it('the shop is valid, and invalid with a bug, over TCP', async () => {
    const cwd = await folder('shop');
    await copyShop(machine.engine, cwd);
    const config = join(cwd, 'ordeal.yaml');
    const text = readFileSync(config, 'utf8');
    writeFileSync(config, text.replace('atLeastOnce: order', '$&\n        within: 15s'));
    await machine.box.run(['chown', '-R', 'tester', cwd]);
    const run = (SHOP_BUG) =>
      machine.ordeal(['run', '--seed', '1'], {
        ...OVER_TCP,
        cwd,
        env: { ...OVER_TCP.env, SHOP_BUG },
      });
    expectExit(await run('none'), 0, /^valid /m);
    expectExit(await run('lost-message'), 1, /confirmed-by-mail/);
  }, 600_000);
});
