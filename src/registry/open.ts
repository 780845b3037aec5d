// Opens the registry that a command or a thread needs. A config file is code: it is run only where
// a system is asked for that it may define.

import { basename, dirname, resolve } from 'node:path';
import { assert, UsageError } from '../base/errors.ts';
import { readText } from '../base/input/read-file.ts';
import { closest, hintFor } from '../base/suggest.ts';
import {
  COMPOSE_NAMES,
  CONFIG_NAMES,
  type ConfigUse,
  configLimit,
  type FoundConfig,
  findConfig,
  isYaml,
  systemNameOf,
} from '../config/find-config.ts';
import { BUNDLED, bundled, isBundled, type Registry, type RegistrySource } from './registry.ts';
import { suiteNames } from './suites.ts';

/** Rejects with an `InputError` where the config file cannot be read or holds a mistake. */
export async function openRegistry(
  { config, suites }: RegistrySource,
  use: ConfigUse = {},
): Promise<Registry> {
  if (config === null && suites.length === 0) return bundled;
  const { loadConfig, withSuites } = await import('../config/load-config.ts');
  const known = await withSuites(suites);
  return config === null ? known : loadConfig(config, known, use);
}

/**
 * The registry for systems of these names. `config` is the file that the user named, or null: then
 * it is looked for from the working folder upwards. Rejects like `openRegistry`, and with a
 * `UsageError` where a name is unknown; unless `areJudged` later, by who knows where it stands.
 */
export async function registryFor(
  names: readonly string[],
  config: string | null,
  { areJudged = false, ...use }: ConfigUse & { readonly areJudged?: boolean } = {},
): Promise<Registry> {
  const [file] = names.filter(isYaml);
  if (file !== undefined) return registryOfFile(file, use);
  const suites = suiteNames.filter((name) =>
    names.some((each) => [name, BUNDLED + name].includes(each)),
  );
  if (config !== null) return openRegistry({ config: resolve(config), suites }, use);
  const own = names.filter((name) => !name.startsWith(BUNDLED));
  const found = findConfig(process.cwd());
  const unknown = own.find((name) => !isBundled(name));
  if (found === null) {
    if (unknown !== undefined && !areJudged) throw unknownSystem(unknown);
    return openRegistry({ config: null, suites });
  }
  const isNeeded = unknown !== undefined || isNamedIn(found.path, own);
  if (!isNeeded) return openRegistry({ config: null, suites });
  return openRegistry({ config: trusted(found), suites }, use);
}

/**
 * The same for one system, which need not be named where the config file has no other. Rejects with
 * a `UsageError` where there is none to take, or several.
 */
export async function registryOfSystem(
  name: string | undefined,
  config: string | null,
  use: ConfigUse = {},
): Promise<{ readonly systemName: string; readonly registry: Registry }> {
  if (name !== undefined)
    return { systemName: name, registry: await registryFor([name], config, use) };
  const found = config === null ? findConfig(process.cwd()) : null;
  const path = found === null ? config : trusted(found);
  const registry = path === null ? bundled : await registryFor([], path, use);
  const own = [...registry.systems.values()].flatMap(({ name, source }) => (source ? [name] : []));
  const [systemName, other] = own;
  if (systemName !== undefined && other === undefined) return { systemName, registry };
  throw new UsageError({
    message: 'no system specified',
    hint:
      other === undefined
        ? 'run ordeal list to see the available systems, or ordeal init to define your own'
        : `valid values: ${own.join(', ')}`,
  });
}

/** The path of a config that was found without `--config`. Throws if another user owns it. */
export function trusted(found: FoundConfig): string {
  if (found.isOwn) return found.path;
  throw new UsageError({
    message: `${found.path} was not loaded because it belongs to another user`,
    hint: `if you trust the file, pass --config ${found.path}`,
  });
}

/** `ordeal run ./docker-compose.yml`: the first system of a file goes by the file's name too. */
async function registryOfFile(name: string, use: ConfigUse): Promise<Registry> {
  const registry = await openRegistry({ config: name, suites: [] }, use);
  const [first] = registry.systems.values();
  assert(first !== undefined, 'a file that was read defines a system');
  return { ...registry, systems: new Map([...registry.systems, [name, first]]) };
}

/** Whether a config file speaks of a system of these names: it may put its own in their place. */
function isNamedIn(path: string, names: readonly string[]): boolean {
  const text = readText(path, configLimit(path));
  if (COMPOSE_NAMES.includes(basename(path))) {
    // Its services are no systems.
    const [, name = systemNameOf(dirname(path))] = /^name: *['"]?([\w-]+)/m.exec(text) ?? [];
    return names.includes(name);
  }
  const asWritten = isYaml(path)
    ? (name: string) => `^ *(name: *)?['"]?${name}['"]?(:|\\s*$)`
    : (name: string) => `['"\`]${name}['"\`]`;
  return names.some((name) => new RegExp(asWritten(name), 'm').test(text));
}

function unknownSystem(name: string): UsageError {
  const known = [...bundled.systems.keys(), ...suiteNames];
  return new UsageError({
    message: `unknown system '${name}'`,
    hint:
      closest(name, known) === null
        ? `${hintFor(name, known)}; define custom systems in ${CONFIG_NAMES[0]}`
        : hintFor(name, known),
  });
}
