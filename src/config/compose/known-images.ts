// Servers that many people run, by the names of their images: where they listen, and which client
// that comes with Ordeal can talk to them.

import type { ComposeService } from './types.ts';

export interface KnownServer {
  /** What an image is called, without registry and version. */
  readonly images: readonly string[];
  /** For clients first. */
  readonly ports: Readonly<Record<string, number>>;
  /** Over which its nodes reach each other. */
  readonly peers?: readonly number[];
  /** The suite with a client for it. */
  readonly client?: string;
}

const SENTINEL = 26_379;
const PATRONI_IMAGE = /(^|-)patroni$|^spilo(-|$)/;
const PATRONI_PORTS = [5432, 8008];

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

/** What an image of this name runs; undefined where that is not known. */
export function knownServer(image: string): KnownServer | undefined {
  return knownServers.find(({ images }) => images.includes(shortName(image)));
}

/** Without registry, namespace and version; null if the service is built. */
export function imageNameOf({ process: { sources } }: ComposeService): string | null {
  return sources[0]?.kind === 'image' ? shortName(sources[0].name) : null;
}

function shortName(image: string): string {
  const [path = ''] = image.split('@');
  return (path.split('/').at(-1) ?? '').split(':')[0] ?? '';
}

/** A sentinel is another program of the same image. */
export function isSentinel(words: readonly string[]): boolean {
  return words.some((word) => /redis-sentinel|valkey-sentinel|--sentinel/.test(word));
}

/** What a port is called; those that nobody knows by their number. */
export function portName(port: number): string {
  if (port === SENTINEL) return 'sentinel';
  const names = knownServers.flatMap(({ ports }) => Object.entries(ports));
  return names.find(([, number]) => number === port)?.[0] ?? `port-${port}`;
}

/** Where a server listens that is known by its image. */
export function usualPorts(image: string, words: readonly string[]): readonly number[] {
  if (isSentinel(words)) return [SENTINEL];
  if (PATRONI_IMAGE.test(shortName(image)) && words.length === 0) return PATRONI_PORTS;
  return Object.values(knownServer(image)?.ports ?? {});
}

const TOOL = /\b(redis-cli|valkey-cli|etcdctl|psql|mysql|mariadb|mongosh|mongo|kafka-topics)\b/;
const SERVER = /\b(redis-server|valkey-server|sentinel|etcd|postgres|mysqld|mariadbd|mongod)\b/;

/** What a service is told to run, as far as the file says it. */
export function wordsOf({ process: { args, container } }: ComposeService): readonly string[] {
  return [...(container?.entrypoint ?? []), ...args];
}

/** Whether it does something once, with a tool of the image, and is no server. */
export function runsTool(service: ComposeService): boolean {
  const words = wordsOf(service).join(' ');
  return TOOL.test(words) && !SERVER.test(words);
}

const TOOL_COMMAND = new RegExp(
  `(^|[;&|\\n]|\\s-\\w*c\\s|\\b(do|exec|then|until)\\s)\\s*([\\w/.-]*/)?${TOOL.source}(\\.sh)?(\\s|$)`,
);

/** The same, but not for a mere argument, such as `--db mysql://db/shop`. */
export function startsTool(service: ComposeService): boolean {
  return runsTool(service) && TOOL_COMMAND.test(wordsOf(service).join(' '));
}

/** The suite of the database that a service runs, or watches; null where there is none. */
export function databaseOf(service: ComposeService): string | null {
  const [source] = service.process.sources;
  if (source?.kind !== 'image' || runsTool(service)) return null;
  return knownServer(source.name)?.client ?? null;
}

/** The same, of those that clients can ask: a sentinel keeps no data. */
export function clientOfService(service: ComposeService): string | null {
  return isSentinel(wordsOf(service)) ? null : databaseOf(service);
}

/** The file name of the program in a service's command; empty if its image decides. */
export function programOf(service: ComposeService): string {
  return wordsOf(service)[0]?.split('/').at(-1) ?? '';
}

/** Patroni has no official image, and the image of its demo also runs etcd and HAProxy. */
export function runsPatroni(service: ComposeService): boolean {
  if (/^(etcd|haproxy|patronictl)$/.test(programOf(service)) || runsTool(service)) return false;
  return (
    PATRONI_IMAGE.test(imageNameOf(service) ?? '') ||
    'PATRONI_NAME' in service.process.env ||
    /(^|[\s/])patroni(\.py)?\s+\S+\.ya?ml/.test(wordsOf(service).join(' '))
  );
}
