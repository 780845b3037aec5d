// Recognises PostgreSQL in a Compose file: plain, or under Patroni, Spilo, repmgr or pg_auto_failover.

import type { ServiceFacts, ServiceLogin, ServicePart, ServiceView } from 'ordeal';

type Services = readonly ServiceView[];

const STOCK_IMAGES = ['postgres', 'postgresql'];
const PATRONI_IMAGE = /(^|-)patroni$|^spilo(-|$)/;
const PATRONI_COMMAND = /(^|[\s/])patroni(\.py)?\s+\S+\.ya?ml/;
const MANAGER = /repmgr|stolon|auto[_-]failover/;
const POOLER_PORTS = { pgcat: 6432, odyssey: 6432, pgpool: 5432 };

/** Patroni has no official image, and the image of its demo also runs etcd and HAProxy. */
function declaresPatroni({ program, image, env, words }: ServiceView): boolean {
  if (/^(etcd|haproxy|patronictl)$/.test(program) || /\bexec etcd\b/.test(words.join(' ')))
    return false;
  return (
    PATRONI_IMAGE.test(image) || 'PATRONI_NAME' in env || PATRONI_COMMAND.test(words.join(' '))
  );
}

export function runsPatroni(service: ServiceView): boolean {
  return (
    declaresPatroni(service) ||
    /patroni|spilo/.test(
      `${service.image} ${service.program} ${service.isBuilt ? service.name : ''}`,
    ) ||
    PATRONI_COMMAND.test(service.script) ||
    /^(PATRONI|SPILO)_\w+=|^restapi:|\bexec .{0,80}\bpatroni\s/m.test(service.settings)
  );
}

/** A value of Patroni's YAML config, from the block under the key `section`. */
function patroniSetting(
  { settings }: ServiceView,
  section: string,
  key: string,
): string | undefined {
  const blocks = settings.matchAll(new RegExp(`^( *)${section}:(.*(?:\\n+\\1 .*)*)`, 'gm'));
  const pattern = new RegExp(`[\\s{]${key}: *(?:'(.*?)'|"(.*?)"|([^\\s,}]+))`);
  const value = [...blocks]
    .map(([, , text = '']) => pattern.exec(text)?.slice(1).join(''))
    .find(Boolean);
  return value?.startsWith('$') ? undefined : value;
}

function describePatroni(service: ServiceView): ServicePart {
  const { PATRONI_SCOPE, SCOPE, PATRONI_CITUS_GROUP: citus } = service.env;
  const setting = (key: string): string | undefined =>
    service.variable(`PATRONI_POSTGRESQL_${key.toUpperCase()}`) ??
    patroniSetting(service, 'postgresql', key);
  // Patroni renames its data directory, which it cannot do to a mount point.
  const parent = setting('data_dir')?.replace(/\/?[^/]+\/?$/, '');
  return {
    variant: 'patroni',
    cluster: citus === undefined ? (PATRONI_SCOPE ?? SCOPE) : `citus-${citus}`,
    isClustered: 'always',
    ports: [setting('listen')?.split(':').at(-1) ?? service.variable('PGPORT')],
    dataDirectories: [parent ?? (service.image.startsWith('spilo') ? '/home/postgres' : '')],
  };
}

function dataDirectory(service: ServiceView): string {
  const { image, publisher, script, settings, tag } = service;
  if (publisher.startsWith('bitnami'))
    return service.variable('POSTGRESQL_DATA_DIR') ?? '/bitnami/postgresql';
  const stated =
    /\bdata_directory *= *["']?([^\s"']+)/.exec(settings)?.[1] ??
    /(?:^(?=-)|\bpostgres +(?=-))(?:[^\n;&|]* )?-D *["']?(\/[^\s"';]+)/.exec(script)?.[1] ??
    service.variable('PGDATA');
  if (stated !== undefined) return stated;
  if (image === 'timescaledb-ha') return '/home/postgres/pgdata';
  // Version 18 moved the default, and refuses a mount at the old one. The parent suits all versions.
  const isOld = image === 'postgres' && /^(9|1[0-7])\b/.test(tag);
  return isOld ? '/var/lib/postgresql/data' : '/var/lib/postgresql';
}

/** In a tool's `-U postgres -p 5433`, the port is another server's. */
const PORT_FLAG = /(?:(?:^|(?<!-[Udh] |--\w+[ =])\bpostgres )-p |-c port=)(\d+)/;

function describe(service: ServiceView): ServicePart {
  const { image, program, publisher, script, settings } = service;
  const isBitnami = publisher.startsWith('bitnami');
  if (
    /pgbouncer|pgpool|pgcat|odyssey/.test(
      `${image} ${program} ${STOCK_IMAGES.includes(image) ? '' : service.name}`,
    )
  ) {
    const [, usualPort = isBitnami ? 6432 : undefined] =
      Object.entries(POOLER_PORTS).find(([name]) => image === name) ?? [];
    const port = service.variable('PGBOUNCER_PORT', 'LISTEN_PORT', 'PGPOOL_PORT_NUMBER');
    return { kind: 'proxy', ports: [port], usualPort };
  }
  if (runsPatroni(service)) return describePatroni(service);
  if (/\bcreate monitor\b/.test(script)) return { kind: 'sentinel', variant: 'monitor' };
  const port = PORT_FLAG.exec(service.words.join(' '))?.[1];
  return {
    kind: service.variable('REPMGR_NODE_TYPE') === 'witness' ? 'witness' : undefined,
    isClustered: /repmgr|pg_basebackup|pg_autoctl/i.test(`${service.name} ${image} ${settings}`),
    ports: [port ?? service.variable('POSTGRESQL_PORT_NUMBER', 'PGPORT')],
    dataDirectories: [dataDirectory(service)],
  };
}

/** PostgreSQL itself never promotes a standby. */
function failover(
  servers: Services,
  isManaged: (service: ServiceView) => boolean,
): boolean | undefined {
  const managed = servers.filter(isManaged).reduce((sum, { replicas }) => sum + replicas, 0);
  if (managed > 0) return managed > 1 || undefined;
  const isPlain =
    servers.length > 0 &&
    servers.every(({ image, isBuilt }) => STOCK_IMAGES.includes(image) && !isBuilt);
  return isPlain ? false : undefined;
}

function isManaged(service: ServiceView): boolean {
  return (
    runsPatroni(service) || MANAGER.test(service.image) || /repmgrd|pg_autoctl/.test(service.script)
  );
}

function officialLogin(service: ServiceView): ServiceLogin {
  const user = service.variable('POSTGRES_USER') ?? 'postgres';
  const password = service.variable('POSTGRES_PASSWORD');
  return { user, database: service.variable('POSTGRES_DB') ?? user, password };
}

function patroniLogin(service: ServiceView): ServiceLogin {
  const stock =
    STOCK_IMAGES.includes(service.image) && !service.isBuilt ? officialLogin(service) : {};
  const user =
    service.variable('PATRONI_SUPERUSER_USERNAME', 'PGUSER_SUPERUSER') ??
    patroniSetting(service, 'superuser', 'username');
  const password =
    service.variable('PATRONI_SUPERUSER_PASSWORD', 'PGPASSWORD_SUPERUSER') ??
    patroniSetting(service, 'superuser', 'password') ??
    // The documented default of Spilo.
    (service.image.startsWith('spilo') ? 'zalando' : undefined);
  return password === undefined
    ? { ...stock, ...(user && { user }) }
    : { ...stock, user: user ?? 'postgres', password };
}

/** Prefers the superuser, because maintenance needs its rights. Pgpool-II knows it as well. */
function bitnamiLogin(service: ServiceView, wanted?: string): ServiceLogin {
  const variable = (...names: readonly string[]): string | undefined =>
    service.variable(...names.flatMap((name) => [`POSTGRESQL_${name}`, `POSTGRES_${name}`]));
  const user = variable('USERNAME', 'USER') ?? 'postgres';
  const root = user === 'postgres' || wanted === user ? undefined : variable('POSTGRES_PASSWORD');
  if (root !== undefined) return { user: 'postgres', database: 'postgres', password: root };
  const database =
    (user === 'postgres' ? service.variable('POSTGRES_DB') : variable('DATABASE', 'DB')) ??
    'postgres';
  return { user, database, password: variable('PASSWORD') };
}

/** Unlike the official image, Bitnami's does not make a named user a superuser. */
export function lacksSuperuser(service: ServiceView): boolean {
  const isBitnami = service.publisher.startsWith('bitnami') || 'POSTGRESQL_USERNAME' in service.env;
  return isBitnami && services.login?.(service, [])['user'] !== 'postgres';
}

export const services: ServiceFacts = {
  images: /^(postgres(ql)?|postgis|pgvector|timescale|patroni|spilo(-cdp)?|pg_auto_failover)$/,
  programs: /^(postgres|patroni(\.py)?|repmgrd|pg_autoctl)$/,
  variables: /^(PATRONI_(NAME|POSTGRESQL_DATA_DIR)|SPILO_\w+|REPMGR_NODE_NAME)$/,
  tools:
    /^(psql|patronictl|pgbench|pg_dump(all)?|pgbackrest|barman|pgbadger|pghero|pgwatch2?|postgres-backup.*)$/,
  proxies: /^(pgbouncer|pgpool2?|pgcat|odyssey)$/,
  // PostgreSQL's own, and those of Patroni's HAProxy, PgBouncer and Pgpool-II.
  proxyPorts: [5432, 5000, 6432, 9999],
  otherPorts: [22, 8008, 9187],
  usedBy: /\bpostgres(ql)?:\/\/|PGHOST=/,
  comments: { conf: { comment: /#.*/, literal: /'(\\.|[^'\\\n])*'|"[^"\n]*"/ } },
  describe,
  group(members) {
    const automaticFailover = failover(members, isManaged);
    return members.some(runsPatroni)
      ? {
          name: 'database',
          electedBy: ['etcd', 'consul', 'zookeeper'],
          automaticFailover,
          rejoinsEmpty: true,
        }
      : { electedBy: ['monitor'], automaticFailover };
  },
  login(service, _all, user) {
    if (runsPatroni(service)) return patroniLogin(service);
    const official = officialLogin(service);
    const bitnami = official['password'] === undefined ? bitnamiLogin(service, user) : {};
    return bitnami['password'] === undefined ? official : bitnami;
  },
  defaults: {
    images: STOCK_IMAGES,
    portNames: { postgresql: 5432 },
    runs: declaresPatroni,
    isNode: declaresPatroni,
    mayRun: ({ ports }) => ports.includes(5432),
    rank: (service) => (declaresPatroni(service) ? 4 : undefined),
    ports: ({ image, words }) =>
      PATRONI_IMAGE.test(image) && words.length === 0 ? [5432, 8008] : undefined,
    words: { tools: ['psql'], servers: ['postgres'] },
    status: 'if-replicated',
    failover: (servers) =>
      failover(servers, (each) => declaresPatroni(each) || MANAGER.test(each.image)),
    steps: {
      images: /^(postgres(?!t)|postgis|pgvector|timescaledb)/,
      variables: /^POSTGRES_PASSWORD/,
      login: officialLogin,
    },
  },
};
