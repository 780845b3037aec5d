// The schema of `ordeal.yaml`: what such files are checked with, and what is published for editors
// (schemas/config.schema.json).

import type { JsonObject } from '../../base/json.ts';
import { httpClientSchema } from '../clients/http-schema.ts';
import { processClientSchema } from '../clients/process-client.ts';
import { actionsSchema, checksSchema } from '../rules/rules-schema.ts';

const text = (description: string): JsonObject => ({ type: 'string', minLength: 1, description });
const texts = (description: string): JsonObject => ({
  ...{ type: 'array', items: { type: 'string', minLength: 1 }, minItems: 1, uniqueItems: true },
  description,
});
const port = (description: string): JsonObject => ({
  description: `${description}: its number, or its name`,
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
    name: text('--option NAME=VALUE; clients are given it'),
    summary: text('a few words, lower case'),
    default: { type: ['number', 'string'], description: 'decides its type' },
    choices: texts('what it can be; absent: any number'),
    minimum: { type: 'number', description: 'of a number; absent: 0' },
  },
};

const system: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['compose'],
  properties: {
    summary: text('one line for ordeal list and reports'),
    compose: {
      description: 'the Compose file, a list of files to merge, or the content of such a file',
      oneOf: [{ type: 'string', minLength: 1 }, texts('merged in this order'), { type: 'object' }],
    },
    without: texts('services to leave out, together with every dependency on them'),
    nodes: texts('the services that are nodes; absent: those of which there are several'),
    clientServices: texts('the services among the nodes that clients use; default: all'),
    peers: {
      ...{ type: 'array', items: { type: 'integer', minimum: 1, maximum: 65_535 }, minItems: 1 },
      description:
        'ports that other nodes use; clients use one by default only if there is no other',
    },
    roles: texts('what status can tell of; faults can be aimed at them'),
    ready: {
      type: 'object',
      description: 'a request that every node answers well once it serves',
      additionalProperties: false,
      required: ['http'],
      properties: { http: text('a path: /healthz'), port: port('where; absent: the first port') },
    },
    status: {
      type: 'object',
      description: 'a request that tells how a node is',
      additionalProperties: false,
      required: ['http', 'role'],
      properties: {
        http: text('a path: /status'),
        port: port('where; absent: the first port'),
        role: path('where the role is in the answer: $.role'),
        leader: path('where the leader is, by the name of its node: $.leader'),
      },
    },
    statusTimeoutMs: {
      type: 'integer',
      minimum: 1,
      maximum: 60_000,
      description: 'time limit of a status or ready request, in milliseconds; default: 400',
    },
    clock: {
      type: 'object',
      description: 'a request that tells the time by the clock of a node, which can then be skewed',
      additionalProperties: false,
      required: ['http', 'value'],
      properties: {
        http: text('a path: /time'),
        port: port('where; absent: the first port'),
        value: path('where it is in the answer, as milliseconds since 1970 or by RFC 3339: $.now'),
      },
    },
    client: {
      description: 'how to ask it: by a client that comes with Ordeal, by HTTP, or by a program',
      oneOf: [
        { type: 'string', minLength: 1 },
        {
          ...{ type: 'object', additionalProperties: false, required: ['http'] },
          properties: { http: httpClientSchema },
        },
        processClientSchema,
      ],
    },
    actions: actionsSchema,
    checks: checksSchema,
    workloads: texts('what is asked of it; the first is the usual one'),
    options: { type: 'array', items: option, description: 'settings that clients are given' },
    nemesis: texts('the faults of a run that names none'),
    faultSchedule: {
      enum: ['overlapping', 'sequential'],
      description: 'whether generated faults take turns; default: sequential for an application',
    },
    progress: { enum: ['majority', 'all'], description: 'how many nodes suffice to serve' },
    metrics: {
      type: 'object',
      description: 'where each node serves its metrics as Prometheus reads them',
      additionalProperties: false,
      required: ['port'],
      properties: {
        port: port('where'),
        path: text('absent: /metrics'),
        only: texts('what the names begin with of those that are wanted'),
      },
    },
    alerts: {
      type: 'object',
      description: 'rules by name, for ordeal observe: no-leader: min(has_leader) < 1 for 2s',
      additionalProperties: { type: 'string', minLength: 1 },
    },
  },
};

export const configSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'ordeal.yaml',
  description: 'systems to be tested by Ordeal',
  type: 'object',
  additionalProperties: false,
  required: ['systems'],
  properties: {
    systems: {
      type: 'object',
      description: 'by name: lower-case letters, digits and hyphens',
      minProperties: 1,
      additionalProperties: system,
    },
  },
} as const satisfies JsonObject;
