// Recognises etcd in a Compose file.

import type { ServiceFacts } from 'ordeal';

export const services: ServiceFacts = { images: /^(etcd)$/ };
