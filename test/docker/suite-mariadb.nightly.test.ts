// A recipe and a control of the MariaDB suite on a real Galera Cluster, and on one server.

import { it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import {
  expectAnomaly,
  expectValidUnderFaults,
  killOne,
  pauseOne,
  planFlags,
} from './support/recipes.ts';

describeWithEngine('the MariaDB suite', () => {
  it('finds lost updates in a healthy cluster', async () => {
    // The anomaly needs overlapping transactions on one key, which the default load can miss.
    const load = '--keys 2 --rate 500';
    await expectAnomaly(`mariadb --finding lost-update ${load}`, 'rw-register/lost-update');
  });

  it('passes serializable transactions on one node', async () => {
    await expectValidUnderFaults(`mariadb --finding serializable ${planFlags(pauseOne, killOne)}`);
  });
});
