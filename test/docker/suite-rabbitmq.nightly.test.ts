// A recipe and a control of the RabbitMQ suite on a real cluster.

import { it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import { expectAnomaly, expectValidUnderFaults, isolateOne, planFlags } from './support/recipes.ts';

describeWithEngine('the RabbitMQ suite', () => {
  it('finds that mirrored queues lose messages in a partition', async () => {
    await expectAnomaly('rabbitmq --finding lost-messages', 'delivery/lost-element');
  });

  it('passes quorum queues', async () => {
    await expectValidUnderFaults(`rabbitmq --finding quorum-queues ${planFlags(isolateOne)}`);
  });
});
