// A copy of examples/shop that needs no registry: its two public images are replaced by images made
// from this machine's Node.js and Debian's PostgreSQL. The programs and ordeal.yaml are unchanged.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import type { Engine } from '../../../src/runtime/docker/engine/engine.ts';
import { ensureNodeImage } from '../../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../../src/runtime/docker/images/package-files.ts';
import { root } from '../../support/imports.ts';
import { useLocalPostgres } from './postgres.ts';

/** `from` is the directory of the checkout, or of an installed package. */
export async function copyShop(engine: Engine, folder: string, from = root) {
  const shop = join(from, 'examples/shop');
  cpSync(shop, folder, { recursive: true });
  const node = await ensureNodeImage(engine, findPayload(), () => undefined);
  await build({
    entryPoints: ['app.js', 'mailer.js'].map((name) => join(shop, name)),
    outdir: folder,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: { js: "const require = process.getBuiltinModule('module').createRequire('/');" },
  });
  const app = `FROM ${node.tag}\nWORKDIR /shop\nCOPY package.json *.js ./\n`;
  writeFileSync(join(folder, 'Dockerfile'), app);
  await useLocalPostgres(engine, folder);
}
