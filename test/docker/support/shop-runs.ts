// Runs a copy of examples/shop in containers.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll } from 'vitest';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { engine } from './engine.ts';
import { copyShop } from './shop.ts';

/** Orders that are acknowledged while the mailer is down are never confirmed, without an outbox. */
const PLAN = JSON.stringify([
  {
    id: 'f1',
    kind: 'kill',
    at: 1_000,
    until: 4_000,
    targets: { select: 'nodes', nodes: ['mailer'] },
  },
]);

/** Copies the shop before the tests of the enclosing group. `config` is its original ordeal.yaml. */
export function preparedShop() {
  const shop = { folder: '', config: '' };
  const run = (bug, text, plan = PLAN, timeLimit = '5s') => {
    writeFileSync(join(shop.folder, 'ordeal.yaml'), text);
    const words = [
      'run',
      '--time-limit',
      timeLimit,
      '--rate',
      '30',
      '--op-timeout',
      '10s',
      '--plan',
      plan,
      '--json',
    ];
    return startOrdeal(words, { DOCKER_HOST: engine().address, SHOP_BUG: bug }, shop.folder);
  };

  beforeAll(async () => {
    shop.folder = temporaryFolder('shop');
    await copyShop(engine(), shop.folder);
    shop.config = readFileSync(join(shop.folder, 'ordeal.yaml'), 'utf8');
  });
  return { shop, run };
}
