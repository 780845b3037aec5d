// Finds the Compose service that a database step addresses, and the driver for it.

import { hintFor } from '../../base/suggest.ts';
import type { Driver } from '../../clients/databases/driver.ts';
import { mongodb } from '../../clients/databases/mongodb.ts';
import { mysql } from '../../clients/databases/mysql.ts';
import { postgresql } from '../../clients/databases/postgresql.ts';
import { redis } from '../../clients/databases/redis.ts';
import type { ServiceDefaults } from '../../clients/ready/service-facts.ts';
import { portName, serverNamed } from '../../registry/servers.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { defaultsOf, imageNameOf, writtenKind } from '../compose/recognize/known-images.ts';
import { writtenView } from '../compose/recognize/service-view.ts';
import type { ComposeService } from '../compose/types.ts';
import { isComposed, type RuleTargets } from '../rules/targets.ts';

export interface Database {
  readonly name: string;
  /** The field of a step. */
  readonly kind: string;
  readonly driver: Driver;
  readonly package: string;
  readonly port: number;
  readonly rules: ServiceDefaults['steps'];
}

export const DATABASES: readonly Database[] = [
  { name: 'postgresql', kind: 'sql', driver: postgresql, package: 'pg' },
  { name: 'mysql', kind: 'sql', driver: mysql, package: 'mysql2' },
  { name: 'mongodb', kind: 'mongo', driver: mongodb, package: 'mongodb' },
  { name: 'redis', kind: 'redis', driver: redis, package: 'ioredis' },
].map((database) => {
  const server = serverNamed(database.name);
  const [port = 0] = Object.values(server?.ports ?? {});
  return { ...database, port, rules: defaultsOf(server).steps };
});

/** Images that are named after a database, but are tools for it. */
const TOOLS = /exporter|express|commander|insight|backup|admin|workbench|meta$/;

export interface FoundDatabase {
  readonly database: Database;
  /** More than one if they are the members of a replica set. */
  readonly services: readonly ComposeService[];
}

/** `query` is the step's `sql`, `mongo` or `redis`. Throws an `InputError` with the position. */
export function findDatabase(
  step: LocatedValue,
  query: LocatedValue,
  targets: RuleTargets,
): FoundDatabase {
  const all = targets.services.filter(isComposed);
  if (all.length === 0) {
    throw step.problem(
      `${query.key} needs a database in a Compose file`,
      'use get or post; with attach, add url',
    );
  }
  const driver = step.field('driver');
  const possible = DATABASES.filter(
    ({ kind, name }) => kind === query.key && (driver === null || driver.text() === name),
  );
  const [usual] = possible;
  if (usual === undefined) {
    throw (driver ?? step).problem(`driver cannot be used with ${query.key}`, 'remove it');
  }
  const names = all.map(({ name }) => name);
  const named = step.field('service');
  if (named !== null) {
    const service = all.find(({ name }) => name === named.text());
    if (service === undefined) {
      throw named.problem(`service: unknown service ${named.text()}`, hintFor(named.text(), names));
    }
    const database = possible.find((each) => runs(service, each)) ?? usual;
    return { database, services: withReplicaSet(database, service, all) };
  }
  const found = possible.flatMap((database) =>
    all.filter((service) => runs(service, database)).map((service) => ({ database, service })),
  );
  const likely = found.filter(
    ({ database, service }) =>
      database === usual && targets.nodes.includes(service) && hasImage(service, database),
  );
  const [first, ...others] = likely.length > 0 && query.key === 'sql' ? likely : found;
  const services = first === undefined ? [] : withReplicaSet(first.database, first.service, all);
  if (first !== undefined && others.every(({ service }) => services.includes(service))) {
    return { database: first.database, services };
  }
  const choices = first === undefined ? names : found.map(({ service }) => service.name);
  throw step.problem(
    `${query.key} needs a service`,
    `add service: with one of ${choices.join(', ')}`,
  );
}

/** Every server of the stack. A service that only shares a server's port is usually its proxy. */
export function findAllDatabases(targets: RuleTargets): readonly FoundDatabase[] {
  const all = targets.services.filter(isComposed);
  return DATABASES.flatMap((database) => {
    const possible = all.filter((service) => runs(service, database));
    const certain = possible.filter(
      (service) =>
        hasImage(service, database) ||
        Object.keys(service.process.env).some((name) => database.rules?.variables?.test(name)),
    );
    const found: FoundDatabase[] = [];
    for (const service of certain.length > 0 ? certain : possible) {
      if (found.some(({ services }) => services.includes(service))) continue;
      found.push({ database, services: withReplicaSet(database, service, all) });
    }
    return found;
  });
}

function runs(service: ComposeService, database: Database): boolean {
  if (writtenKind(service) === 'sentinel') return false;
  return hasImage(service, database) || service.ports.includes(database.port);
}

function hasImage(service: ComposeService, { rules }: Database): boolean {
  const image = imageNameOf(service) ?? '';
  return rules?.images.test(image) === true && !TOOLS.test(image);
}

/** Any member of a replica set may be its primary. */
function withReplicaSet(
  { rules }: Database,
  service: ComposeService,
  all: readonly ComposeService[],
): readonly ComposeService[] {
  const setOf = (each: ComposeService): string | undefined => rules?.cluster?.(writtenView(each));
  const name = setOf(service);
  return [service, ...all.filter((each) => name && each !== service && setOf(each) === name)];
}

/** The name of the port. Throws an `InputError` with the position. */
export function defaultPort(
  step: LocatedValue,
  { name, ports }: ComposeService,
  { port: usual }: Database,
): string {
  const [first] = ports;
  if (first === undefined) {
    const hint = `add \`expose: [${usual}]\` to ${name} in the Compose file`;
    throw step.problem(`the service ${name} declares no port`, hint);
  }
  return portName(ports.includes(usual) ? usual : first);
}

/** Like `defaultPort`, but the step's `port` takes precedence. */
export function findPort(step: LocatedValue, service: ComposeService, database: Database): string {
  const { name, ports } = service;
  const fallback = defaultPort(step, service, database);
  const at = step.field('port');
  if (at === null) return fallback;
  const port = ports.find((each) => [String(each), portName(each)].includes(at.text()));
  if (port !== undefined) return portName(port);
  throw at.problem(`${name} has no port ${at.text()}`, hintFor(at.text(), ports.map(String)));
}
