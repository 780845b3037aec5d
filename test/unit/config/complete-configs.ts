// Valid configs that use every field, as trees to mutate.

import type { Tree } from './mutations.ts';

const returns = (result: Tree, parameters = ''): Tree => ({ [`=>${parameters}`]: result });

/** What the trees in JavaScript refer to. */
export const PRELUDE = `
const program = (env) => ({ start() {}, receive() {} });
const counting = (n) => ({
  next: ({ free, processes, time }) =>
    n === 0 ? { kind: 'done' } : free.length === 0 ? { kind: 'pending', rest: counting(n) }
    : { kind: 'op', op: { time, process: processes[free[0]], f: 'ping' }, rest: counting(n - 1) },
  update: () => counting(n),
});
const idle = counting(0);
`;

const experiment = {
  workload: "'pings'",
  nemesis: ["'poke'"],
  settings: { nodes: '2', rate: '20', timeLimitMs: '500', options: { depth: '2' } },
};
const objection = { summary: "'wrong'", nodes: ["'n1'"], values: { term: '1' } };

/** Runs in the simulator, which calls every one of its functions. */
export const simulatedSystem = {
  name: "'store'",
  summary: "'a store'",
  nodes: { default: '2', minimum: '1', names: returns(["'n1'", "'n2'"]) },
  roles: ["'leader'"],
  packages: ["'node:fs'"],
  node: {
    module: "'file:///store.mjs'",
    create: returns({ start: '() => {}', receive: '() => {}' }),
  },
  status: returns({
    role: "'leader'",
    leader: "'n1'",
    details: { term: '1' },
    targets: { holders: { nodes: ["'n1'"] } },
  }),
  statusTimeoutMs: '400',
  ready: returns('!statuses.includes(null)', 'statuses'),
  setup: returns('undefined'),
  progress: "'All nodes run.'",
  progressCore: "'all'",
  moments: [{ name: "'sync'", summary: "'a node syncs'", event: "'syncs'" }],
  options: [
    {
      name: "'depth'",
      summary: "'a depth'",
      default: '1',
      minimum: '0',
      drawn: { minimum: '1', maximum: '3' },
    },
    { name: "'reads'", summary: "'a mode'", default: "'fresh'", choices: ["'fresh'"] },
  ],
  bugs: [{ name: "'lossy'", breaks: "'It loses.'", seedsMax: '1', ...experiment }],
  findings: [
    {
      name: "'known'",
      shows: "'It holds.'",
      violation: 'null',
      source: "'a page'",
      versions: ["'1'"],
      plan: [
        { id: "'f1'", kind: "'pause'", at: '100', until: '200', targets: { select: "'one'" } },
      ],
      ...experiment,
    },
  ],
  invariants: [
    {
      name: "'statuses'",
      promise: "'It holds.'",
      source: "'a page'",
      ofStatuses: returns(returns(objection)),
    },
    {
      name: "'states'",
      promise: "'It holds.'",
      ofStates: returns(returns(returns('null'))),
      follow: returns(returns('true')),
    },
    {
      name: "'rest'",
      promise: "'It holds.'",
      ofExits: returns('null'),
      ofFiles: { name: "'log'", look: returns('null') },
      duty: { withinMs: returns('100'), undone: returns('null') },
    },
  ],
  alerts: [{ name: "'down'", rule: "'up < 1'" }],
  usualNemeses: ["'poke'"],
  nemeses: [
    {
      name: "'poke'",
      summary: "'pokes a node'",
      durationMs: { minimum: '50', maximum: '100' },
      draw: returns({ targets: { select: "'nodes'", nodes: ["'n1'"] }, value: '1' }),
      inject: returns('1'),
      heal: returns('undefined'),
      evidence: returns('true'),
    },
  ],
  workloads: ["'pings'"],
  client: returns({ pings: { ping: returns('1') }, close: returns('undefined') }),
};

export const customWorkload = {
  name: "'pings'",
  summary: "'pings'",
  promise: "'it answers'",
  operations: {
    ping: {
      summary: "'pings'",
      key: 'false',
      takes: 'null',
      gives: "'a number'",
      fits: returns('true'),
    },
  },
  create: returns({
    generator: 'counting(20)',
    final: returns({
      next: returns(
        {
          kind: "'op'",
          op: { time: 'time', process: 'processes[0]', f: "'ping'", value: '1' },
          rest: 'idle',
        },
        '{ time, processes }',
      ),
      update: returns('idle'),
    }),
    checkers: [
      {
        name: "'answers'",
        promise: "'It answers.'",
        check: returns({
          verdict: "'invalid'",
          anomalies: [{ kind: "'silence'", summary: "'none'", ops: ['0'], details: '1' }],
        }),
        online: returns({ push: returns('null'), advance: returns('null') }),
      },
    ],
    required: ["'ping'"],
  }),
};

const process = {
  run: [
    { kind: "'command'", path: "'/bin/sleep'" },
    { kind: "'image'", name: "'store:1'", program: "'/store'" },
  ],
  args: ["'60'"],
  env: { MODE: "'test'" },
  files: { "'/etc/store'": "'text'" },
  user: "'nobody'",
  memory: "'64MiB'",
  stop: { signal: "'SIGTERM'", graceMs: '100' },
};

/** Systems whose nodes are servers, services of a Compose file, and a Maelstrom program. */
export const otherSystems = [
  {
    name: "'server'",
    node: returns({
      ...process,
      ports: { client: '8080', peers: ['8081'] },
      sidecars: { helper: process },
    }),
    clock: returns('0'),
    maintenance: [{ name: "'compact'", post: "'/compact'", port: "'client'" }],
    membership: { members: '() => []', remove: '() => {}', minimum: '2', spares: ["'n9'"] },
    versions: [{ name: "'a'" }, { name: "'b'", run: process.run, rollback: 'false' }],
    metrics: { port: "'client'", path: "'/metrics'", only: ["'store_'"] },
  },
  {
    name: "'stack'",
    node: {
      compose: "'compose.yaml'",
      services: ["'kv'"],
      clientServices: ["'kv'"],
      peers: ['8081'],
    },
  },
  {
    name: "'speaker'",
    node: {
      speaks: "'maelstrom'",
      program: "'/bin/cat'",
      argsOf: returns([]),
      greetings: returns([]),
      latencyMs: returns('0'),
    },
  },
];

export const COMPOSE = 'services:\n  kv:\n    image: store:1\n    ports: [8080]\n';

const request = { http: '/status', port: '8080' };

/** Rendered as YAML in flow style. */
export const yamlConfig = {
  systems: {
    store: {
      summary: 'a store',
      compose: {
        services: {
          kv: {
            image: 'store',
            command: ['serve'],
            entrypoint: '/store',
            environment: { MODE: 'test' },
            ports: ['"8080:8080"', { target: '8082' }],
            expose: ['8081'],
            volumes: ['"data:/data"', { type: 'volume', source: 'data', target: '/more' }],
            depends_on: { helper: { condition: 'service_started' } },
            healthcheck: { test: ['CMD', 'check'], interval: '1s', retries: '3' },
            deploy: { replicas: '2', resources: { limits: { memory: '64M' } } },
            networks: { default: { aliases: ['store'] } },
            user: 'nobody',
            hostname: 'kv',
            stop_signal: 'SIGTERM',
            stop_grace_period: '1s',
          },
          spare: { image: 'store' },
          helper: { image: 'helper', expose: ['9000'] },
        },
        volumes: { data: '{}' },
      },
      nodes: ['kv'],
      clientServices: ['kv'],
      peers: ['8081'],
      roles: ['leader'],
      ready: request,
      status: { ...request, role: '$.role', leader: '$.leader' },
      clock: { ...request, value: '$.now' },
      client: {
        http: {
          port: 'http',
          headers: { accept: 'text/plain' },
          definite: ['400'],
          counter: {
            read: { get: '"/{key}"', value: '$.value', parse: 'true', absent: ['404'] },
            add: { post: '"/{key}"', body: '"{value}"', fail: ['409'] },
          },
        },
      },
      workloads: ['counter'],
      options: [{ name: 'reads', summary: 'a mode', default: 'fresh', choices: ['fresh'] }],
      nemesis: ['kill'],
      versions: [{ name: 'a' }, { name: 'b', services: { kv: { tag: 'b', command: ['run'] } } }],
      maintenance: [
        { name: 'compact', run: ['compact'], services: ['kv'], workloads: ['counter'] },
      ],
      membership: { spares: ['spare'], members: 'list', remove: ['drop', '"{node}"'] },
      progress: 'majority',
      metrics: { port: '8080', path: '/metrics', only: ['store_'] },
      alerts: { down: 'up < 1' },
    },
    scripted: {
      compose: 'compose.yaml',
      client: { command: ['client'], per: 'run' },
      workloads: ['set'],
    },
    ready: { compose: 'compose.yaml', client: 'redis' },
  },
};
