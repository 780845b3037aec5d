// One seed of a search: nothing is kept but what came of it.

import { sightingsOf } from '../coverage/sightings.ts';
import { borne } from '../faults/assumptions.ts';
import type { History, Op } from '../history/types.ts';
import { hasServers } from '../registry/node-kind.ts';
import type { Registry } from '../registry/registry.ts';
import type { RunResults } from '../results/run.ts';
import { signatureOf } from '../run/findings/signature.ts';
import { firstBrokenInside } from '../run/invariants/watch.ts';
import { outcomeOfRun } from '../run/judging/outcome.ts';
import { partsOf } from '../run/parts.ts';
import type { RunSpec } from '../run/types.ts';
import { merge } from '../verdict/outcome.ts';
import { nondeterminismOf } from '../verdict/run-facts.ts';
import { idleNemeses } from './applicable.ts';
import { simulateAndConfirm } from './confirm.ts';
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

export function simulateSeed(job: SeedJob, registry: Registry): Promise<SeedResult> {
  return simulateSpec(specOfSeed(job, registry), job, registry);
}

/**
 * Only a run shows whether servers write to their volumes, for example. If the hunt's own choice of
 * nemeses made the run inconclusive, this returns the run without those nemeses.
 */
function replacementOf(
  spec: RunSpec,
  results: RunResults,
  job: SeedJob,
  registry: Registry,
): RunSpec | null {
  const isChosen = job.isHunt && job.returnsSpec && job.open?.includes('nemesis');
  const { system } = partsOf(spec, registry);
  if (!isChosen || spec.plan !== null || !hasServers(system)) return null;
  const idle = idleNemeses(results);
  const rest = spec.nemesis.filter((name) => !idle.includes(name));
  if (rest.length === spec.nemesis.length) return null;
  // If nothing is left beside a featured nemesis, the defaults take its place.
  const wasAlone =
    rest.length === 0 && spec.nemesis.some((name) => !job.spec.nemesis.includes(name));
  const nemesis = wasAlone ? borne(job.spec.nemesis, system, spec.options) : rest;
  return nemesis.length === 0 ? null : { ...spec, nemesis };
}

async function simulateSpec(spec: RunSpec, job: SeedJob, registry: Registry): Promise<SeedResult> {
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
  const replacement = replacementOf(spec, results, job, registry);
  if (replacement !== null) return simulateSpec(replacement, job, registry);
  const last = history.at(-1)?.time ?? 0;
  const failedAt = results.verdict === 'valid' ? null : failedAtNs(results, endsOf(history));
  const insideAt = firstBrokenInside(results);
  const nondeterminism = nondeterminismOf(results);
  return {
    seed: spec.seed,
    verdict: results.verdict,
    signature: signatureOf(results),
    text: textOf(results),
    ...((results.verdict !== 'valid' || results.warnings) && {
      outcome: merge([outcomeOfRun(results)]),
    }),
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
