// The operations and maintenance commands of the mysql driver on Group Replication.

import { describeOperations } from './support/mysql-operations.ts';

describeOperations('group-replication', 'quay-root-secret', ['quay1', 'quay2', 'quay3']);
