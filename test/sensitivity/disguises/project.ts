// The Compose file, config and command of a combination, as a user would write them.

import { stringify } from 'yaml';
import type { Project } from '../build-under-test.ts';
import { type Combination, type Disguise, FLAWS } from './combinations.ts';

type Has = (disguise: Disguise) => boolean;

const PORT = 3000;
const ADMIN_PORT = 9000;

const REQUESTS = {
  register: { write: { put: '/keys/{key}/{value}' }, value: '$.value' },
  set: { add: { put: '/keys/{key}/{value}' }, value: '$.values' },
};

export function projectOf(combination: Combination): Project {
  const has: Has = (disguise) => combination.disguises.includes(disguise);
  const system = systemOf(combination, has);
  const config = has('typescript')
    ? { 'ordeal.config.ts': typescriptOf(system) }
    : { 'ordeal.yaml': yamlOf({ systems: { store: system } }) };
  return {
    files: { 'compose.yaml': yamlOf(composeOf(combination, has)), ...config },
    command: `${commandOf(combination, has)} --runtime sim --seed ${combination.seed}`,
  };
}

function commandOf({ flaw }: Combination, has: Has): string {
  const { scenario, nemesis } = FLAWS[flaw];
  if (has('short-run')) return `run --nemesis ${nemesis} --time-limit 10s`;
  if (has('run')) return `run --nemesis ${nemesis}`;
  return `sweep --level scenarios --only ${scenario} --bail`;
}

/** The services of the three voters, and that of the forgotten member, if there is one. */
function servicesOf(has: Has): { voters: readonly string[]; learner?: string } {
  if (has('replicas')) return { voters: ['kv'] };
  const names = has('other-names')
    ? ['oslo', 'db-10', 'zurich', 'a9']
    : ['kv1', 'kv2', 'kv3', 'kv4'];
  return { voters: names.slice(0, 3), learner: has('forgotten-member') ? names[3] : undefined };
}

/** The name of the node that has the flaws of a single member. */
export function lastMemberOf({ disguises }: Combination): string {
  const { voters, learner } = servicesOf((disguise) => disguises.includes(disguise));
  return disguises.includes('replicas') ? 'kv-3' : (learner ?? voters.at(-1));
}

const hasAdminPort = (has: Has): boolean => has('second-port') || has('second-port-first');

function listed<Item>(items: readonly Item[], has: Has): readonly Item[] {
  return has('reverse-order') ? items.toReversed() : items;
}

function composeOf({ flaw, isCorrect }: Combination, has: Has) {
  const { voters, learner } = servicesOf(has);
  const members = learner ? [...voters, learner] : voters;
  const portOf = (name: string): number => PORT + (has('own-ports') ? members.indexOf(name) : 0);
  const discovery = has('replicas') ? { SERVICE: 'kv' } : { MEMBERS: voters.join() };
  const program = (file: string, ...volumes: string[]) => ({
    image: 'node:20',
    command: ['node', `/app/${file}`],
    volumes: ['./:/app:ro', ...volumes],
  });

  function volumeOf(name: string): string {
    if (has('replicas')) return '/data';
    return has('bind-mount') ? `./data/${name}:/data` : `${name}:/data`;
  }

  function memberOf(name: string) {
    const ports = hasAdminPort(has) ? [portOf(name), ADMIN_PORT] : [portOf(name)];
    return {
      ...program('server.js', volumeOf(name)),
      deploy: has('replicas') ? { replicas: 3 } : undefined,
      expose: has('second-port-first') ? ports.toReversed() : ports,
      environment: {
        ...discovery,
        SELF: has('replicas') ? undefined : name,
        LEARNER: learner,
        PORT: portOf(name),
        ADMIN_PORT: ports[1],
        DATA: has('outside-volumes') || has('mostly-outside') ? '/srv/store' : '/data',
        SIZE_FILE: has('mostly-outside') ? '/data/size' : undefined,
        FOLLOWERS: has('refusing-followers') ? 'refuse' : undefined,
        ...(isCorrect ? {} : FLAWS[flaw].environment),
      },
    };
  }

  const upstreams = has('replicas')
    ? { PORT }
    : { UPSTREAMS: members.map((name) => `${name}:${portOf(name)}`).join() };
  const proxy = {
    ...program('gateway.js'),
    expose: [8080],
    environment: { ...discovery, ...upstreams },
  };
  const named = has('replicas') || has('bind-mount') ? [] : members;
  return {
    services: {
      ...Object.fromEntries(listed(members, has).map((name) => [name, memberOf(name)])),
      proxy: has('gateway') ? proxy : undefined,
    },
    volumes: Object.fromEntries(named.map((name) => [name, {}])),
  };
}

function systemOf({ flaw }: Combination, has: Has) {
  const members = listed(servicesOf(has).voters, has);
  const port = hasAdminPort(has) ? ADMIN_PORT : undefined;
  const status = has('no-status') ? undefined : { http: '/status', port, role: '$.role' };
  // The manual tells users with a gateway to declare the members as a group.
  const hasGroups = has('groups') || has('forgotten-member') || has('gateway');
  const { workload } = FLAWS[flaw];
  const { value, ...write } = REQUESTS[workload];
  return {
    compose: './compose.yaml',
    ...(hasGroups ? { groups: { store: { nodes: members, status } } } : { nodes: members, status }),
    clientServices: has('gateway') ? ['proxy'] : undefined,
    automaticFailover: true,
    failoverWithin: '8s',
    recoverWithin: '10s',
    load: { rate: has('low-rate') ? 2 : 8, concurrency: has('one-client') ? 1 : 3 },
    client: {
      http: {
        port: has('second-port-first') && !has('gateway') ? `${PORT}` : undefined,
        definite: [421, 503],
        [workload]: {
          ...write,
          read: { get: '/keys/{key}', value, copy: { get: '/copies/{key}' } },
        },
      },
    },
  };
}

function yamlOf(value: object): string {
  return stringify(value, { aliasDuplicateObjects: false });
}

function typescriptOf({ compose, nodes, clientServices, client, ...fields }: SystemFields): string {
  const node = { compose, services: nodes, clientServices };
  const json = (value: object): string => JSON.stringify(value, null, 2);
  return `import { defineConfig, defineSystem, httpClient } from 'ordeal';

const client = httpClient(${json(client.http)});
const fields = ${json({ name: 'store', node, ...fields })};

export default defineConfig({ systems: [defineSystem({ ...fields, client })] });
`;
}

type SystemFields = ReturnType<typeof systemOf> & { readonly nodes?: readonly string[] };
