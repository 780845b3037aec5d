// The fields of a TypeScript definition that are written as in `ordeal.yaml`. This module is small,
// so that a simulated run can tell whether it must load their readers.

import type { ReadyClientMaker } from '../../clients/ready/ready-client.ts';

type Fields = Readonly<Record<string, unknown>>;

/** They have the same name and the same schema in both forms. */
export const DATA_FIELDS = ['session', 'actions', 'checks', 'groups', 'clientServices'];
/** The same, unless they are functions. */
export const DATA_OR_HOOK_FIELDS = ['setup', 'ready', 'status', 'clock'];

/** `system` has not been checked yet. */
export function declaredFields(system: unknown): Fields {
  return Object.fromEntries(
    Object.entries(system ?? {}).filter(([name, value]) =>
      DATA_OR_HOOK_FIELDS.includes(name)
        ? typeof value === 'object' && value !== null
        : DATA_FIELDS.includes(name) && value !== undefined,
    ),
  );
}

export function needsReading(system: unknown): boolean {
  const { node, versions, client, workloads } = Object(system) as Fields;
  const { facts } = Object(client) as Partial<ReadyClientMaker>;
  return (
    // See `inferringServer`.
    (facts !== undefined && facts.services?.defaults?.status === undefined) ||
    Object.keys(declaredFields(system)).length > 0 ||
    (client !== undefined && workloads === undefined) ||
    'kubernetes' in Object(node) ||
    isComposeContent(Object(node).compose) ||
    (Array.isArray(versions) && versions.some((each) => each?.services !== undefined))
  );
}

/** As opposed to the names of files, and to a project that has been read. */
function isComposeContent(compose: unknown): boolean {
  if (typeof compose !== 'object' || compose === null || Array.isArray(compose)) return false;
  return !((compose as Fields)['services'] instanceof Map);
}
