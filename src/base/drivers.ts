// The database drivers that Ordeal loads from the user's project. They are optional peer dependencies
// of any version: npm enforces a range even if no test uses the driver, and pnpm and Yarn resolve
// only declared packages.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { PackageError } from './errors.ts';
import { LIMITS } from './input/limits.ts';
import { readJson } from './input/read-json.ts';
import { ancestorsOf } from './node-package.ts';

interface DriverVersions {
  /** Earlier versions cannot work. There is no upper limit. */
  readonly oldest: string;
  /** The oldest tested major version, which is the smallest upgrade to suggest. */
  readonly upgrade: string;
}

/** Each comment names the feature that `oldest` added. Null: no version is known to fail. */
export const DRIVERS: Readonly<Record<string, DriverVersions | null>> = {
  amqplib: { oldest: '0.5.3', upgrade: '0.10' }, // `serverProperties`
  bullmq: { oldest: '3.8.0', upgrade: '5' }, // `startStalledCheckTimer`
  ioredis: { oldest: '5.2.5', upgrade: '5' }, // the export `Redis`
  mongodb: { oldest: '5.1.0', upgrade: '5' }, // `useBigInt64`
  mysql2: null,
  nats: { oldest: '2.0.0', upgrade: '2' }, // JetStream
  pg: { oldest: '8.0.3', upgrade: '8' }, // connecting on Node.js 14 and later
  'pg-boss': { oldest: '10.0.0', upgrade: '10' }, // `createQueue`
  'redis-semaphore': { oldest: '5.1.0', upgrade: '5' }, // `tryAcquire`
};

export interface DriverUser {
  /** The drivers that Ordeal's own code loads for this workload, or else for every workload. */
  readonly drivers?: ((workload?: string) => readonly string[]) | undefined;
}

const INSTALLERS: readonly (readonly [lockFile: string, command: string])[] = [
  ['package-lock.json', 'npm install'],
  ['pnpm-lock.yaml', 'pnpm add'],
  ['yarn.lock', 'yarn add'],
];

/**
 * Throws a `PackageError` that lists every driver that is too old or not installed, together with the
 * other packages that are `missing`. `from` is the file that loads the drivers.
 */
export function requireDrivers(
  purpose: string,
  drivers: readonly string[],
  missing: readonly string[] = [],
  from: string = import.meta.url,
): void {
  const absent = [...new Set([...missing, ...drivers.filter((name) => !isInstalled(name, from))])];
  const needs = absent.length === 0 ? [] : [`packages that are not installed: ${absent.join(' ')}`];
  const upgrades: string[] = [];
  for (const name of drivers) {
    const limits = DRIVERS[name];
    const version = limits && versionOf(name, from);
    if (!version || version.localeCompare(limits.oldest, 'en', { numeric: true }) >= 0) continue;
    needs.push(`${name} ${limits.oldest} or newer, found ${version}`);
    upgrades.push(`${name}@${limits.upgrade}`);
  }
  if (needs.length === 0) return;
  throw new PackageError({
    message: `${purpose} needs ${needs.join('; and ')}`,
    hint: [installerIn(process.cwd()), ...absent, ...upgrades].join(' '),
  });
}

/** Whether the file `from` can load the package, with `require` or `import`. */
export function isInstalled(name: string, from: string = import.meta.url): boolean {
  try {
    createRequire(from).resolve(name);
    return true;
  } catch (error) {
    // The package was found, but exports only subpaths, or only for `import`.
    return (error as NodeJS.ErrnoException).code === 'ERR_PACKAGE_PATH_NOT_EXPORTED';
  }
}

/** Null if unknown, as for a fork that is installed under this name and has its own numbering. */
function versionOf(name: string, from: string): string | null {
  try {
    const path = createRequire(from).resolve(`${name}/package.json`);
    const manifest = readJson(path, LIMITS.settings) as { name?: unknown; version?: unknown };
    return manifest.name === name && typeof manifest.version === 'string' ? manifest.version : null;
  } catch {
    // Only versions after `oldest` hide their manifest with `exports`.
    return null;
  }
}

/** The install command of the package manager that wrote the nearest lock file. */
export function installerIn(directory: string): string {
  for (const folder of ancestorsOf(directory)) {
    for (const [file, command] of INSTALLERS) if (existsSync(join(folder, file))) return command;
  }
  return 'npm install';
}
