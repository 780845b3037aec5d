// Checks the settings of a client against the facts of its server.

import type { Json, JsonObject } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import { servers } from '../../registry/servers.ts';
import { text } from '../../schema/text.ts';
import type { ClientProblem } from '../client-maker.ts';
import { isSecretReference, orSecret } from '../secret-reference.ts';
import { tlsSchema } from '../tls/settings.ts';
import type { ServerFacts } from './server-facts.ts';

const COMMON: Readonly<Record<string, JsonObject>> = {
  user: orSecret(text('the user; default: inferred from the Compose file')),
  password: orSecret(text("the user's password, which is hidden in logs and reports")),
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

/** With the hidden settings, these may come from a Secret. */
const LOGIN = /^(user|database|authSource|vhost|[a-z]+User)$/;

/** Whether a setting's value is hidden in logs and reports. */
export function isHiddenSetting({ client }: ServerFacts, name: string): boolean {
  return name === 'password' || client?.settings?.[name]?.isSecret === true;
}

function isLoginSetting(facts: ServerFacts, name: string): boolean {
  return LOGIN.test(name) || isHiddenSetting(facts, name);
}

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
    const isChecked = isStrict || isSecretReference(value);
    return isChecked && value !== undefined ? checkSetting(facts, field, value) : null;
  });
  return problems.find((problem) => problem !== null) ?? null;
}

function checkSetting(facts: ServerFacts, field: string, value: Json): ClientProblem | null {
  const { name, client } = facts;
  const names = [...Object.keys(COMMON), ...Object.keys(client?.settings ?? {})];
  if (!names.includes(field))
    return {
      field,
      message: `the ${name} client does not support ${field}`,
      hint: hintFor(field, names),
    };
  if (isSecretReference(value)) {
    if (isLoginSetting(facts, field)) return null;
    const logins = names.filter((each) => isLoginSetting(facts, each));
    const hint = `write the value; a Secret may supply ${logins.join(', ')}`;
    return { field, message: `${field} cannot come from a Secret`, hint };
  }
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
    [...names].map((name) => {
      const schema = { type: ['string', 'integer', 'boolean'], description: describe(name) };
      return [name, servers.some((each) => isLoginSetting(each, name)) ? orSecret(schema) : schema];
    }),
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
