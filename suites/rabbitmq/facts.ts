// The facts of RabbitMQ. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'rabbitmq',
  title: 'RabbitMQ',
  ports: { amqp: 5672 },
  peers: [4369, 25_672],
  services,
};
