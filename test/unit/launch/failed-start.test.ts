import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { NodeError } from '../../../src/base/errors.ts';
import { planRunCheck } from '../../../src/cli/check/check-run.ts';
import { historiesOf } from '../../../src/cli/check/operands.ts';
import { executeRun } from '../../../src/launch/execute.ts';
import { reserveRun } from '../../../src/launch/preparing.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { readStoredRun } from '../../../src/run/stored/stored-run.ts';
import { DEFAULT_SIM_PROFILE } from '../../../src/runtime/sim/profile.ts';
import { createSimRuntime } from '../../../src/runtime/sim/sim-runtime.ts';
import { replaySimulated } from '../../../src/search/replay.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it.each([
  ['keeps', 'no such table\n'],
  ['removes', ''],
])('a failed start %s a run whose node logged %j', async (_, log) => {
  const out = temporaryFolder('failed-start');
  const chosen = chooseParts({ system: 'raft-kv', seed: 7, out }, bundled);
  const runtime = {
    ...createSimRuntime({ profile: DEFAULT_SIM_PROFILE, keepLogs: false }),
    name: 'process',
    async start({ directory }) {
      mkdirSync(join(directory, 'nodes'));
      writeFileSync(join(directory, 'nodes/n1.log'), log);
      throw new NodeError({ message: 'n1 exited' });
    },
  };
  const { planned, directory } = await reserveRun(chosen, runtime);
  const { signal } = new AbortController();
  await expect(executeRun({ chosen, planned, runtime, directory, signal })).rejects.toThrow(
    'n1 exited',
  );
  expect(existsSync(directory)).toBe(log !== '');
  expect(existsSync(join(out, 'latest/nodes/n1.log'))).toBe(log !== '');
  if (log === '') return;
  const message = 'has no history.jsonl';
  await expect(replaySimulated(readStoredRun(directory), { registry: bundled })).rejects.toThrow(
    message,
  );
  expect(() => planRunCheck(directory, {})).toThrow(message);
  expect(() => historiesOf('latest', out)).toThrow(message);
});
