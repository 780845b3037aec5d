// The facts of NATS. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'nats',
  title: 'NATS',
  ports: { nats: 4222 },
  peers: [6222],
  services,
};
