// Fails the same call in request after request, so that a leak empties its pool.

import type { HeldCall } from '../../../../runtime/abilities/points.ts';
import { callKey } from '../call-names.ts';
import type { TrackedCall } from '../call-tracker.ts';
import { type ActiveFault, type CallFault, injectError, isFromService } from './call-fault.ts';

/** More than the default size of common pools. */
const TIMES = 25;
/**
 * The call has stopped coming once both of these have passed without it. Time alone would misjudge
 * slow requests, and a count alone a worker that lags behind them.
 */
const SILENCE = { ms: 1_500, requests: 3 };
/** Time for a worker to reach the call after a request. */
const PAUSE_MS = 100;

/** `method` is applied to each of the calls. */
export function repeated(method: 'reset' | 'fail'): CallFault {
  const applies = ({ canFail }: HeldCall): boolean => method === 'reset' || canFail;
  return {
    at: 'request',
    isExtended: true,
    isPossible: (site) => isFromService(site) && applies(site.call),
    perform: (fault) => repeat(fault, applies, method),
  };
}

async function repeat(
  fault: ActiveFault,
  applies: (call: HeldCall) => boolean,
  method: 'reset' | 'fail',
): Promise<void> {
  const { tracked: first, load, session } = fault;
  const elapsedMs = load.stopwatch();
  const { exits } = load;
  // A restart gives the service a new pool, and further crashes would only delay its next start.
  const isOver = (): boolean => load.isOver || load.exits > exits;
  const failed = new Set<string>();
  let last = { times: 0, ms: 0, requests: 0 };
  const inject = (call: HeldCall, { strand, finish }: TrackedCall): true => {
    last = { times: last.times + 1, ms: elapsedMs(), requests: load.requests };
    for (const id of strand.requests) failed.add(id);
    if (method === 'fail') injectError(fault, call);
    else call.reset();
    finish(null);
    return true;
  };
  // Failing the retries too would exhaust the attempts of a correct service.
  const isRetry = ({ strand: { phase, requests } }: TrackedCall): boolean =>
    load.requests === last.requests ||
    (phase === 'background' && requests.size > 0 && [...requests].every((id) => failed.has(id)));
  const isSame = ({ name, strand }: TrackedCall): boolean =>
    callKey(name) === callKey(first.name) && strand.phase === first.strand.phase;
  inject(fault.call, first);
  fault.intercept(
    (call, tracked) =>
      tracked !== null &&
      isSame(tracked) &&
      !isRetry(tracked) &&
      applies(call) &&
      inject(call, tracked),
  );
  const isSilent = (): boolean =>
    elapsedMs() - last.ms > SILENCE.ms && load.requests - last.requests >= SILENCE.requests;
  while (last.times < TIMES && !isSilent() && elapsedMs() < load.limitMs && !isOver()) {
    const before = last;
    // The recorded values may be used up, like a coupon.
    const { action, values } = first.strand.origin;
    await load.send((load.requests - last.requests) % 2 === 0 ? { action, values } : { action });
    await load.until(() => last !== before, PAUSE_MS);
  }
  fault.measure({ times: last.times });
  if (last.times >= TIMES || isOver()) return;
  session.notes.add(
    `some calls of ${first.name.from} → ${first.name.to} stopped coming or were too slow to be failed ${TIMES} times in a row`,
  );
}
