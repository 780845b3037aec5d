// Stand-ins for official images, made from Debian and conda-forge packages, so that the benchmarks
// need no image registry.

import { cpSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { findEngine } from '../../src/runtime/docker/engine/engine.ts';
import { buildImage } from '../../src/runtime/docker/images/build-image.ts';
import { ensureDebianImage } from '../../src/runtime/docker/images/debian-image.ts';

interface Recipe {
  /** The Debian packages of the Dockerfile's BASE. */
  readonly packages: readonly string[];
  /** The Dockerfile's directory, relative to this file. The default is `images/NAME`. */
  readonly directory?: string;
  /** Adds files to the build context. */
  readonly addFiles?: (context: string) => unknown;
}

const COMMON = ['postgresql-15', 'redis-server', 'git', 'curl'];
const LAMP = ['wordpress', 'apache2', 'libapache2-mod-php', 'php-xml', 'mariadb-server', 'tar'];

const RECIPES = {
  node: {
    packages: COMMON,
    addFiles: (context) => cpSync(realpathSync(process.execPath), join(context, 'node')),
  },
  postgres: { packages: COMMON },
  redis: { packages: COMMON },
  gitea: {
    packages: COMMON,
    directory: '../../test/docker/fixtures/gitea',
    addFiles: (context) => addCondaProgram(context, 'gitea', '1.25'),
  },
  miniflux: {
    packages: COMMON,
    addFiles: (context) => addDebian13Program(context, 'miniflux'),
  },
  mariadb: { packages: LAMP },
  mysql: { packages: ['mariadb-server', 'sed', 'grep'], directory: 'images/mariadb' },
  mongo: {
    packages: ['bash'],
    addFiles: (context) =>
      execa`micromamba create -qy -p ${join(context, 'conda')} -c conda-forge mongodb`,
  },
  wordpress: { packages: LAMP },
} satisfies Record<string, Recipe>;

export type StandIn = keyof typeof RECIPES;

/** Builds the images, and returns lines such as `NODE_IMAGE=...` for a Compose `.env` file. */
export async function buildStandIns(names: readonly StandIn[]): Promise<string> {
  const search = await findEngine();
  if (!search.found) throw new Error(search.reason);
  const { engine } = search;
  let lines = '';
  for (const name of names) {
    const { packages, directory = `images/${name}`, addFiles }: Recipe = RECIPES[name];
    const source = { kind: 'debian', packages, program: '/bin/sh' } as const;
    const args = { BASE: await ensureDebianImage({ engine, source, progress: console.error }) };
    const context = mkdtempSync(join(tmpdir(), 'ordeal-image-'));
    try {
      cpSync(join(import.meta.dirname, directory), context, { recursive: true });
      await addFiles?.(context);
      const dockerfile = join(context, 'Dockerfile');
      const image = engine.docker.getImage(
        await buildImage(engine, { kind: 'build', dockerfile, args }),
      );
      await image.tag({ repo: `ordeal-bench/${name}`, tag: 'local' });
      // Removes only the first name, which is derived from the temporary directory.
      await image.remove();
    } finally {
      rmSync(context, { recursive: true, force: true });
    }
    lines += `${name.toUpperCase()}_IMAGE=ordeal-bench/${name}:local\n`;
  }
  return lines;
}

async function addCondaProgram(context: string, name: string, version: string): Promise<void> {
  const prefix = join(context, 'conda');
  await execa`micromamba create -qy --no-deps -p ${prefix} -c conda-forge ${name}=${version}`;
  cpSync(join(prefix, 'bin', name), join(context, name));
  rmSync(prefix, { recursive: true });
}

async function addDebian13Program(context: string, name: string): Promise<void> {
  const cwd = mkdtempSync(join(context, 'apt-'));
  await execa('sh', [join(import.meta.dirname, 'images/download-debian-13.sh'), name], { cwd });
  cpSync(join(cwd, 'root/usr/bin', name), join(context, name));
  rmSync(cwd, { recursive: true });
}
