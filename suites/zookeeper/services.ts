// Recognises ZooKeeper in a Compose file.

import type { ServiceFacts } from 'ordeal';

export const services: ServiceFacts = { images: /^(zookeeper)$/ };
