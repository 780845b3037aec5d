// The images of every MongoDB deployment. The second copies the shell from the first.

import type { StandIn } from '../../support/stand-in.ts';

export const images: readonly StandIn[] = [
  { name: 'mongosh', conda: { packages: ['mongodb=5'], paths: ['bin/mongo'] } },
  { name: 'mongo', conda: { packages: ['mongodb'], paths: ['bin/mongod', 'bin/mongos'] } },
];
