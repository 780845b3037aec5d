// Reads a system's `http` setting: the TLS and the login of its HTTP ports.

import { InputError, messageOf } from '../base/errors.ts';
import { type Json, type JsonObject, objectIn } from '../base/json.ts';
import { namesCredential } from '../base/secrets/credential-name.ts';
import { hintFor } from '../base/suggest.ts';
import { portOf } from '../clients/hooks/http-status.ts';
import type { PortAccess } from '../clients/http/access.ts';
import { fillHeaders } from '../clients/http/request.ts';
import {
  isSecretReference,
  orSecret,
  secretReferenceSchema,
  withSecretValues,
} from '../clients/secret-reference.ts';
import { fillText, namesIn } from '../clients/template.ts';
import { tlsSchema } from '../clients/tls/settings.ts';
import type { NodeId } from '../node/types.ts';
import { usualNodes } from '../system/node-names.ts';
import { basicAuthSchema } from './basic-auth-schema.ts';
import { problemsOf } from './changes/check-changes.ts';
import type { HttpDefinition, Links } from './definition.ts';
import { isExternal, type OwnSystem } from './own.ts';
import { readTls } from './read-tls.ts';
import { ConfigVariables } from './variables.ts';

const entrySchema: JsonObject = {
  type: 'object',
  additionalProperties: false,
  properties: {
    tls: tlsSchema,
    basicAuth: {
      ...basicAuthSchema,
      properties: Object.fromEntries(
        Object.entries(objectIn(basicAuthSchema['properties'])).map(([name, schema]) => [
          name,
          orSecret(objectIn(schema)),
        ]),
      ),
    },
    headers: {
      type: 'object',
      description: 'headers of every request, such as Authorization',
      additionalProperties: { oneOf: [{ type: 'string' }, secretReferenceSchema] },
    },
    ports: {
      type: 'array',
      description: 'the ports that have these settings; default: all',
      items: { type: ['integer', 'string'] },
      minItems: 1,
    },
    services: {
      type: 'array',
      description: 'the services or nodes that have these settings; default: all but stubs',
      items: { type: 'string' },
      minItems: 1,
    },
  },
};

export const httpAccessSchema: JsonObject = {
  description: 'TLS and the login for all HTTP requests; in a list, the first match applies',
  oneOf: [entrySchema, { type: 'array', items: entrySchema, minItems: 1 }],
};

/** The definition must match its schema. Throws an `InputError` that names the line. */
export function withHttpAccess(own: OwnSystem): OwnSystem {
  const { http, stubs = {} } = own.definition;
  // An attached or deployed cluster may need a setting that its config lacks, which its requests then report.
  if (http === undefined && !isExternal(own.definition)) return own;
  const variables = new ConfigVariables(own.folder);
  const entries = [http ?? []].flat().map((entry) => {
    checkEntry(own, entry);
    return { ...entry, ...readEntry(own, entry, variables) };
  });
  return {
    ...own,
    variables: [...(own.variables ?? []), ...variables.used],
    http: {
      find: (node, port) =>
        entries.find(
          ({ services, ports }) =>
            !Object.hasOwn(stubs, node) &&
            (services?.some((service) => isInstance(node, service)) ?? true) &&
            (ports?.some((each) => portOf(each) === port) ?? true),
        ),
    },
  };
}

/** The replicas of a service are numbered: `api-1`, `api-2`. */
function isInstance(node: NodeId, service: string): boolean {
  return node === service || node.replace(/-\d+$/, '') === service;
}

function readEntry(own: OwnSystem, entry: HttpDefinition, variables: ConfigVariables): PortAccess {
  const placeOf = (...path: string[]): string =>
    own.placeOfField(own.definition.name, 'http', ...path);
  const tls = readTls(entry.tls, variables, (field) => placeOf('tls', field));
  for (const [name, template] of Object.entries({ ...entry.headers, ...entry.basicAuth })) {
    if (isSecretReference(template)) continue;
    variables.use(template, placeOf(name));
    if (!namesCredential(name)) continue;
    variables.addSecret(
      name,
      fillText(template, variables.scope).replace(/^(Basic|Bearer) /i, ''),
      placeOf(name),
    );
  }
  const fill = (links: Links | null): Readonly<Record<string, string>> => {
    const scope: Record<string, Json> = { ...variables.scope };
    // A Secret's value is not a template, so it is filled in like a variable.
    const templates = (prefix: string, values: HttpDefinition['headers'] = {}) => {
      const read = links && withSecretValues(values, links, (name) => name !== 'user');
      return Object.fromEntries(
        Object.entries(values).map(([name, value], index) => {
          if (!isSecretReference(value)) return [name, value as string];
          scope[`${prefix}${index}`] = read?.[name] ?? '';
          return [name, `{${prefix}${index}}`];
        }),
      );
    };
    const headers = templates('header', entry.headers);
    const { user = '', password = '' } = templates('login', entry.basicAuth);
    try {
      return fillHeaders(
        { headers, ...(entry.basicAuth && { basicAuth: { user, password } }) },
        scope,
      );
    } catch (error) {
      throw new InputError({
        message: `${placeOf('headers')}: ${messageOf(error)}`,
        hint: 'remove it from the value',
      });
    }
  };
  const fixed = fill(null);
  const hasSecrets = Object.values({ ...entry.headers, ...entry.basicAuth }).some(
    isSecretReference,
  );
  return { tls, headers: hasSecrets ? fill : () => fixed };
}

function checkEntry(
  { file, definition, implementation, nodes, spares = [], shapeOf }: OwnSystem,
  { services, ports = [], headers = {}, basicAuth }: HttpDefinition,
): void {
  const problem = problemsOf(file, definition.name);
  if (implementation.kind !== 'server')
    throw problem(['http'], 'only servers have ports', 'remove this field');
  const members = usualNodes(nodes);
  const all = [...members, ...spares, ...(implementation.helpers ?? [])].filter(
    (node) => !Object.hasOwn(definition.stubs ?? {}, node),
  );
  const service = services?.find((each) => !all.some((node) => isInstance(node, each)));
  if (service !== undefined)
    throw problem(['http', 'services'], `unknown service ${service}`, hintFor(service, all));
  const declared = all
    .filter((node) => services?.some((each) => isInstance(node, each)) ?? true)
    .flatMap((node) => shapeOf(node, members).ports);
  const port = ports.find((each) => !declared.includes(portOf(each)));
  if (port !== undefined)
    throw problem(
      ['http', 'ports'],
      `unknown port ${port}`,
      hintFor(portOf(port), [...new Set(declared)]),
    );
  if (basicAuth !== undefined && Object.keys(headers).some((name) => /^authorization$/i.test(name)))
    throw problem(
      ['http', 'basicAuth'],
      'basicAuth would replace the Authorization header',
      'remove one of the two',
    );
  for (const [name, template] of Object.entries({ ...headers, ...basicAuth })) {
    if (isSecretReference(template) || namesIn(template).length === 0) continue;
    throw problem(
      ['http', name],
      `${name} cannot contain a placeholder`,
      `write a variable as \${NAME}`,
    );
  }
}
