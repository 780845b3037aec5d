// The facts of Kafka. Ordeal has no driver for it.

import type { ServerFacts } from 'ordeal';

export const facts: ServerFacts = {
  name: 'kafka',
  title: 'Kafka',
  ports: { kafka: 9092 },
  services: {
    images: /^(kafka|cp-server)$/,
    programs: /^kafka-server-start(\.sh)?$/,
    variables: /^KAFKA_(CFG_)?(PROCESS_ROLES|ADVERTISED_LISTENERS)$/,
    tools:
      /^(kafka-(topics|configs|acls|console-\w+)(\.sh)?|kouncil|kowl|cmak|kcat|(cp-)?kafkacat)$/,
    describe: (service) => ({
      variant: /^KAFKA_\w*PROCESS_ROLES=controller$/m.test(service.settings)
        ? 'controller'
        : undefined,
      isClustered: 'always',
      dataDirectories: service.variable('KAFKA_LOG_DIRS', 'KAFKA_CFG_LOG_DIRS')?.split(','),
    }),
    group(members) {
      const voters = members.filter(({ settings }) =>
        /^KAFKA_\w*PROCESS_ROLES=.*controller/m.test(settings),
      );
      return voters.some(({ settings }) => /PROCESS_ROLES=controller$/m.test(settings))
        ? { name: 'controllers' }
        : { voters, electedBy: ['controller', 'zookeeper'] };
    },
    defaults: {
      images: ['kafka', 'cp-kafka'],
      portNames: { kafka: 9092 },
      words: { tools: ['kafka-topics'], servers: [] },
    },
  },
};
