// The mysql client restarts a group whose members have all lost power. The first member is stale.

import { describeOutage } from './support/mysql-outage.ts';

describeOutage('group-replication', { system: { recoverWithin: '60s' } }, [
  { inject: 'kill', on: 'leader' },
  { await: 'failover' },
  { await: 'writes' },
  { inject: 'power', on: 'all' },
  { await: 'time', failovers: 0.1 },
]);
