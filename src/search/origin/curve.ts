// The curve over a failing run: what was measured on the way to the cause, and some faults more.

import type { CurvePoint } from '../../run/findings/origin.ts';
import { FEW, type Futures } from './futures.ts';
import type { Stage } from './stages.ts';

/** The curve shows no stretch longer than this share of the run without a look at it. */
const STEP = 1 / 4;

export async function curveOf(
  stages: readonly Stage[],
  futures: Futures,
): Promise<readonly CurvePoint[]> {
  const length = stages.at(-1)?.moment.at ?? 0;
  let known = 0;
  for (const { moment } of stages) {
    if (!futures.knows(moment) && moment.at - known > STEP * length && !futures.areSpent) {
      await futures.failing(moment, FEW);
    }
    if (futures.knows(moment)) known = moment.at;
  }
  // The run itself shows how that ends.
  const end = stages.at(-1)?.moment;
  if (end !== undefined) await futures.failing(end, 1);
  const moments = stages.map(({ moment }) => moment).filter((moment) => futures.knows(moment));
  return Promise.all(
    moments.map(async (moment) => ({ time: moment.at, ...(await futures.failing(moment)) })),
  );
}
