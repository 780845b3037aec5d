// The servers that Ordeal knows. Their facts are always loaded, and a driver only when a run uses it.

import { facts as cassandra } from '../../suites/cassandra/facts.ts';
import { facts as cockroachdb } from '../../suites/cockroachdb/facts.ts';
import { facts as consul } from '../../suites/consul/facts.ts';
import { facts as elasticsearch } from '../../suites/elasticsearch/facts.ts';
import { facts as etcd } from '../../suites/etcd/facts.ts';
import { facts as kafka } from '../../suites/kafka/facts.ts';
import { facts as mariadb } from '../../suites/mariadb/facts.ts';
import { facts as mongodb } from '../../suites/mongodb/facts.ts';
import { facts as nats } from '../../suites/nats/facts.ts';
import { facts as postgresql } from '../../suites/postgresql/facts.ts';
import { facts as rabbitmq } from '../../suites/rabbitmq/facts.ts';
import { facts as redis } from '../../suites/redis/facts.ts';
import { facts as s3 } from '../../suites/s3/facts.ts';
import { facts as zookeeper } from '../../suites/zookeeper/facts.ts';
import { runsFromSources } from '../base/worker-thread.ts';
import type { ServerDriver } from '../clients/ready/server-driver.ts';
import type { ServerFacts } from '../clients/ready/server-facts.ts';

/** By the name of their folder in `suites/`. */
const byFolder: Readonly<Record<string, ServerFacts>> = {
  etcd,
  postgresql,
  redis,
  mongodb,
  mariadb,
  nats,
  rabbitmq,
  zookeeper,
  s3,
  cassandra,
  cockroachdb,
  consul,
  elasticsearch,
  kafka,
};

export const servers: readonly ServerFacts[] = Object.values(byFolder);

export function serverNamed(name: string | null | undefined): ServerFacts | undefined {
  return servers.find((each) => each.name === name);
}

export const HTTP_PORT = 80;

/** A port that is not well known is named after its number. */
export function portName(port: number): string {
  if (port === HTTP_PORT) return 'http';
  const names = servers.flatMap(({ services }) =>
    Object.entries(services?.defaults?.portNames ?? {}),
  );
  return names.find(([, number]) => number === port)?.[0] ?? `port-${port}`;
}

export function folderOfServer(facts: ServerFacts): string | undefined {
  return Object.keys(byFolder).find((folder) => byFolder[folder] === facts);
}

export async function loadDriver(facts: ServerFacts): Promise<ServerDriver> {
  const folder = folderOfServer(facts);
  const path = runsFromSources ? `../../suites/${folder}/driver.ts` : `./driver-${folder}.mjs`;
  return (await import(new URL(path, import.meta.url).href)).driver;
}
