import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { reserveRun } from '../../../src/launch/preparing.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { listRuns, readStoredRun } from '../../../src/run/stored/stored-run.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const out = temporaryFolder('preparing');
const chosen = chooseParts({ system: 'raft-kv', seed: 7, out }, bundled);

it('a run whose image is being built is listed, and keeps its folder', async () => {
  let listed = [];
  const capabilities = async () => {
    listed = listRuns(out).map((each) => readStoredRun(each));
    return null;
  };
  const { directory } = await reserveRun(chosen, { name: 'docker', capabilities });
  expect(listed).toMatchObject([
    { directory, results: null, test: { spec: { runtime: 'docker', seed: 7 } } },
  ]);
  expect(listRuns(out)).toEqual([directory]);
  rmSync(directory, { recursive: true });
});

it('a run that cannot be planned leaves no folder', async () => {
  const capabilities = () => Promise.reject(new Error('no image'));
  await expect(reserveRun(chosen, { name: 'docker', capabilities })).rejects.toThrow('no image');
  expect(readdirSync(join(out, 'raft-kv'))).toEqual([]);
});
