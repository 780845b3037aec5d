// The remaining cells of broken.test.ts with an HTTP mapping: flaws of elections.

import { expect, it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly, LOST_WRITE, SETUPS } from './matrix.ts';
import { copyProject, expectViolation, runIn } from './run-project.ts';

const [RACING, THREE_NODES] = ['stale-candidate-wins', SETUPS[0]];

it.each(
  remainingCellsOf('elections', 'mapping').filter(
    ([flaw, setup]) => flaw !== RACING || setup !== THREE_NODES,
  ),
)('%s is invalid: %s', expectInvalidEarly);

// Writes are lost only if the returning leader's election timer fires first. With seed 1 it does
// not, so this cell tests the rate: a plan that finds the flaw in half of its runs would pass with
// one seed half of the time, and with these seeds once in 16 times.
it(`${RACING} is invalid for six of seven seeds: ${THREE_NODES}`, async () => {
  const flags = `${THREE_NODES} --stop-on-violation --runtime sim --workload append --option flaw=${RACING}`;
  const missed: number[] = [];
  for (let seed = 1; seed <= 7; seed++) {
    const run = await runIn(copyProject('store'), flags, {}, seed);
    if (run.verdict === 'valid') missed.push(seed);
    else expectViolation(run, LOST_WRITE);
  }
  expect(missed.length, `missed with the seeds ${missed}`).toBeLessThanOrEqual(1);
});
