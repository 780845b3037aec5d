// The well-known servers, with their images and the names of their ports.

export interface KnownServer {
  /** Image names, without registry and version. */
  readonly images: readonly string[];
  /** The clients' port is first. */
  readonly ports: Readonly<Record<string, number>>;
  /** The ports on which its nodes reach each other. */
  readonly peers?: readonly number[];
  /** The suite with a client for it. */
  readonly client?: string;
}

export const SENTINEL = 26_379;

export const knownServers: readonly KnownServer[] = [
  { images: ['redis', 'valkey'], ports: { redis: 6379 }, client: 'redis' },
  { images: ['postgres', 'postgresql'], ports: { postgresql: 5432 }, client: 'postgresql' },
  { images: ['etcd'], ports: { client: 2379 }, peers: [2380], client: 'etcd' },
  { images: ['mysql', 'mariadb'], ports: { mysql: 3306 } },
  { images: ['mongo', 'mongodb'], ports: { mongodb: 27_017 } },
  { images: ['nats'], ports: { nats: 4222 }, peers: [6222] },
  { images: ['rabbitmq'], ports: { amqp: 5672 }, peers: [4369, 25_672] },
  { images: ['zookeeper'], ports: { zookeeper: 2181 }, peers: [2888, 3888] },
  { images: ['consul'], ports: { consul: 8500 }, peers: [8300, 8301] },
  { images: ['cockroach', 'cockroachdb'], ports: { sql: 26_257 } },
  { images: ['cassandra', 'scylla'], ports: { cql: 9042 }, peers: [7000] },
  { images: ['kafka', 'cp-kafka'], ports: { kafka: 9092 } },
  { images: ['nginx', 'httpd', 'caddy'], ports: { http: 80 } },
];

/** A port that is not well known is named after its number. */
export function portName(port: number): string {
  if (port === SENTINEL) return 'sentinel';
  const names = knownServers.flatMap(({ ports }) => Object.entries(ports));
  return names.find(([, number]) => number === port)?.[0] ?? `port-${port}`;
}
