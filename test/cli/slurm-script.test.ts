// The generated Slurm script on a machine without Ordeal, whose registry has an unrelated `ordeal`.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { slurmJob } from '../../src/campaign/export-slurm.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('fails instead of downloading the package named ordeal', async () => {
  const requests = [];
  const registry = createServer((request, response) => {
    requests.push(request.url);
    const dist = { tarball: `http://${request.headers.host}/ordeal.tgz` };
    const versions = { '9.0.0': { name: 'ordeal', version: '9.0.0', bin: { ordeal: 'x' }, dist } };
    response.end(JSON.stringify({ name: 'ordeal', 'dist-tags': { latest: '9.0.0' }, versions }));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => registry.close());
  await once(registry, 'listening');

  const folder = temporaryFolder('slurm');
  const plan = { name: 'small', hash: '0123456789', cells: [] };
  const script = slurmJob({ plan, path: 'small.yaml', shards: 1, deadlineMs: 1, quote: String });
  const { exitCode, stderr } = await execa('sh', ['-c', script], {
    cwd: folder,
    reject: false,
    extendEnv: false,
    env: {
      PATH: process.env.PATH,
      HOME: folder,
      SLURM_ARRAY_TASK_ID: '0',
      npm_config_prefix: join(folder, 'global'),
      npm_config_registry: `http://127.0.0.1:${registry.address().port}`,
      npm_config_update_notifier: 'false',
      // Only the script's own flag may stop the download.
      npm_config_yes: 'true',
    },
  });
  expect(stderr).toMatch(/npx canceled due to missing packages.*ordeal@9\.0\.0/);
  expect(exitCode).toBe(1);
  expect(new Set(requests)).toEqual(new Set(['/ordeal']));
});
