// Three RabbitMQ 3 nodes with the management plugin, and the default login.

import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 'rabbitmq',
  images: [{ name: 'rabbitmq-3/rabbitmq', debian: ['rabbitmq-server'] }],
} satisfies Deployment;
