// The schema of `ordeal.yaml`: what such files are checked with, and what is published for editors
// (schemas/config.schema.json).

import type { JsonObject } from '../../base/json.ts';
import { processClientSchema } from '../../clients/process/process-client.ts';
import { readyClientSchema } from '../../clients/ready/settings.ts';
import { text } from '../../schema/text.ts';
import { attachSchema, commandNemesesSchema, kubernetesSchema } from '../attach/schema.ts';
import { loadSchema } from '../default-load.ts';
import { disksSchema } from '../disks.ts';
import { guaranteeSchemas } from '../guarantee.ts';
import { httpAccessSchema } from '../http-access.ts';
import { lifecycleSchemas } from '../lifecycle-schema.ts';
import { httpClientSchema } from '../mapping/http-schema.ts';
import { recoverySchemas } from '../recovery.ts';
import { rulesSchemas } from '../rules/rules-schema.ts';
import { stubsSchema } from '../stubs/stubs-schema.ts';

const texts = (description: string): JsonObject => ({
  ...{ type: 'array', items: { type: 'string', minLength: 1 }, minItems: 1, uniqueItems: true },
  description,
});
const port = (description: string): JsonObject => ({
  description,
  oneOf: [
    { type: 'integer', minimum: 1, maximum: 65_535 },
    { type: 'string', minLength: 1 },
  ],
});
const path = (description: string): JsonObject => ({
  ...{ type: 'string', pattern: '^\\$', description },
});

const option: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['name', 'default'],
  properties: {
    name: text('option name, as in --option NAME=VALUE; the value is passed to clients'),
    summary: text('short description, in lower case'),
    default: {
      type: ['number', 'string'],
      description: 'default value, which also sets the type of the option',
    },
    choices: texts('allowed values; default: any number'),
    minimum: { type: 'number', description: 'minimum of a numeric option; default: 0' },
    workloads: {
      ...texts('the workloads that use it; setting it for another one is a gap'),
      minItems: 1,
    },
  },
};

const moment: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['name', 'event'],
  properties: {
    name: text('the name that plans and reports use'),
    summary: text('short description; default: the event'),
    event: {
      type: 'string',
      pattern: '^(logs .+|sends .+|syncs)$',
      description: 'logs TEXT, sends TYPE or syncs',
    },
  },
};

const command = (description: string): JsonObject => ({
  description,
  oneOf: [text('a command line'), { type: 'array', items: { type: 'string' }, minItems: 1 }],
});

const membership: JsonObject = {
  type: 'object',
  description: 'commands that run in a member; enables the membership nemesis',
  additionalProperties: false,
  properties: {
    spares: texts(
      'services that are not started at first, and may join in this order; required without rejoin',
    ),
    rejoin: {
      type: 'boolean',
      description: 'a removed member may join again under its old name, with an empty disk',
    },
    members: command('prints one node name per line, followed by "learner" if it does not vote'),
    add: command('announces {node}, whose address is {host}, before it is started'),
    promote: command('makes {node} a voter after it was started'),
    remove: command('removes {node} from the cluster'),
    minimum: {
      type: 'integer',
      minimum: 1,
      description: 'the fewest voters that a change may leave; default: 3',
    },
    environment: {
      type: 'object',
      additionalProperties: { type: 'string' },
      description: 'variables for a node that joins; may contain {node}, {host} and {members}',
    },
    memberFormat: text('the form of each entry in the comma-separated {members}; default: {node}'),
  },
};

const maintenance: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  properties: {
    name: text('the name of the command in plans and reports'),
    run: command('runs in the node, and exits when the work is done'),
    post: text('instead of run: the path of an HTTP POST request, such as /compact'),
    port: port('port number or name for post; default: the first port'),
    services: texts('the services that have this command; default: all nodes'),
    workloads: texts('the workloads with which the command may run; default: all'),
  },
};

const serviceOverride: JsonObject = {
  type: 'object',
  additionalProperties: false,
  minProperties: 1,
  properties: {
    tag: text("another tag of the service's image"),
    image: text("replaces the service's image or build"),
    build: { type: ['string', 'object'], description: "merged into the service's build" },
    environment: { type: ['object', 'array'], description: "merged into the service's variables" },
    command: command("replaces the service's command"),
    entrypoint: command("replaces the service's entry point"),
  },
};

const version: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  properties: {
    name: text('the name of the version in plans and reports'),
    services: {
      type: 'object',
      additionalProperties: serviceOverride,
      description: 'how this version differs from the Compose file, by service',
    },
    program: text('replaces node.program in this version'),
    rollback: {
      type: 'boolean',
      description: 'false if a node cannot return from this version to the previous one',
    },
  },
};

const template: JsonObject = {
  type: ['string', 'number', 'boolean'],
  description:
    'in quotes, it may contain {id}, {host}, {peers}, {nodes}, {hosts.ID}, {data}, {version} and {options.NAME}',
};

const node: JsonObject = {
  type: 'object',
  description: 'a Node.js program that every node runs; an alternative to compose',
  additionalProperties: false,
  required: ['program', 'ports'],
  properties: {
    program: text('the JavaScript file to start, relative to this file'),
    count: {
      type: 'integer',
      minimum: 1,
      maximum: 100,
      description: 'the number of nodes, unless --nodes overrides it; default: 3',
    },
    ports: {
      type: 'array',
      items: { type: 'integer', minimum: 1, maximum: 65_535 },
      minItems: 1,
      uniqueItems: true,
      description: 'the ports that clients use; the first is the default',
    },
    args: { type: 'array', items: template, description: "the program's arguments" },
    environment: {
      type: 'object',
      additionalProperties: template,
      description: "the program's environment variables",
    },
    peerFormat: text(
      'the form of each entry in the comma-separated {peers} and {nodes}; may contain {id} and {host}; default: {host}',
    ),
    stopGracePeriod: text(
      'the time from SIGTERM until the program is killed, such as 30s; default: 10s',
    ),
  },
};

const statusRequest: JsonObject = {
  type: 'object',
  description: 'a request that returns the status of a node',
  additionalProperties: false,
  required: ['http', 'role'],
  properties: {
    http: text('request path, such as /status'),
    port: port('port number or name; default: the first port'),
    role: path('JSON path of the role in the response, such as $.role'),
    leader: path("JSON path of the leader's node name in the response, such as $.leader"),
    term: path("JSON path of the node's term, such as $.term"),
    shard: path("JSON path of the name of the node's shard, such as $.shard"),
    shards: path("JSON path of an object with the node's role in each shard, such as $.queues"),
  },
};

const logPatterns = (description: string): JsonObject => ({
  description,
  oneOf: [text('a regular expression'), texts('regular expressions')],
});

const logStatus: JsonObject = {
  type: 'object',
  description: "the lines of a node's log that give its role",
  additionalProperties: false,
  required: ['log'],
  properties: {
    log: {
      type: 'object',
      description: 'instead of http: patterns by role; a group named term captures the term',
      required: ['leader'],
      properties: { leader: logPatterns('the lines that a node logs when it becomes the leader') },
      additionalProperties: logPatterns('the lines that it logs when it takes another role'),
    },
    port: port('port number or name; default: the first port'),
  },
};

/** The reader reports empty lists and duplicates, together with the other problems of the groups. */
const members = (description: string): JsonObject => ({
  type: 'array',
  items: { type: 'string', minLength: 1 },
  description,
});

const group: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['nodes'],
  properties: {
    nodes: members('the members: names of services or nodes'),
    voters: members('the members that count toward a quorum; default: all'),
    witnesses: members('the members that hold no data, such as arbiters'),
    electedBy: text("the group or node that elects the leader; default: the group's own voters"),
    status: {
      description: "default: the system's status, or the bundled status of the group's server",
      oneOf: [
        text('the name of a bundled client, or none for a port check'),
        statusRequest,
        logStatus,
      ],
    },
    topology: recoverySchemas['topology'] as JsonObject,
    leaderRole: recoverySchemas['leaderRole'] as JsonObject,
    automaticFailover: recoverySchemas['automaticFailover'] as JsonObject,
  },
};

const system: JsonObject = {
  type: 'object',
  additionalProperties: false,
  properties: {
    summary: text('one-line description for ordeal list and reports'),
    compose: {
      description: 'the Compose file, a list of files to merge, or the content of such a file',
      oneOf: [
        { type: 'string', minLength: 1 },
        texts('Compose files, merged in this order'),
        { type: 'object' },
      ],
    },
    node,
    kubernetes: kubernetesSchema,
    attach: attachSchema,
    nemeses: commandNemesesSchema,
    without: texts('services to leave out, together with every dependency on them'),
    nodes: texts('services to inject faults into; default: inferred from the Compose file'),
    clientServices: texts(
      'the services among the nodes that clients use; default: all, or the main group, or with actions the choice of init',
    ),
    application: {
      type: 'boolean',
      description:
        'false for a cluster; default: true with actions, or with clientServices and neither groups nor a bundled client',
    },
    peers: {
      ...{ type: 'array', items: { type: 'integer', minimum: 1, maximum: 65_535 }, minItems: 1 },
      description:
        'ports for traffic between nodes; by default, clients use one only if there is no other port',
    },
    roles: texts('roles that the status request can report; faults can target them'),
    ready: {
      type: 'object',
      description: 'readiness check: a request that succeeds once the node is ready',
      additionalProperties: false,
      required: ['http'],
      properties: {
        http: text('request path, such as /healthz'),
        port: port('port number or name; default: the first port'),
      },
    },
    status: {
      description: "a request that returns a node's role, or the log lines that give it",
      oneOf: [statusRequest, logStatus],
    },
    groups: {
      type: 'object',
      additionalProperties: group,
      description: 'the sets of nodes that replicate the same data, by name',
    },
    statusTimeoutMs: {
      type: 'integer',
      minimum: 1,
      maximum: 60_000,
      description: 'time limit of a status or ready request, in milliseconds; default: 400',
    },
    clock: {
      type: 'object',
      description: 'a request that returns the time on a node; makes clock a default nemesis',
      additionalProperties: false,
      required: ['http', 'value'],
      properties: {
        http: text('request path, such as /time'),
        port: port('port number or name; default: the first port'),
        value: path(
          'JSON path of the time (Unix milliseconds or RFC 3339) in the response, such as $.now',
        ),
      },
    },
    client: {
      description: 'the client: the name of a bundled client, an HTTP mapping, or a program',
      oneOf: [
        { type: 'string', minLength: 1 },
        {
          ...{ type: 'object', additionalProperties: false, required: ['http'] },
          properties: { http: httpClientSchema },
        },
        processClientSchema,
        readyClientSchema,
      ],
    },
    http: httpAccessSchema,
    ...rulesSchemas,
    workloads: texts('supported workloads; the first is the default'),
    gateWorkloads: texts(
      'the workloads that share the scenarios of `--level scenarios`; default: the first',
    ),
    options: { type: 'array', items: option, description: 'options that are passed to clients' },
    nemesis: texts('default fault kinds, used without --nemesis'),
    moments: {
      type: 'array',
      items: moment,
      description: 'events at which generated plans aim some faults, such as a log line',
    },
    disks: disksSchema,
    stubs: stubsSchema,
    maintenance: {
      type: 'array',
      items: maintenance,
      description:
        'commands, such as a compaction, that a sweep runs to provoke snapshots, races and file operations',
    },
    membership,
    versions: {
      type: 'array',
      items: version,
      description: 'at least two versions, oldest first; enables the upgrade nemesis',
    },
    faultSchedule: {
      enum: ['overlapping', 'sequential'],
      description: 'whether generated faults may overlap; default: sequential for an application',
    },
    load: loadSchema,
    ...recoverySchemas,
    ...lifecycleSchemas.yaml,
    ...guaranteeSchemas.yaml,
    progress: {
      enum: ['majority', 'all'],
      description: 'how many nodes the system needs to make progress',
    },
    metrics: {
      type: 'object',
      description: 'the Prometheus metrics endpoint of each node',
      additionalProperties: false,
      required: ['port'],
      properties: {
        port: port('port number or name'),
        path: text('request path; default: /metrics'),
        only: texts('name prefixes of the metrics to collect'),
      },
    },
    alerts: {
      type: 'object',
      description:
        'alert rules for ordeal observe, by name, such as no-leader: min(has_leader) < 1 for 2s',
      additionalProperties: { type: 'string', minLength: 1 },
    },
  },
};

export const configSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'ordeal.yaml',
  description: 'the systems that Ordeal tests',
  type: 'object',
  additionalProperties: false,
  required: ['systems'],
  properties: {
    projectDirectory: text(
      'the base of relative paths and the directory of .env; default: the directory of this file',
    ),
    systems: {
      type: 'object',
      description: 'systems by name; a name has lower-case letters, digits and hyphens',
      minProperties: 1,
      additionalProperties: system,
    },
  },
} as const satisfies JsonObject;
