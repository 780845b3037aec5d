// Checks the settings of a client against the facts of its server.

import type { Json, JsonObject } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import { servers } from '../../registry/servers.ts';
import { text } from '../../schema/text.ts';
import type { ClientProblem } from '../client-maker.ts';
import { tlsSchema } from '../tls/settings.ts';
import type { ServerFacts } from './server-facts.ts';

const COMMON: Readonly<Record<string, JsonObject>> = {
  user: text('the user; default: inferred from the Compose file'),
  password: text("the user's password, which is hidden in logs and reports"),
  port: {
    type: 'integer',
    minimum: 1,
    maximum: 65_535,
    description: "the port that clients use, such as that of a gateway; default: the server's port",
  },
  tls: tlsSchema,
  maintenance: {
    type: 'boolean',
    description: "true adds the server's maintenance commands and internal invariants",
  },
};

export function checkSettings(facts: ServerFacts, settings: JsonObject): ClientProblem | null {
  for (const [field, value] of Object.entries(settings)) {
    const problem = value === undefined ? null : checkSetting(facts, field, value);
    if (problem !== null) return problem;
  }
  const problem = facts.client?.checkSettings?.(settings);
  return problem ? { field: facts.name, ...problem } : null;
}

/** For a client with `otherOptions`, whose remaining options may have any name and value. */
export function checkStrictSettings(
  facts: ServerFacts,
  settings: JsonObject,
): ClientProblem | null {
  const problems = Object.entries(settings).map(([field, value]) => {
    const isStrict = field === 'maintenance' || facts.client?.settings?.[field]?.isStrict;
    return isStrict && value !== undefined ? checkSetting(facts, field, value) : null;
  });
  return problems.find((problem) => problem !== null) ?? null;
}

function checkSetting(
  { name, client }: ServerFacts,
  field: string,
  value: Json,
): ClientProblem | null {
  const names = [...Object.keys(COMMON), ...Object.keys(client?.settings ?? {})];
  if (!names.includes(field))
    return {
      field,
      message: `the ${name} client does not support ${field}`,
      hint: hintFor(field, names),
    };
  const { choices, isCount, summary } = client?.settings?.[field] ?? {};
  const unlike = (expected: string, hint: string): ClientProblem => ({
    field,
    message: `${field}: expected ${expected}, got "${value}"`,
    hint,
  });
  if (choices && !choices.includes(String(value)))
    return unlike(choices.join(' or '), hintFor(String(value), choices));
  if (isCount && !/^\d*$/.test(String(value))) return unlike('a number', `it is ${summary}`);
  if (field === 'maintenance' && typeof value !== 'boolean')
    return unlike('a boolean', 'write true or false');
  return null;
}

/** Several servers can have a setting of the same name, so `checkSettings` checks the values. */
function serverSettings(): JsonObject {
  const names = new Set(servers.flatMap(({ client }) => Object.keys(client?.settings ?? {})));
  const describe = (setting: string): string =>
    servers
      .flatMap(({ name, client }) => {
        const { summary, choices } = client?.settings?.[setting] ?? {};
        return summary === undefined
          ? []
          : `${name}: ${summary}${choices ? ` (${choices.join(', ')})` : ''}`;
      })
      .join('; ');
  return Object.fromEntries(
    [...names].map((name) => [
      name,
      { type: ['string', 'integer', 'boolean'], description: describe(name) },
    ]),
  );
}

export const readyClientSchema: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  properties: {
    name: text(
      `a bundled client: ${servers.flatMap(({ name, client }) => (client ? name : [])).join(', ')}`,
    ),
    ...COMMON,
    ...serverSettings(),
  },
};
