// The fields that `ordeal init` writes for RabbitMQ.

import type { ServerDraft, ServiceView } from 'ordeal';

export function draft(members: readonly ServiceView[]): ServerDraft {
  const count = members.reduce((sum, { replicas }) => sum + replicas, 0);
  const failover = {
    comment: 'An election takes seconds, but Erlang needs up to 75 s to give up on a silent node.',
    values: { progress: 'majority', failoverWithin: '2m' },
  };
  return {
    fields: [
      {
        comment: "RabbitMQ delivers a message again if the consumer's acknowledgement is lost.",
        values: { atLeastOnce: true },
      },
      ...(count >= 3 ? [failover] : []),
      {
        comment: 'A node starts slowly, and waits for its peers in steps of 30 s.',
        values: { recoverWithin: '3m' },
      },
      {
        comment: 'RabbitMQ does not sync all files of its first start, such as the Erlang cookie.',
        values: { disks: { syncFirstStart: true } },
      },
    ],
    notes: [
      'Some failovers wait for `net_ticktime` (default: 60 s). A lower value in rabbitmq.conf shortens the gate.',
      'A quorum queue takes a snapshot only after thousands of messages, so expect the snapshot scenarios to be listed as not reached.',
      "In RabbitMQ 3, finding the queue's leader needs the management plugin on port 15672.",
    ],
  };
}
