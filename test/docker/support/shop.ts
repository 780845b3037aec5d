// A copy of examples/shop that needs no registry: its two public images are replaced by images made
// from this machine's Node.js and Debian's PostgreSQL. The programs and ordeal.yaml are unchanged.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { parse, stringify } from 'yaml';
import type { Engine } from '../../../src/runtime/docker/engine.ts';
import { ensureNodeImage } from '../../../src/runtime/docker/node-image.ts';
import { findPayload } from '../../../src/runtime/docker/package-files.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { root } from '../../support/imports.ts';

const SHOP = join(root, 'examples/shop');

/** What the official image's entry point does. */
const START_POSTGRES = `export PATH=/usr/lib/postgresql/15/bin:$$PATH PGDATA=/var/lib/postgresql/data
if [ ! -s $$PGDATA/PG_VERSION ]; then
  initdb --username=shop --auth=trust --no-locale --no-sync
  echo 'host all all all md5' >> $$PGDATA/pg_hba.conf
  printf "CREATE DATABASE shop;\\nALTER ROLE shop PASSWORD '$$POSTGRES_PASSWORD';\\n" |
    postgres --single postgres
fi
exec postgres -c listen_addresses='*' -c unix_socket_directories=`;

const AS_NOBODY =
  'chown nobody /var/lib/postgresql/data && exec chroot --userspec=nobody / sh -ec "$$0"';

export async function copyShop(engine: Engine, folder: string) {
  cpSync(SHOP, folder, { recursive: true });
  const { stdout } = await startOrdeal(['images', 'build', 'postgresql', '--json'], {
    DOCKER_HOST: engine.address,
  });
  const [postgres] = JSON.parse(stdout).images;
  const node = await ensureNodeImage(engine, findPayload(), () => undefined);
  await build({
    entryPoints: ['app.js', 'mailer.js'].map((name) => join(SHOP, name)),
    outdir: folder,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: { js: "const require = process.getBuiltinModule('module').createRequire('/');" },
  });
  const app = `FROM ${node.tag}\nWORKDIR /shop\nCOPY package.json *.js ./\n`;
  writeFileSync(join(folder, 'Dockerfile'), app);
  await engine.docker.getImage(postgres.name).tag({ repo: 'ordeal-test/postgres', tag: '15' });
  const compose = parse(readFileSync(join(folder, 'compose.yaml'), 'utf8'));
  Object.assign(compose.services.db, {
    image: 'ordeal-test/postgres:15',
    user: 'root',
    entrypoint: ['/bin/sh', '-c', AS_NOBODY, START_POSTGRES],
  });
  writeFileSync(join(folder, 'compose.yaml'), stringify(compose));
}
