// The tables of docs/reference/configuration.md, from the schemas of both forms of a config.

import type { JsonObject } from '../src/base/json.ts';
import { readyClientSchema } from '../src/clients/ready/settings.ts';
import { secretReferenceSchema } from '../src/clients/secret-reference.ts';
import { describedNodeSchema, nodeSchemas, systemSchema } from '../src/config/definition-schema.ts';
import { httpClientSchema } from '../src/config/mapping/http-schema.ts';
import { selectorSchema, stepProperties, stepSchema } from '../src/config/steps/step-schema.ts';
import { DATA_FIELDS, DATA_OR_HOOK_FIELDS } from '../src/config/typescript/declared-fields.ts';
import { configSchema } from '../src/config/yaml/config-schema.ts';
import { processVariables, serviceVariables } from './environment-variables.ts';
import { fieldComments } from './field-comments.ts';
import { type Texts, table } from './page-tables.ts';
import { type Field, fieldsOf, propertiesOf, type SharedSchemas } from './schema-fields.ts';

const yamlSchema = configSchema.properties.systems.additionalProperties;
const [, selector = {}] = selectorSchema('')['oneOf'] as readonly JsonObject[];

const shared: SharedSchemas = [
  ['[step](#steps)', stepSchema],
  ['[selector](#selectors)', selector],
  ['[Secret](secrets.md#kubernetes-secrets)', secretReferenceSchema],
  ['[mapping](#http-mappings)', httpClientSchema],
];

/** The YAML fields that TypeScript writes differently. */
const OTHER_FORMS: Readonly<Record<string, string>> = {
  compose: '`node: { compose }`',
  without: '`node: { without }`',
  nodes: '`node: { services }`',
  clientServices: '`node: { clientServices }`; with groups, also the same',
  peers: '`node: { peers }`',
  kubernetes: '`node: { kubernetes }`',
  attach: '`node: { attach }`',
  nemeses: 'same, in every runtime',
  'nemeses[].targets': '`draw`',
  'nemeses[].duration': '`durationMs`',
  node: 'a function',
  'node.program': '`run: nodeProgram(…)`',
  'node.count': '`nodes`',
  'node.ports': '`ports`',
  'node.args': '`args`',
  'node.environment': '`env`',
  'node.peerFormat': '`nodes.map(host)`',
  'node.stopGracePeriod': '`stop: { graceMs }`',
  client: '`readyClient(…)`, or a function',
  'client.name': '`readyClient(name)`',
  'client.http': '`httpClient(…)`',
  'client.command': '`processClient({ command })`',
  'client.per': '`processClient({ per })`',
  nemesis: '`usualNemeses`',
  'groups.NAME.status': 'same, or a function',
  alerts: '`[{ name, rule }]`',
  'metrics.port': 'a name; with Compose, such as `port-9090`',
  'maintenance[].run': 'same, or a function',
  'membership.environment': '`membership.env`',
  'membership.memberFormat': '`membership.env`',
  'versions[].program': '`run: nodeProgram(…)`',
};

const typescriptFields = fieldsOf(systemSchema, []);

/** Throws if TypeScript cannot express the field. */
export function typescriptForm(path: string): string {
  const [top = ''] = path.split(/\W/);
  if (DATA_OR_HOOK_FIELDS.includes(path)) return 'same, or a function';
  const isShared = [...DATA_FIELDS, ...DATA_OR_HOOK_FIELDS].includes(top);
  if (isShared || /^(attach\.|kubernetes\.|versions\[\]\.services)/.test(path))
    return OTHER_FORMS[path] ?? 'same';
  const [, setting = '', nested] = path.split('.');
  if (top === 'client' && setting !== 'name' && setting in propertiesOf(readyClientSchema))
    return nested === undefined ? `\`readyClient(name, { ${setting} })\`` : 'same';
  const twin = typescriptFields.find((field) => field.path === path);
  const form = OTHER_FORMS[path] ?? (twin && (twin.type === 'function' ? 'a function' : 'same'));
  if (form === undefined) throw new Error(`the YAML field ${path} has no TypeScript form`);
  return form;
}

export function configurationTables(): Texts {
  // Actions and checks also have all the fields of a step.
  const isOfStep = (path: string): boolean =>
    (/^(?:actions|checks)\.NAME\.(\w+)/.exec(path)?.[1] ?? '') in stepProperties;
  // A part and its compensation have the fields of a check's observation.
  const isOfPart = (path: string): boolean => /\.parts\.NAME\.(?!compensation$)/.test(path);
  const yaml = fieldsOf(yamlSchema, shared).filter(
    ({ path }) => !isOfStep(path) && !isOfPart(path),
  );
  const isInYaml = (name: string): boolean =>
    yaml.some(({ path }) => path === name && typescriptForm(path) === 'same') &&
    !['membership', 'progress'].includes(name);
  const nested = (name: string): JsonObject => propertiesOf(systemSchema)[name] ?? {};
  return new Map([
    [
      'system-fields',
      table(
        ['YAML', 'type', 'meaning', 'TypeScript'],
        yaml.map((field) => [...rowOf(field), typescriptForm(field.path)]),
      ),
    ],
    ['step-fields', fieldTable(stepSchema)],
    ['selector-fields', fieldTable(selector)],
    ['mapping-fields', fieldTable(httpClientSchema)],
    ['typescript-fields', commentTable(systemSchema, ['ClusterDefinition'], isInYaml)],
    ['compose-fields', commentTable(nodeSchemas.compose, ['ComposeDefinition'])],
    ['node-fields', commentTable(describedNodeSchema, ['ProcessDefinition', 'NodeDefinition'])],
    [
      'nemesis-fields',
      commentTable(nested('nemeses')['items'] as JsonObject, ['NemesisDefinition']),
    ],
    ['membership-fields', commentTable(nested('membership'), ['MembershipDefinition'])],
    [
      'version-fields',
      commentTable(nested('versions')['items'] as JsonObject, ['VersionDefinition']),
    ],
    ['process-variables', variableTable(processVariables)],
    ['service-variables', variableTable(serviceVariables)],
  ]);
}

function rowOf({ path, type, isRequired, schema }: Field): readonly string[] {
  // Outside code, Markdown would interpret the asterisks and dollar signs of JSON paths.
  const meaning = String(schema['description'] ?? '').replace(/\$([^\s;,]*[^\s;,:])?/g, '`$&`');
  return [`\`${path}\``, `${type}${isRequired ? ', required' : ''}`, meaning];
}

function fieldTable(schema: JsonObject): string {
  const others = shared.filter(([, each]) => each !== schema);
  return table(['field', 'type', 'meaning'], fieldsOf(schema, others).map(rowOf));
}

/** The schemas of TypeScript have no descriptions: these are the comments that editors show. */
function commentTable(
  schema: JsonObject,
  types: readonly string[],
  isLeftOut?: (name: string) => boolean,
): string {
  const comments = fieldComments('src/config/definition.ts', types);
  const fields = fieldsOf(schema, []);
  const rows = fields
    .filter(({ path }) => /^\w+$/.test(path) && !isLeftOut?.(path))
    .map((field) => {
      const { path: name } = field;
      const comment = comments.get(name);
      if (comment === undefined) throw new Error(`${types[0]}.${name} has no comment`);
      const child = new RegExp(`^${name}(?:\\[\\])?\\.(\\w+)$`);
      const inner = name === 'run' ? [] : fields.flatMap(({ path }) => child.exec(path)?.[1] ?? []);
      const list = inner.length === 0 ? '' : ` Fields: ${codeList(inner)}.`;
      return [...rowOf(field).slice(0, 2), comment + list];
    });
  return table(['field', 'type', 'meaning'], rows);
}

function variableTable(variables: typeof processVariables): string {
  return table(
    ['variable', 'effect'],
    variables.map(([names, effect]) => [codeList(names.split(' ')), effect]),
  );
}

function codeList(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ');
}
