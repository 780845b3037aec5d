// The operations and maintenance commands of the mysql driver on Galera.

import { describeOperations } from './support/mysql-operations.ts';

describeOperations('galera', 'kiln-root-secret', ['kiln-a', 'kiln-b', 'kiln-c']);
