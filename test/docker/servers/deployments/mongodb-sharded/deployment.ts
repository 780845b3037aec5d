// Two shards and a config server behind mongos. The shards do not know the router's user.

import { images } from '../../images/mongo/images.ts';
import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 'mongodb',
  images,
} satisfies Deployment;
