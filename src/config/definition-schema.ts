// The shapes of a config in TypeScript or JavaScript, and of what its functions return, as JSON
// Schemas. Configs are not type-checked when they are loaded. The types are in definition.ts; rules
// that need more than a shape are in check-config.ts.

import type { JsonObject } from '../base/json.ts';
import { attachSchema, kubernetesSchema } from './attach/schema.ts';
import { loadSchema } from './default-load.ts';
import { disksSchema } from './disks.ts';
import { guaranteeSchemas } from './guarantee.ts';
import { httpAccessSchema } from './http-access.ts';
import { lifecycleSchemas } from './lifecycle-schema.ts';
import { recoverySchemas } from './recovery.ts';
import { stubsSchema } from './stubs/stubs-schema.ts';

const string: JsonObject = { type: 'string' };
const name: JsonObject = { type: 'string', minLength: 1 };
const number: JsonObject = { type: 'number' };
const boolean: JsonObject = { type: 'boolean' };
const callable: JsonObject = { callable: true };
const nothing: JsonObject = { type: 'null' };
const positive: JsonObject = { type: 'integer', minimum: 1 };
const duration: JsonObject = { type: 'number', minimum: 0 };
const port: JsonObject = { type: 'integer', minimum: 1, maximum: 65_535 };

const listOf = (items: JsonObject): JsonObject => ({ type: 'array', items });
const mapOf = (values: JsonObject): JsonObject => ({
  type: 'object',
  additionalProperties: values,
});
const either = (...anyOf: readonly JsonObject[]): JsonObject => ({ anyOf });
const object = (required: JsonObject, optional: JsonObject = {}): JsonObject => ({
  type: 'object',
  required: Object.keys(required),
  properties: { ...required, ...optional },
});

const names = listOf(name);
const someNames: JsonObject = { ...names, minItems: 1 };
const range = object({ minimum: number, maximum: number });

const plain: JsonObject = { type: ['string', 'number', 'boolean', 'null'] };

const option = object(
  { name, default: { type: ['number', 'string'] } },
  {
    summary: string,
    choices: listOf(string),
    minimum: number,
    drawn: either(range, someNames),
    scenarioDefault: { type: ['number', 'string'] },
    workloads: someNames,
  },
);

const experiment: JsonObject = {
  consistency: names,
  maxStaleness: duration,
  settings: object(
    {},
    {
      nodes: positive,
      rate: { type: 'number', exclusiveMinimum: 0 },
      concurrency: positive,
      keys: positive,
      timeLimitMs: positive,
      operationTimeoutMs: positive,
      liveness: { const: 'core' },
      options: mapOf(either(plain, listOf(plain), mapOf(plain))),
    },
  ),
};

const bug = object(
  { name, workload: name, nemesis: names, breaks: string, seedsMax: positive },
  experiment,
);

const finding = object(
  {
    name,
    workload: name,
    nemesis: names,
    shows: string,
    violation: { type: ['string', 'null'] },
    source: string,
  },
  { ...experiment, versions: names, plan: { type: 'array' } },
);

const invariant = object(
  { name: string, promise: string },
  {
    source: string,
    ofStates: callable,
    follow: callable,
    ofStatuses: callable,
    ofExits: callable,
    ofFiles: object({ name, look: callable }),
    duty: object({ withinMs: callable, undone: callable }),
  },
);

const nemesis = object(
  { name: string, inject: callable },
  {
    summary: string,
    durationMs: object({ minimum: duration, maximum: duration }),
    draw: callable,
    deposesLeader: boolean,
    heal: callable,
    evidence: callable,
  },
);

const moment = object({
  name,
  summary: string,
  event: { type: 'string', pattern: '^(logs .+|sends .+|syncs)$' },
});

const source = either(
  object({ kind: { const: 'image' }, name }, { program: name }),
  object({ kind: { const: 'build' }, dockerfile: name }),
  object({ kind: { const: 'debian' }, packages: someNames, program: name }),
  object({ kind: { const: 'command' }, path: name }),
  object({ kind: { const: 'node' }, file: name }),
);

const composeFiles = either(name, someNames, { type: 'object' });

const uniqueNames: JsonObject = { ...names, uniqueItems: true };
const voters: JsonObject = { ...uniqueNames, minItems: 1 };

const membership: JsonObject = {
  ...object(
    { members: callable, remove: callable },
    {
      add: callable,
      promote: callable,
      replace: callable,
      env: callable,
      minimum: positive,
      rejoin: boolean,
      spares: uniqueNames,
    },
  ),
  additionalProperties: false,
};

const version: JsonObject = {
  ...object(
    { name },
    {
      run: either(source, { ...listOf(source), minItems: 1 }),
      compose: composeFiles,
      services: { type: 'object' },
      rollback: boolean,
    },
  ),
  additionalProperties: false,
};

const maintenance: JsonObject = {
  ...object(
    { name },
    {
      run: either(name, { ...listOf(string), minItems: 1 }, callable),
      post: name,
      port: either(port, name),
      services: someNames,
      workloads: someNames,
    },
  ),
  additionalProperties: false,
};

const hookOrRequest = either(callable, { type: 'object' });

/** `name`, `node` and `client` are checked separately, and shared fields by the YAML schema. */
export const systemSchema = object(
  {},
  {
    summary: string,
    nodes: either(positive, object({ default: positive }, { minimum: positive, names: callable })),
    roles: names,
    packages: names,
    status: hookOrRequest,
    copies: object({}, { read: names, digest: { type: 'boolean' } }),
    statusTimeoutMs: { type: 'integer', minimum: 1, maximum: 60_000 },
    ready: hookOrRequest,
    clock: hookOrRequest,
    setup: either(callable, { type: 'array' }),
    progress: string,
    progressCore: { enum: ['majority', 'all'] },
    moments: listOf(moment),
    options: {
      ...listOf(option),
      description: "write it as options: [{ name: 'reads', summary: '…', default: 'fresh' }]",
    },
    bugs: listOf(bug),
    findings: listOf(finding),
    invariants: listOf(invariant),
    http: httpAccessSchema,
    metrics: object({ port: name }, { path: name, only: listOf(string) }),
    alerts: listOf(object({ name, rule: name })),
    faultSchedule: { enum: ['overlapping', 'sequential'] },
    application: { type: 'boolean' },
    load: loadSchema,
    ...recoverySchemas,
    ...lifecycleSchemas.typescript,
    ...guaranteeSchemas.typescript,
    disks: disksSchema,
    stubs: stubsSchema,
    membership,
    versions: listOf(version),
    maintenance: listOf(maintenance),
    usualNemeses: names,
    nemeses: listOf(nemesis),
    workloads: names,
    gateWorkloads: names,
  },
);

/** The forms of `node` other than a function, by the field that identifies each. */
export const nodeSchemas = {
  compose: object(
    {
      compose: composeFiles,
    },
    { services: someNames, clientServices: someNames, without: someNames, peers: listOf(port) },
  ),
  attach: object({ attach: attachSchema }),
  kubernetes: object({ kubernetes: kubernetesSchema }),
  speaks: object({
    speaks: { const: 'maelstrom' },
    program: either(name, nothing),
    argsOf: callable,
    greetings: callable,
    latencyMs: callable,
  }),
  create: object({ create: callable, module: name }),
} as const;

const words: JsonObject = { type: ['string', 'null'] };
const operation = object(
  { key: boolean, takes: words, gives: words },
  {
    summary: string,
    fits: callable,
    numbers: either({ enum: ['all', 'steps'] }, names),
    repeats: either({ enum: ['value', 'steps'] }, object({ keys: name }, { mayOmit: boolean })),
    idempotent: boolean,
    refused: string,
    optional: boolean,
    timeoutMs: { type: 'number', minimum: 0 },
  },
);

export const workloadSchema = object(
  { name, operations: mapOf(operation), create: callable },
  { summary: string, promise: string, settings: names },
);

/** Numbers and booleans are converted to strings. */
const scalar: JsonObject = { type: ['string', 'number', 'boolean'] };

const processFields: JsonObject = {
  run: either(source, listOf(source)),
  args: listOf(scalar),
  env: mapOf(scalar),
  files: mapOf(string),
  user: name,
  memory: string,
  stop: object({}, { signal: { type: 'string', pattern: '^SIG[A-Z0-9]+$' }, graceMs: duration }),
};

/** What `node()` returns. Its ports are checked separately. */
export const describedNodeSchema = object(
  {},
  { ...processFields, sidecars: mapOf(object({}, processFields)) },
);

const targets = either(
  object({ select: { const: 'role' }, role: name }),
  object({ select: { const: 'named' }, name }),
  object({ select: { const: 'nodes' }, nodes: someNames }),
  ...['one', 'minority', 'majority', 'quorum', 'all', 'leader', 'follower', 'zone', 'there'].map(
    (select) => object({ select: { const: select } }),
  ),
);

const generator = object({ next: callable, update: callable });
const checker = object(
  { name, check: callable },
  { promise: words, online: callable, needsCompleteRun: { type: 'boolean' } },
);
const anomaly = object({ kind: name, summary: string, ops: listOf(number) }, { key: string });
const generatedOp = object({ time: number, process: number, f: name }, { key: string });

/** What the functions of a config must return. */
export const resultSchemas = {
  processes: object({}, { sidecars: mapOf(object({})) }),
  names: { ...someNames, uniqueItems: true },
  args: listOf(scalar),
  status: either(
    nothing,
    object(
      {},
      {
        role: words,
        leader: words,
        shard: words,
        shards: either(nothing, mapOf(words)),
        details: { type: 'object' },
        targets: mapOf(either(object({ nodes: names }), object({ clients: names }))),
      },
    ),
  ),
  clock: number,
  members: either(voters, object({ voters }, { learners: uniqueNames, outgoing: uniqueNames })),
  env: mapOf(string),
  draw: object({}, { targets }),
  greetings: listOf(object({ type: name })),
  callable,
  optionalCallable: either(nothing, callable),
  objection: either(
    nothing,
    object({ summary: string, nodes: names }, { values: { type: 'object' } }),
  ),
  duration,
  workloadRun: object(
    { generator, final: either(nothing, callable), checkers: listOf(checker), required: names },
    { finalTimeoutMs: duration },
  ),
  generator,
  step: either(
    object({ kind: { const: 'op' }, op: generatedOp, rest: generator }),
    object({ kind: { const: 'pending' }, rest: generator }, { wake: number }),
    object({ kind: { const: 'done' } }),
  ),
  check: either(
    object({ verdict: { const: 'valid' } }),
    object({ verdict: { const: 'invalid' }, anomalies: listOf(anomaly) }),
    object({ verdict: { const: 'unknown' }, reason: string }),
  ),
  violation: either(nothing, object({ index: number }, { key: string })),
  online: object({ push: callable, advance: callable }),
} as const satisfies Readonly<Record<string, JsonObject>>;
