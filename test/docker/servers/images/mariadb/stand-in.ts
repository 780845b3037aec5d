// The packages of the stand-in for the mariadb image.

import type { StandIn } from '../../support/stand-in.ts';

export const mariadb: StandIn = {
  name: 'mariadb',
  debian: ['mariadb-server', 'util-linux', 'diffutils'],
};
