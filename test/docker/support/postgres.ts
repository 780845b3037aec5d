// A stand-in for the official PostgreSQL image, made from Debian's package. Like the official one,
// it first runs a temporary server.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import type { Engine } from '../../../src/runtime/docker/engine/engine.ts';
import { buildImage } from '../../../src/runtime/docker/images/build-image.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { root } from '../../support/imports.ts';

/** Returns the image's name. */
export async function buildPostgresImage(engine: Engine): Promise<string> {
  const { stdout } = await startOrdeal(['images', 'build', 'postgresql', '--json'], {
    DOCKER_HOST: engine.address,
  });
  const [base] = JSON.parse(stdout).images;
  const dockerfile = join(root, 'bench/support/images/postgres/Dockerfile');
  // Syncing the thousand files of a new database would slow down every test.
  const args = { BASE: base.name, INITDB_ARGS: '--no-sync' };
  const built = await buildImage(engine, { kind: 'build', dockerfile, args });
  await engine.docker.getImage(built).tag({ repo: 'ordeal-stand-in/postgres', tag: '15' });
  return 'ordeal-stand-in/postgres:15';
}

/** Replaces the image of the service `db` in the folder's compose.yaml. */
export async function useLocalPostgres(engine: Engine, folder: string) {
  const compose = parse(readFileSync(join(folder, 'compose.yaml'), 'utf8'));
  compose.services.db.image = await buildPostgresImage(engine);
  writeFileSync(join(folder, 'compose.yaml'), stringify(compose));
}
