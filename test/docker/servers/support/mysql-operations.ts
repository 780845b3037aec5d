// Every operation and maintenance command of the mysql driver, from each node of a real cluster.

import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { start } from '../../../../src/library/ordeal.ts';
import { closing, connect } from '../../../../suites/mariadb/connection.ts';
import { driver } from '../../../../suites/mariadb/driver.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../../support/engine.ts';
import { copyDeployment, loadDeployment } from './deployment.ts';
import { buildStandIn } from './stand-in.ts';

const { signal } = new AbortController();
const call = { signal, timeoutMs: 30_000, process: 0 };
const PATIENCE = { timeout: 120_000, interval: 500 };

async function expectOperations(links) {
  const client = driver.client(links);
  const { append, set, register } = client;
  // An attached run has long keys.
  const key = `ordeal-k3x9q2-a-long-key-${links.home}`;
  const outcomes = [
    await append.read(key, call),
    await append.append(key, 1, call),
    await client['list-append'].txn(
      [
        ['append', key, 2],
        ['r', key, null],
      ],
      call,
    ),
    await register.cas(key, [null, 1], call),
    await register.cas(key, [null, 2], call),
    await register.cas(key, [1, 1], call),
    await register.cas(key, [2, 3], call),
    await register.write(key, 4, call),
    await client['rw-register'].txn(
      [
        ['r', key, null],
        ['w', key, 0],
      ],
      call,
    ),
    await register.read(key, call),
    await set.add(key, 7, call),
  ];
  expect(outcomes.map(({ value = 'ok', error }) => error?.text ?? value)).toEqual([
    ...[
      null,
      'ok',
      [
        ['append', key, 2],
        ['r', key, [1, 2]],
      ],
    ],
    ...['ok', 'precondition', 'ok', 'precondition', 'ok'],
    ...[
      [
        ['r', key, 4],
        ['w', key, 0],
      ],
      0,
      'ok',
    ],
  ]);
  for (const command of Object.values(driver.maintenance)) await command(links, signal);
  await expect
    .poll(() => set.read(key, { ...call, onHome: true }), PATIENCE)
    .toMatchObject({ value: [7] });
  client.close();
}

export function describeOperations(name: string, password: string, nodes: readonly string[]): void {
  describeWithEngine('the mysql driver', { timeout: 600_000 }, () => {
    it(`performs its operations on ${name}`, async () => {
      for (const image of (await loadDeployment(name)).images) await buildStandIn(engine(), image);
      const folder = temporaryFolder('mysql');
      copyDeployment(name, folder, {});
      const stack = await start({ compose: join(folder, 'compose.yaml') });
      onTestFinished(() => stack.stop(), PATIENCE.timeout);
      const all = nodes.map((home) => ({
        ...{ home, nodes, address: (_port, node) => stack.address(node, 3306) },
        options: { password, isolation: 'serializable', allowPublicKeyRetrieval: true },
      }));
      const statuses = () => Promise.all(all.map((links) => driver.status(links, signal)));
      await expect.poll(() => statuses().then(driver.whyNotReady), PATIENCE).toBeNull();
      for (const links of all) {
        await driver.prepare(links, signal);
        await expectOperations(links);
        const before = Date.now();
        expect((await driver.clock(links, signal)) / before).toBeCloseTo(1, 5);
      }

      await closing(connect(all[0], nodes[0], signal), (each) =>
        each.query('DROP TABLE ordeal.ordeal_lists'),
      );
      expect(await driver.client(all[0]).append.read('k', call)).toMatchObject({
        error: { code: 'ER_NO_SUCH_TABLE' },
      });
      await expect(driver.maintenance.optimize(all[0], signal)).rejects.toThrow("doesn't exist");
    });
  });
}
