// One seed of a search: nothing is kept but what came of it.

import { sightingsOf } from '../coverage/sightings.ts';
import type { History, Op } from '../history/types.ts';
import type { Registry } from '../registry/registry.ts';
import { firstBrokenInside } from '../run/invariants/watch.ts';
import { partsOf } from '../run/parts.ts';
import { signatureOf } from '../run/signature.ts';
import type { RunResults, RunSpec } from '../run/types.ts';
import { nondeterminismOf, simulateAndConfirm } from './confirm.ts';
import { drawHunt } from './hunt-sampling.ts';
import { drawLoad } from './load.ts';
import { OpEnds } from './op-ends.ts';
import type { SeedJob, SeedResult } from './seed-job.ts';
import { simulate } from './simulate.ts';
import { drawnBy } from './swarm.ts';
import { completedAt, timedViolations } from './timed-violations.ts';
import { drawHuntLoad } from './variants.ts';

/** The spec of one seed in its own world, under its own load. */
export function specOfSeed(
  { spec, roughness, open = [], isHunt }: SeedJob,
  registry: Registry,
): RunSpec {
  if (spec.profile !== null || roughness === 'calm') return spec;
  const { system } = partsOf(spec, registry);
  const rough = { ...spec, profile: roughness };
  if (isHunt !== true) return drawLoad(rough, open, system);
  return drawHunt(drawHuntLoad(rough, open, registry), open, system);
}

export async function simulateSeed(job: SeedJob, registry: Registry): Promise<SeedResult> {
  const spec = specOfSeed(job, registry);
  const history: Op[] = [];
  const run = job.confirms === true ? simulateAndConfirm : simulate;
  const { results } = await run(spec, {
    registry,
    tally: false,
    observer: {
      op(op) {
        history.push(op);
      },
    },
  });
  const last = history.at(-1)?.time ?? 0;
  const failedAt = results.verdict === 'valid' ? null : failedAtNs(results, endsOf(history));
  const insideAt = firstBrokenInside(results);
  const nondeterminism = nondeterminismOf(results);
  return {
    seed: spec.seed,
    verdict: results.verdict,
    signature: signatureOf(results),
    text: textOf(results),
    ...(job.listsViolations && { violations: timedViolations(results, endsOf(history)) }),
    ...(nondeterminism !== undefined && { nondeterminism }),
    ...(results.outsidePromise !== undefined && { outsidePromise: results.outsidePromise }),
    simulatedSeconds: last / 1e9,
    failedAtSeconds: failedAt === null ? null : failedAt / 1e9,
    brokenInsideAtSeconds: insideAt === null ? null : insideAt / 1e9,
    drew: drawnBy(spec),
    sightings: sightingsOf(results),
    ...(job.returnsSpec === true && { spec }),
  };
}

function endsOf(history: History): readonly number[] {
  const ends = new OpEnds();
  for (const op of history) ends.op(op);
  return ends.times;
}

function firstAnomaly(results: RunResults) {
  for (const result of Object.values(results.checkers)) {
    if (result.verdict === 'invalid') return result.anomalies[0] ?? null;
  }
  return null;
}

function textOf(results: RunResults): string {
  return firstAnomaly(results)?.summary ?? results.doubts[0]?.text ?? '';
}

/**
 * When the first violation was complete: nanoseconds since the start of the run; null without one.
 * `times`: when each event of the history was over.
 */
function failedAtNs(results: RunResults, times: readonly number[]): number | null {
  const anomaly = firstAnomaly(results);
  return anomaly === null ? null : completedAt(anomaly, times);
}
