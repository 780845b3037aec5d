// The engine that the tests of this folder run against. In CI a missing engine is a failure;
// elsewhere its tests are skipped, and say so.

import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, describe } from 'vitest';
import { type Engine, findEngine } from '../../../src/runtime/docker/engine/engine.ts';
import type { Payload } from '../../../src/runtime/docker/images/package-files.ts';
import { cannotTest } from '../../support/requirements.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startRelay } from './relay.ts';

const search = await findEngine();
if (!search.found) cannotTest('Docker', search.reason, search.remedy);

/** Imitates Docker Desktop: the tunnel, and a socket proxy. See CONTRIBUTING.md. */
const isProxied = search.found && process.env['ORDEAL_TEST_PROXIED'] === '1';
if (isProxied) process.env['ORDEAL_TUNNEL'] = '1';
const relay = isProxied ? await startRelay(search.engine, { splitsWrites: true }) : null;
if (relay !== null) process.env['DOCKER_HOST'] = relay.engine.address;
afterAll(() => relay?.cut());

/** `describe`, or its skipped form where there is no engine. */
export const describeWithEngine = search.found ? describe : describe.skip;

/** The engine; to be called inside `describeWithEngine` only. */
export function engine(): Engine {
  if (!search.found) throw new Error(search.reason);
  return relay?.engine ?? search.engine;
}

/** Builds what goes into the image from the sources, so that no test depends on an older build. */
export async function buildPayload(host: 'parrot' | 'real'): Promise<Payload> {
  const folder = temporaryFolder('payload');
  const hostSource =
    host === 'real' ? 'src/node/host-main.ts' : 'test/docker/fixtures/parrot-host.ts';
  const bundle = async (source: string, name: string): Promise<string> => {
    const outfile = join(folder, name);
    await build({
      entryPoints: [source],
      outfile,
      bundle: true,
      platform: 'node',
      target: 'node26',
      format: 'esm',
      logLevel: 'error',
    });
    return outfile;
  };
  return {
    hostFile: await bundle(hostSource, 'node-host.mjs'),
    agentFile: await bundle('src/runtime/sandbox/agent-main.ts', 'agent.mjs'),
    diskFile: await bundle('src/runtime/disk/daemon/daemon-main.ts', 'disk.mjs'),
  };
}
