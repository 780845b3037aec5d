// The real runtimes distinguish a cluster in memory from one that writes files without a volume.
// test/cli/simulated-released-systems.test.ts has the same cases in the simulator.

import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { runIn } from '../sensitivity/run-project.ts';
import { correctSystem, SHORT_OPENING, withJournal } from '../support/correct-systems.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const FLAGS = '--rate 10 --concurrency 3 --nemesis partition,kill';

describeWithEngine('in Docker', () => {
  it.each([
    ['no file', [], false],
    ['a journal', [withJournal('/tmp/store.log')], true],
  ])('a cluster that writes %s', async (_, edits, isRestarted) => {
    const folder = correctSystem('in-memory', SHORT_OPENING, ...edits);
    const run = await runIn(folder, `${FLAGS} --runtime docker`, { DOCKER_HOST: engine().address });
    expect(run.violations.length > 0, run.description).toBe(isRestarted);
    expect(run.limits.includes('full-restart-untested')).toBe(!isRestarted);
  });
});

// Whether local processes can count as in memory depends on the host's file systems.
it('local processes that write a journal, and lose it, are invalid', async () => {
  const data = temporaryFolder('journal');
  chmodSync(data, 0o777);
  const folder = correctSystem('in-memory', SHORT_OPENING, withJournal(join(data, 'store.log')));
  const run = await runIn(folder, `${FLAGS} --runtime process`);
  expect(run.verdict, run.description).toBe('invalid');
});
