// The facts of ZooKeeper. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'zookeeper',
  title: 'ZooKeeper',
  ports: { zookeeper: 2181 },
  peers: [2888, 3888],
  services,
};
