// A project for fixtures/racy-store.c. Its image has only that program, and does not run as root.

import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Engine } from '../../../src/runtime/docker/engine/engine.ts';
import { packTar } from '../../../src/runtime/docker/engine/tar.ts';
import { importImage } from '../../../src/runtime/docker/images/import-image.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';

const SOURCE = join(import.meta.dirname, '../fixtures/racy-store.c');

export async function createRacyStore(engine: Engine, folder: string) {
  const program = join(folder, 'store');
  execFileSync('cc', ['-static', '-pthread', '-o', program, SOURCE]);
  const content = readFileSync(program);
  const archive = packTar([{ kind: 'text', path: 'store', mode: 0o755, content }]);
  const image = await importImage(engine, archive, ['ENTRYPOINT ["/store"]', 'USER 1234']);
  // The server ignores its argument, by which tests find the process.
  const mark = `${folder}/mark`;
  const config = `import { command, defineConfig, defineSystem, image } from 'ordeal';
const ask = async (url, signal) => (await fetch(url, { signal })).json();
export default defineConfig({ systems: [defineSystem({
  name: 'racy-store',
  nodes: 1,
  node: ({ data }) => ({
    run: [image('${image}'), command(${JSON.stringify(program)})],
    args: [${JSON.stringify(mark)}],
    env: { FOLDER: data('store'), MODE: process.env.MODE ?? 'safe' },
    ports: { client: 8080 },
  }),
  maintenance: [{ name: 'trim', post: '/trim' }],
  workloads: ['set'],
  client: ({ url }) => ({ set: {
    add: async (set, element, { signal }) => void (await ask([url('client'), set, element].join('/'), signal)),
    read: (set, { signal }) => ask([url('client'), set].join('/'), signal),
  } }),
})] });`;
  writeFileSync(join(folder, 'ordeal.config.mjs'), config);
  chmodSync(folder, 0o755);
  return {
    mark,
    ordeal: (words: readonly string[], env = {}) =>
      startOrdeal(words, { DOCKER_HOST: engine.address, ...env }, folder),
    remove: () => engine.docker.getImage(image).remove({ force: true }),
  };
}
