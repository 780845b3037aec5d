// The packages of the stand-in for the mysql image.

import type { StandIn } from '../../support/stand-in.ts';

export const mysql: StandIn = {
  name: 'mysql',
  debian: ['util-linux'],
  conda: {
    packages: ['mysql-server=8', 'mysql-client=8'],
    paths: [
      ...['bin/mysqld', 'bin/mysql', 'share/mysql/english', 'share/mysql/charsets'],
      ...['lib/plugin/group_replication.so', 'lib/plugin/component_reference_cache.so'],
    ],
  },
};
