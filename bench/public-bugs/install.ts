// Creates the Compose project for one release of a library.

import { cpSync, existsSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { BUGS, type PublicBug } from './bugs.ts';

export const RELEASES = ['buggy', 'fixed'] as const;
export type Release = (typeof RELEASES)[number];

const DRIVERS = { postgres: { pg: '8.16.3' }, redis: { ioredis: '5.11.1' } };

/** Returns the project's directory. */
export async function install(folder: string, name: string, release: Release): Promise<string> {
  const bug = BUGS[name] as PublicBug;
  const project = join(folder, `${name}-${release}`);
  const app = join(project, 'app');
  const copy = (from: string, to: string): void =>
    cpSync(join(import.meta.dirname, from), to, { recursive: true });
  copy(bug.database, project);
  copy(`apps/${bug.app ?? name}.cjs`, join(app, 'app.cjs'));
  copy('apps/serve.cjs', join(app, 'serve.cjs'));
  const dependencies = { ...DRIVERS[bug.database], [bug.library]: bug[release] };
  writeFileSync(join(app, 'package.json'), JSON.stringify({ private: true, dependencies }));
  await execa({
    cwd: app,
  })`npm install --ignore-scripts --legacy-peer-deps --no-audit --no-fund --no-update-notifier`;
  // The checks use the checkout's drivers, and never the release under test.
  const drivers = join(project, 'node_modules');
  if (!existsSync(drivers)) symlinkSync(join(import.meta.dirname, '../../node_modules'), drivers);
  return project;
}
