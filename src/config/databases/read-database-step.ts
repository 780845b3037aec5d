// Reads a step with `sql`, `mongo` or `redis`. The values have passed the schema.

import { assert, InputError } from '../../base/errors.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { databaseSource } from '../../clients/databases/database-source.ts';
import { fillMongo } from '../../clients/databases/mongo-template.ts';
import { preparedSource } from '../../clients/databases/prepared-source.ts';
import { fillRedis } from '../../clients/databases/redis-template.ts';
import type { RowSource } from '../../clients/steps/source.ts';
import { tlsSchema } from '../../clients/tls/settings.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { StepContext } from '../steps/context.ts';
import { readConnection } from './read-connection.ts';

export const DATABASE_KINDS = ['sql', 'mongo', 'redis'] as const;

export type { DatabaseStep } from './definition.ts';

const command: JsonObject = { type: 'object', minProperties: 1 };

export const databaseSchemas: JsonObject = {
  sql: { type: 'string', minLength: 1, description: 'statements for PostgreSQL, MySQL or MariaDB' },
  mongo: {
    description: 'a MongoDB command such as find or aggregate, or a list of commands',
    oneOf: [command, { type: 'array', items: command, minItems: 1 }],
  },
  redis: {
    description: 'a Redis command on each line, or the arguments of one command',
    oneOf: [
      { type: 'string', minLength: 1 },
      { type: 'array', items: { type: ['string', 'number'] }, minItems: 1 },
    ],
  },
  driver: {
    enum: ['postgresql', 'mysql'],
    description: "the protocol of sql; default: by the service's image or port, else postgresql",
  },
  url: {
    type: 'string',
    minLength: 1,
    description: "the database's URL; its host is a Compose service, or with attach any server",
  },
  tls: tlsSchema,
  user: { type: 'string', description: "the database user; default: from the service's variables" },
  password: {
    type: 'string',
    description: "that user's password; default: from the service's variables",
  },
  database: {
    type: ['string', 'integer'],
    description:
      "the database's name, or its number in Redis; default: from the service's variables",
  },
};

/** `at` is the whole step. Throws an `InputError` with the position. */
export function readDatabaseStep(at: LocatedValue, context: StepContext): RowSource {
  const { expectsNoRows = false, role } = context;
  const [query] = DATABASE_KINDS.flatMap((kind) => at.field(kind) ?? []);
  assert(query !== undefined, 'a database step has a query');
  checkQuery(query);
  if (expectsNoRows && query.key === 'mongo' && query.isList) refuseDiscardedReads(query);
  const access = readConnection(at, query, context);
  if (access === null)
    return { packages: [], read: () => Promise.reject(at.problem('url: a variable is not set')) };
  const password = at.field('password');
  if (password !== null && !password.text().includes('{'))
    context.variables.addSecret('the password', password.text(), password.place);
  // MongoDB treats a database that does not exist as empty, so a guess could hide a violation.
  if (query.key === 'mongo' && (at.field('database') ?? access.inferred.database) === undefined) {
    throw at.problem('mongo needs the name of a database', 'add database: NAME');
  }
  const overrides = ['user', 'password', 'database']
    .flatMap((name) => at.field(name) ?? [])
    .map((field) => [field.key, field.text()] as const);
  const step = { ...access, isAction: role === 'action', overrides, expectsNoRows };
  const source = databaseSource({ ...step, template: query.value as Json });
  return query.key === 'sql' ? { ...source, prepared: preparedSource(step) } : source;
}

/** Finds the mistakes that show without a server. */
function checkQuery(query: LocatedValue): void {
  checkDigits(query);
  try {
    if (query.key === 'mongo') fillMongo(query.value as Json, {});
    if (query.key === 'redis') fillRedis(query.value as Json, {});
  } catch (error) {
    throw error instanceof InputError
      ? query.problem(`${query.key}: ${error.message}`, error.hint)
      : error;
  }
}

function refuseDiscardedReads(commands: LocatedValue): void {
  for (const at of commands.items().slice(0, -1)) {
    const [name = ''] = Object.keys(at.value as JsonObject);
    const writes = /"\$(out|merge)":/.test(JSON.stringify(at.value));
    if (writes || !['find', 'distinct', 'aggregate'].includes(name)) continue;
    throw at.problem('noRows would see only the last reply', 'write one check for each command');
  }
}

/** `text` throws for an integer that parsing has rounded. */
function checkDigits(at: LocatedValue): void {
  if (typeof at.value === 'number') at.text();
  if (at.isList) for (const item of at.items()) checkDigits(item);
  if (at.isMap) for (const [, field] of at.fields()) checkDigits(field);
}
