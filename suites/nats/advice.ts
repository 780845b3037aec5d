// The settings with which JetStream loses acknowledged messages.

import type { ClientFacts } from 'ordeal';

const findings = ['lost-write', 'set-full/lost-element'];

export const advice: NonNullable<ClientFacts['advice']> = {
  'sync-interval': {
    findings,
    faults: ['power'],
    text: 'JetStream syncs its files only {value}. Set `sync_interval: always` in the `jetstream` block of each server (NATS 2.10 or later).',
    source: 'https://docs.nats.io/nats-concepts/jetstream',
  },
  'memory-storage': {
    findings,
    faults: ['kill', 'power'],
    text: 'The stream has `storage: memory`, so a replica loses its messages when it restarts; use `storage: file`.',
    source: 'https://docs.nats.io/nats-concepts/jetstream/streams',
  },
};
