// Recognises Redis and Valkey in a Compose file, with Sentinel or as a Redis Cluster.

import type { GroupTraits, ServiceFacts, ServiceLogin, ServicePart, ServiceView } from 'ordeal';

type Services = readonly ServiceView[];

const SENTINEL_PORT = 26_379;
const STOCK_IMAGES = ['redis', 'valkey'];
const SENTINEL_COMMAND = /redis-sentinel|valkey-sentinel|--sentinel/;

function startsSentinel({ words }: Pick<ServiceView, 'words'>): boolean {
  return words.some((word) => SENTINEL_COMMAND.test(word));
}

export function isSentinel({ name, image, script, settings, ports }: ServiceView): boolean {
  const isConfigured = !STOCK_IMAGES.includes(image) || /sentinel/i.test(settings);
  const isNamed =
    isConfigured && /sentinel/.test(name) && !/(master|primary|replica|slave)[-_]?\d*$/.test(name);
  const starts = /(redis|valkey)-sentinel +["']?[\w.-]*[/.$]|--sentinel/.test(script);
  return isNamed || starts || image.includes('sentinel') || ports.includes(SENTINEL_PORT);
}

function variable(service: ServiceView, name: string): string | undefined {
  return service.variable(`REDIS_${name}`, `VALKEY_${name}`);
}

/** From a flag, or from a line of a config file that the command names or writes. */
export function directive(service: ServiceView, name: string): string | undefined {
  const { script, files } = service;
  const named = Object.keys(files).filter((path) => script.includes(path.replace(/.*\//, '')));
  const text = [script, ...named.map((path) => files[path])].join('\n');
  const line = new RegExp(`(?:^ *|["']|\\\\n|echo )${name} +["']?([^\\s"'\\\\]+)`, 'm');
  // The flags of `redis-cli` are short, so this cannot be one of them.
  const value = service.flag(`--${name}`) ?? line.exec(text)?.[1];
  return value?.startsWith('$') ? undefined : value;
}

export function isSharded(service: ServiceView): boolean {
  return /-cluster$/.test(service.image) || /cluster-enabled["' ]+yes/.test(service.settings);
}

function describe(service: ServiceView): ServicePart {
  const ports = (prefix: string): ServicePart['ports'] => {
    const plain = directive(service, 'port') ?? variable(service, `${prefix}PORT_NUMBER`);
    const secure = directive(service, 'tls-port');
    return [plain ?? (secure && (prefix ? SENTINEL_PORT : 6379)), secure];
  };
  if (isSentinel(service)) {
    const part = { kind: 'sentinel', variant: 'sentinel', isClustered: 'always' } as const;
    return { ...part, ports: ports('SENTINEL_'), usualPort: SENTINEL_PORT };
  }
  // Bitnami's creator exits unless it is one of the nodes.
  const nodes =
    variable(service, 'CLUSTER_CREATOR') === 'yes' ? variable(service, 'NODES') : undefined;
  if (
    nodes?.split(/[\s,;:]+/).every((node) => !service.hosts.includes(node) && !node.includes('.'))
  )
    return { kind: 'tool' };
  const isBitnami = service.publisher.startsWith('bitnami');
  const usual = isBitnami ? `/bitnami/${service.image.split('-')[0]}/data` : '.';
  return {
    isClustered: isSharded(service) || service.name.includes('redis-cluster'),
    isSharded: isSharded(service),
    ports: ports(''),
    dataDirectories: [directive(service, 'dir') ?? usual],
    workingDirectory: '/data',
  };
}

/** Unless it is given another number, it creates one replica for each shard. */
export function isBitnamiCreator(service: ServiceView): boolean {
  return /^(REDIS|VALKEY)_CLUSTER_CREATOR=yes$/m.test(service.settings);
}

function group(members: Services, all: Services): GroupTraits {
  if (members.some(isSentinel)) return { name: 'sentinels', topology: 'leaderless' };
  // A job creates the shards with `redis-cli`, or Bitnami's image does.
  const hasReplicas = all.some(
    (each) =>
      /cluster[_-]replicas[\s="']+[1-9]/i.test(each.settings) ||
      (isBitnamiCreator(each) && variable(each, 'CLUSTER_REPLICAS') === undefined),
  );
  const isFixed = members.some(({ settings }) =>
    /\b(replicaof|slaveof) |_REPLICATION_MODE=/.test(settings),
  );
  const failsOver = hasReplicas || all.some(isSentinel);
  return {
    electedBy: ['sentinel'],
    // The client checks that the Sentinels know the replicas and each other.
    clientsUseElector: true,
    // A member of a Redis Cluster would also lose its identity.
    rejoinsEmpty: all.some(isSentinel) && !members.some(isSharded),
    automaticFailover: failsOver || (isFixed ? false : undefined),
  };
}

/** The value of `--requirepass`, which may be part of a shell line. */
function requiredPassword({ env, words }: ServiceView): string | undefined {
  if (words.includes('--requirepass')) return words[words.indexOf('--requirepass') + 1];
  const line = [...words, env['REDIS_ARGS'], env['VALKEY_EXTRA_FLAGS']].join(' ');
  const [, single, double, bare] = /--requirepass\s+(?:'([^']*)'|"([^"]*)"|(\S+))/.exec(line) ?? [];
  return (
    single ?? (double ?? bare)?.replace(/\$\{?(\w+)\}?/g, (text, name: string) => env[name] ?? text)
  );
}

function officialLogin(service: ServiceView): ServiceLogin {
  return { password: requiredPassword(service) ?? variable(service, 'PASSWORD') };
}

function login(service: ServiceView, all: Services): ServiceLogin {
  const { password = directive(service, 'requirepass') } = officialLogin(service);
  const [ofSentinels] = all
    .filter(isSentinel)
    .flatMap((each) => directive(each, 'requirepass') ?? variable(each, 'SENTINEL_PASSWORD') ?? []);
  return { password, sentinelPassword: ofSentinels === password ? undefined : ofSentinels };
}

function defaultFailover(servers: Services, all: Services): boolean | undefined {
  const isStock = (each: ServiceView): boolean =>
    STOCK_IMAGES.includes(each.image) && !startsSentinel(each);
  const count = servers.filter(isStock).reduce((sum, { replicas }) => sum + replicas, 0);
  if (servers.some(startsSentinel) && count > 1) return true;
  // Any other service could promote a replica.
  const text = all.map(({ name, settings }) => `${name} ${settings}`).join('\n');
  const hasReplica = /--(replicaof|slaveof)\b|_REPLICATION_MODE=/.test(text);
  return all.every(isStock) && hasReplica && !/sentinel/i.test(text) ? false : undefined;
}

export const services: ServiceFacts = {
  images: /^(redis(mod|earch|json)?|valkey)$/,
  programs: /^(redis|valkey)-(server|sentinel)$/,
  tools: /^((redis|valkey)-(cli|benchmark|trib(\.rb)?|stat)|p3x-redis-ui)$/,
  proxies: /^(twemproxy|predixy|nutcracker)$/,
  otherPorts: [8001, 9121, 16_379],
  usedBy: /\brediss?:\/\//,
  describe,
  group,
  login,
  defaults: {
    images: STOCK_IMAGES,
    portNames: { redis: 6379, sentinel: SENTINEL_PORT },
    mayRun: ({ words, ports }) =>
      /(redis|valkey)-(server|sentinel)|--sentinel/.test(words.join(' ')) ||
      ports.some((port) => [6379, SENTINEL_PORT].includes(port)),
    hasStatus: ({ program }) => /^(redis|valkey)-(server|sentinel)$/.test(program),
    kind: (service) => (startsSentinel(service) ? 'sentinel' : undefined),
    ports: (service) => (startsSentinel(service) ? [SENTINEL_PORT] : undefined),
    words: {
      tools: ['redis-cli', 'valkey-cli'],
      servers: ['redis-server', 'valkey-server', 'sentinel'],
    },
    status: 'if-replicated-or-required',
    failover: defaultFailover,
    steps: { images: /^(redis|valkey|keydb|dragonfly)(?!.*sentinel)/, login: officialLogin },
  },
};
