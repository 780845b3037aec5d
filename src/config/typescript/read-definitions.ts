// Passes the fields that a TypeScript definition shares with `ordeal.yaml` to the YAML readers, and
// combines the result with the definition's other fields.

import { dirname } from 'node:path';
import { checkSchema } from '../../yaml/check-schema.ts';
import { LocatedValue } from '../../yaml/located-value.ts';
import type { ComposeDefinition, Config, SystemDefinition } from '../definition.ts';
import type { FoundFile } from '../place-in.ts';
import { programTargets } from '../rules/targets.ts';
import { type CheckNode, exampleNode } from '../system-in.ts';
import { configSchema } from '../yaml/config-schema.ts';
import {
  type ReadSystem,
  readAttachedSystem,
  readComposeSystem,
  readServerSystem,
  readVersions,
} from '../yaml/read-config.ts';
import { declaredFields, needsReading } from './declared-fields.ts';
import { DefinitionFile } from './definition-file.ts';

/** The systems have passed `checkConfig`. Throws an `InputError` that names the line. */
export function readDefinitions(
  source: FoundFile,
  systems: readonly SystemDefinition[],
  checkNode?: CheckNode,
): Required<Config> {
  const read = systems.map((definition) =>
    needsReading(definition)
      ? readDefinition(source, definition, checkNode)
      : { definition, rules: null },
  );
  return {
    systems: read.map(({ definition }) => definition),
    workloads: read.flatMap(({ rules }) => rules?.workloads ?? []),
  };
}

function readDefinition(
  source: FoundFile,
  written: SystemDefinition,
  checkNode?: CheckNode,
): ReadSystem {
  const { name, node, membership, client, workloads } = written;
  const folder = dirname(source.path);
  const { peers: _, ...ports } = exampleNode(source, written, checkNode)?.ports ?? {};
  const file = new DefinitionFile(source, name, yamlFields(written), ports);
  checkSchema(file, file.value(), configSchema);
  const fields = { ...(file.fields as object), membership, client, workloads };
  const at = new LocatedValue(file, fields, ['systems', name]);
  const { definition: read, rules } =
    'compose' in node
      ? readComposeSystem(at, file, folder)
      : 'attach' in node
        ? readAttachedSystem(at, folder)
        : readServerSystem(
            at,
            { node },
            programTargets(name, Object.values(ports) as number[], Object.keys(ports)),
            folder,
          );
  const hasBoth = at.field('ready') !== null && typeof written.status === 'function';
  // The client's roles describe only the client's own status.
  const ofStatus = read.automaticFailover ? ['roles'] : ['roles', 'automaticFailover'];
  const replaced = typeof written.status === 'function' ? ofStatus : [];
  const definition = {
    ...(rules === null ? without(read, ['application', 'usualNemeses', ...replaced]) : read),
    ...without(written, Object.keys(declaredFields(written))),
    ...('compose' in node && { node: { ...node, ...(read.node as ComposeDefinition) } }),
    ...(hasBoth && { status: whenReady(read, written) }),
    versions: readVersions(at, file, folder)?.map((each, index) => ({
      ...written.versions?.[index],
      ...each,
    })),
  };
  return { definition: without(definition, []) as SystemDefinition, rules };
}

/** Includes the other fields that the readers consult. */
function yamlFields(written: SystemDefinition): object {
  const { node, options, stubs, versions, automaticFailover } = written;
  const { compose, services, clientServices, without } = node as Partial<ComposeDefinition>;
  return {
    ...declaredFields(written),
    ...('attach' in node && node),
    automaticFailover,
    compose,
    nodes: services,
    clientServices,
    without,
    stubs,
    options: options?.map((option) => ({ name: option.name, default: option.default })),
    versions: versions?.map(({ name, services }) => ({ name, services })),
  };
}

function whenReady(
  ready: SystemDefinition,
  { status }: SystemDefinition,
): SystemDefinition['status'] {
  return async (node, signal) =>
    ((await ready.status?.(node, signal)) && (await status?.(node, signal))) ?? null;
}

/** Also leaves out undefined values, which must not replace a default. */
function without(value: object, names: readonly string[]): object {
  return Object.fromEntries(
    Object.entries(value).filter(([name, each]) => each !== undefined && !names.includes(name)),
  );
}
