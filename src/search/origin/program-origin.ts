// The origin of a failure in ordinary programs, with the calls that lead to their code. Each run takes
// seconds, so if a fault disrupted a request that the violation names, a few replays test that fault
// before any branches are sampled.

import { nemesisOf, pointOf } from '../../../nemeses/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RunResults } from '../../results/run.ts';
import type { Origin } from '../../run/findings/origin.ts';
import type { CallTrace } from '../call-sites/call-trace.ts';
import {
  anomaliesOf,
  checkerOf,
  type NamedRequest,
  requestsOf,
  suspectsOf,
  underlyingSignature,
  wasDisrupted,
} from '../call-sites/requests.ts';
import { observe } from '../shrink/observe.ts';
import { endingAt } from '../shrink/time-passes.ts';
import type { Failure } from './futures.ts';
import { type OriginOptions, searchOrigin } from './search-origin.ts';

/** Each suspect costs a replay of several seconds. If none is the cause, branches are sampled. */
const SUSPECTS_MAX = 4;
/** The load of a replay continues this long after the request and its suspects. */
const MARGIN_MS = 1_000;

export interface TracedFailure extends Failure {
  readonly results: RunResults;
  readonly trace: CallTrace;
}

/** Null if it was interrupted. With `isThorough`, it always samples branches. */
export async function searchProgramOrigin(
  failure: TracedFailure,
  options: OriginOptions & { readonly isThorough: boolean },
): Promise<Origin | null> {
  const { results, summary, trace } = failure;
  const signature = underlyingSignature(results, failure.signature);
  const anomalies = anomaliesOf(results, signature);
  const anomaly = anomalies.find((each) => each.summary === summary) ?? anomalies[0];
  const requests = requestsOf(anomaly, trace.history);
  const disrupted = options.isThorough ? undefined : requests.find(wasDisrupted);
  const fault = disrupted && (await necessaryFault(disrupted, { ...failure, signature }, options));
  if (options.signal.aborted) return null;
  if (fault === undefined) {
    const origin = await searchOrigin(failure, options);
    return origin && withCalls(origin, requests[0], failure);
  }
  const cause = {
    time: fault.injectedAt,
    what: { kind: 'fault', id: fault.id },
    without: { hits: 0, of: 1 },
    with: { hits: 1, of: 1 },
  } as const;
  const failedAt = trace.history[anomaly?.ops.at(-1) ?? 0]?.time ?? 0;
  return withCalls({ signature, failedAt, curve: [], causes: [cause] }, disrupted, failure);
}

/** The first suspect without which the request is not affected, unless the bug needs no fault. */
async function necessaryFault(
  request: NamedRequest,
  { spec, signature, results }: TracedFailure,
  { registry, signal, onRun }: OriginOptions,
): Promise<FaultRecord | undefined> {
  const suspects = suspectsOf(request, results.faults).slice(0, SUSPECTS_MAX);
  const { time } = request.completion ?? request.invocation;
  const end = Math.max(time, ...suspects.map(({ healedAt }) => healedAt));
  const endMs = Math.ceil((end - (results.phasesNs.main ?? 0)) / 1e6) + MARGIN_MS;
  const plan = spec.plan ?? [];
  // Without its fault, the run of a sweep would have another load.
  if (plan.some(pointOf)) return undefined;
  let runs = 0;
  for (const suspect of suspects) {
    const others = plan.filter(({ id }) => id !== suspect.id);
    const replay = await observe({ ...spec, plan: others }, registry, signal);
    onRun?.(++runs);
    if (replay === null || !wasChecked(replay.results, signature)) return undefined;
    const anomalies = anomaliesOf(replay.results, signature);
    const named = anomalies.flatMap((anomaly) => requestsOf(anomaly, replay.history));
    if (named.some(({ id }) => id === request.id)) continue;
    if (anomalies.length === 0) return suspect;
    const short = endingAt({ ...spec, plan: [] }, Math.min(endMs, spec.timeLimitMs));
    const control = await observe(short, registry, signal);
    return control && anomaliesOf(control.results, signature).length === 0 ? suspect : undefined;
  }
  return undefined;
}

function wasChecked({ checkers }: RunResults, signature: string): boolean {
  const result = checkers[checkerOf(signature)];
  return result !== undefined && result.verdict !== 'unknown';
}

function withCalls(
  origin: Origin,
  request: NamedRequest | undefined,
  { results, trace }: TracedFailure,
): Origin {
  const ids = origin.causes.flatMap(({ what }) => ('id' in what ? what.id : []));
  const fault = results.faults.find(({ id }) => ids.includes(id));
  if (request === undefined) {
    if (fault === undefined) return origin;
    const nodes = nemesisOf(fault.kind).actors(fault.resolved);
    return { ...origin, calls: trace.before(nodes, fault.injectedAt) };
  }
  const { index, f, value = null, time } = request.invocation;
  const isSudden = fault !== undefined && fault.injectedAt >= time;
  const around = isSudden ? fault.injectedAt : (request.completion?.time ?? time);
  return {
    ...origin,
    request: { operation: index, f, value },
    calls: trace.ofRequest(request, around),
  };
}
