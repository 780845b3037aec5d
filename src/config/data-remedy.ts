// Says how a config gives a volume to the data that its nodes wrote elsewhere, in its own syntax.

import { basename } from 'node:path';
import type { Json } from '../base/json.ts';
import { sanitize } from '../base/text.ts';
import type { NodeFiles } from '../runtime/types.ts';
import { COMPOSE_NAMES } from './find-config.ts';
import { isExternal, type OwnSystem } from './own.ts';

/** An instruction that ends with the line to write, if the files show the directories. */
export function dataRemedy(own: OwnSystem, files: readonly NodeFiles[]): string {
  const { definition, file, directoriesFor } = own;
  const isYaml = !/\.[cm]?[jt]s$/.test(file.path);
  if (isExternal(definition)) return 'keep the data on a persistent volume';
  if (directoriesFor === undefined)
    return `put the data under ${isYaml ? '{data}' : 'a data() directory'}`;
  const found = directoriesFor(files);
  if (found.size === 0)
    return 'keep the data in a directory, and give it a Compose volume or list it in disks.directories';
  const directories = { ...definition.disks?.directories };
  for (const [service, paths] of found)
    directories[service] = [...new Set([...(directories[service] ?? []), ...paths])];
  const disks = inline({ ...definition.disks, directories } as Json, isYaml);
  const name = basename(file.path);
  const action = COMPOSE_NAMES.includes(name)
    ? 'run ordeal init, and add this line to the system'
    : definition.disks === undefined
      ? `add this line to the system in ${name}`
      : `replace disks in ${name} with this line`;
  return sanitize(`${action}: disks: ${disks}${isYaml ? '' : ','}`);
}

/** A value on one line, as a YAML flow collection or a TypeScript literal. */
function inline(value: Json, isYaml: boolean): string {
  if (Array.isArray(value)) return `[${value.map((each) => inline(each, isYaml)).join(', ')}]`;
  if (typeof value === 'string') return quoted(value, isYaml);
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([key, each]) => {
    const name = !isYaml && /^[a-z_]\w*$/i.test(key) ? key : quoted(key, isYaml);
    return `${name}: ${inline(each as Json, isYaml)}`;
  });
  return `{ ${fields.join(', ')} }`;
}

function quoted(text: string, isYaml: boolean): string {
  const isSimple = /^(?!(true|false|null)$)(\.?\/|[a-z_])[\w./-]*$/i.test(text);
  if (!isSimple) return JSON.stringify(text);
  return isYaml ? text : `'${text}'`;
}
