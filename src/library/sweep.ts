// The implementation of `sweep()`.

import { UsageError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { pointKinds } from '../faults/vocabulary/point.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import { sweepLevels } from '../run/points/types.ts';
import { chooseRuntime } from '../runtime/choose-runtime.ts';
import { problemIn, withDottedPath } from '../schema/problem.ts';
import { checkedSettings } from '../spec/settings.ts';
import { coverageLimits } from '../sweep/coverage-limits.ts';
import { findingsOfSweep } from '../sweep/outcome.ts';
import { openResumed } from '../sweep/stored/resumed-sweep.ts';
import { runSweep } from '../sweep/sweep.ts';
import { resolveRequest, warn } from './run.ts';
import type { SweepReport, SweepRequest } from './sweep-request.ts';

const text = { type: 'string', minLength: 1 };
const positive = { type: 'integer', minimum: 1 };
/** The value is validated by the same code as for `run()`. */
const shared = {};

const requestSchema: JsonObject = {
  type: 'object',
  required: ['system'],
  additionalProperties: false,
  properties: {
    points: { type: 'array', minItems: 1, uniqueItems: true, items: { enum: pointKinds } },
    levels: { type: 'array', minItems: 1, uniqueItems: true, items: { enum: sweepLevels } },
    only: { type: 'array', minItems: 1, items: text },
    shard: {
      type: 'object',
      required: ['index', 'count'],
      additionalProperties: false,
      properties: { index: positive, count: positive },
    },
    resume: text,
    acceptChanges: { type: 'boolean' },
    system: shared,
    runtime: shared,
    nodes: shared,
    image: shared,
    binary: shared,
    options: shared,
    config: shared,
    workload: shared,
    bugs: shared,
    nemesis: shared,
    rate: shared,
    concurrency: shared,
    keys: shared,
    operationsPerKeyMax: shared,
    writeOnce: shared,
    failureDetectors: shared,
    operationTimeoutMs: shared,
    consistency: shared,
    bufferedWrites: shared,
    negativeBalances: shared,
    atLeastOnce: shared,
    maxStalenessMs: shared,
    maxVersionsBehind: shared,
    invariants: shared,
    seed: shared,
    out: shared,
    timeLimitMs: shared,
    bail: shared,
    jobs: shared,
  } satisfies Record<keyof SweepRequest, JsonObject>,
};

export async function sweepRequest(
  request: SweepRequest,
  signal: AbortSignal,
): Promise<SweepReport> {
  checkRequest(request);
  const { system, points, levels, only, shard, resume } = request;
  const { timeLimitMs, bail, jobs, ...runSettings } = checkedSettings(request);
  const resumed = openResumed({ ...runSettings, points, levels, only, shard, resume });
  const name = resumed?.results.runtime ?? runSettings.runtime ?? 'auto';
  const chosen = await resolveRequest({ ...runSettings, system, runtime: name });
  const { runtime } = await chooseRuntime(name, [nodeKindOf(chosen.system, chosen)], {
    progress: () => undefined,
    warn,
  });
  const settings = {
    points,
    levels,
    only,
    shard,
    timeLimitMs,
    bail,
    jobs,
    acceptChanges: request.acceptChanges,
    resume: resumed?.directory,
  };
  const { results, directory } = await runSweep(
    { chosen, runtime, settings, signal },
    { warning: warn },
  );
  return {
    verdict: results.verdict,
    violations: results.violations.map((violation) => violation.text),
    findings: findingsOfSweep(results),
    reasons: results.reasons,
    limits: coverageLimits(results).map((limit) => limit.text),
    results: results as unknown as JsonObject,
    seed: results.seed,
    directory,
  };
}

/** The caller may be untyped JavaScript. */
function checkRequest(request: SweepRequest): void {
  const problem = problemIn(request, requestSchema);
  if (problem !== null) throw new UsageError({ message: `sweep(): ${withDottedPath(problem)}` });
  if (request.acceptChanges && request.resume === undefined)
    throw new UsageError({ message: 'sweep(): acceptChanges needs resume' });
  const { shard } = request;
  if (shard === undefined || shard.index <= shard.count) return;
  throw new UsageError({
    message: `sweep(): shard.index: expected at most ${shard.count}, got ${shard.index}`,
  });
}
