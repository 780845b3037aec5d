// The settings with which RabbitMQ loses messages.

import type { ClientFacts } from 'ordeal';

const findings = ['delivery/lost-element', 'delivery-at-least-once/lost-element'];

export const advice: NonNullable<ClientFacts['advice']> = {
  'no-confirms': {
    findings,
    text: 'The client has `confirms: off`, so it counts a message as sent before a quorum has stored it; wait for publisher confirms.',
    source: 'https://www.rabbitmq.com/docs/confirms',
  },
  'classic-queue': {
    findings,
    text: 'The client has `queueType: classic`, and a classic queue confirms a message that no quorum has synced; use `queueType: quorum`.',
    source: 'https://www.rabbitmq.com/docs/quorum-queues',
  },
};
