// Rolling upgrades of examples/shop in containers.

import { expect, it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import { preparedShop } from './support/shop-runs.ts';

/** The second replica keeps its version until after the first has migrated the schema. */
const UPGRADE = JSON.stringify([{ id: 'f1', kind: 'upgrade', at: 200, until: 12_000, params: {} }]);

describeWithEngine('the shop', () => {
  const { shop, run } = preparedShop();

  it('charges twice during an upgrade with the bad migration', async () => {
    const text = shop.config.replace('exactlyOnce: order', '$&\n        within: 1s');
    const { exitCode, stdout, stderr } = await run('bad-migration', text, UPGRADE, '12s');
    expect(exitCode, stdout + stderr).toBe(1);
    const { checkers } = JSON.parse(stdout).results;
    expect(checkers['charged-once'].anomalies[0].kind).toBe('duplicate-effect');
    expect(checkers['stock-adds-up'].verdict).toBe('valid');
  });

  it('keeps its rules during an upgrade with the safe migration', async () => {
    const { exitCode, stdout, stderr } = await run('none', shop.config, UPGRADE, '12s');
    expect(exitCode, stdout + stderr).toBe(0);
    expect(JSON.parse(stdout).results.faults[0].evidence.summary).toContain('app-1 app-2: v1 → v2');
  });

  it('is inconclusive if the new image does not start', async () => {
    const text = shop.config.replace(
      'environment: { SHOP_VERSION: 2 }',
      'image: "ordeal-stand-in/postgres:15"',
    );
    const { exitCode, stdout, stderr } = await run('none', text, UPGRADE, '12s');
    expect(exitCode, stdout + stderr).toBe(2);
    expect(JSON.parse(stdout).results.faults[0].evidence.summary).toContain('v2 did not start');
  });
});
