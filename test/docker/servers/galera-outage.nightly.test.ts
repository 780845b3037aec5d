// The mysql client bootstraps a Galera Cluster that does not restore its primary component itself.

import { describeOutage } from './support/mysql-outage.ts';

const FLAGS = '--wsrep-provider-options="gcache.size=4M;pc.recovery=false"';

describeOutage('galera', { env: { FLAGS }, system: { recoverWithin: '50s' } }, [
  { inject: 'isolate', on: 'leader' },
  { await: 'writes' },
  { inject: 'power', on: 'all' },
  { await: 'time', failovers: 0.1 },
]);
