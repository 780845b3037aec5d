// The first pass for a violated business rule: runs the request that it names alone, and then with
// one fault at each of that request's messages. A fault at its original time would miss, because
// removing the other requests changes all timing.

import { nemesisOf, pointOf, resetOn } from '../../../nemeses/index.ts';
import { threadCount } from '../../run/clients/thread-count.ts';
import { signatureOf } from '../../run/findings/signature.ts';
import type { RunSpec } from '../../run/types.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import type { MessageEvent, RecordMessage } from '../../runtime/observation/message-trace.ts';
import { DEFAULT_SIM_PROFILE, type SimProfile } from '../../runtime/sim/profile.ts';
import { OPAQUE } from '../../runtime/sim/tcp/payload-type.ts';
import { nodeNames } from '../../system/node-names.ts';
import {
  anomaliesOf,
  requestsOf,
  suspectsOf,
  underlyingSignature,
  wasDisrupted,
} from '../call-sites/requests.ts';
import type { Attempts } from './attempts.ts';
import type { Observed } from './operation-passes.ts';

const REQUEST_MS = 100;
const FAULT_MS_MAX = 5_000;
/** Each message costs a run of several seconds. The later passes handle longer requests. */
const MESSAGES_MAX = 8;
/** A plan has whole milliseconds, so consecutive messages must be further apart than that. */
const LATENCY_MS = 2;
const STEADY: SimProfile = {
  ...DEFAULT_SIM_PROFILE,
  network: { ...DEFAULT_SIM_PROFILE.network, latency: { type: 'constant', ms: LATENCY_MS } },
};

export interface IsolationOptions {
  readonly signature: string;
  /** Runs a spec and keeps its history. Resolves to null if it cannot be run. */
  readonly observe: (spec: RunSpec, onMessage?: RecordMessage) => Promise<Observed | null>;
  /** Whether the system must tolerate a connection reset, which may then replace another fault. */
  readonly mayReset?: boolean;
  /** Whether a run still has the diagnosis of the stored one. Default: yes. */
  readonly keepsId?: (run: Observed) => boolean;
}

/** Returns whether the best run now has one request and at most one fault. */
export async function isolateRequest(
  attempts: Attempts,
  { history, results }: Observed,
  { signature: stored, observe, mayReset = false, keepsId = () => true }: IsolationOptions,
): Promise<boolean> {
  const { best } = attempts;
  const signature = underlyingSignature(results, stored);
  const take = (candidate: RunSpec, run: Observed | null): boolean => {
    const fails =
      run !== null && keepsId(run) && [stored, signature].includes(signatureOf(run.results) ?? '');
    if (fails) attempts.best = candidate;
    return fails;
  };
  const requests = requestsOf(anomaliesOf(results, signature)[0], history);
  const request = requests.find(wasDisrupted) ?? requests[0];
  if (request === undefined || best.plan?.some(pointOf)) return false;
  const { f, key, value = null, process } = request.invocation;
  const thread = Number(process) % threadCount(best);
  const step = { at: REQUEST_MS * 1e6, thread, f, value, ...(key !== undefined && { key }) };
  const alone: RunSpec = {
    ...best,
    plan: [],
    profile: STEADY,
    timeLimitMs: Math.min(best.timeLimitMs, REQUEST_MS + best.operationTimeoutMs),
    script: { main: [step], final: best.script?.final ?? [] },
  };
  const sent: MessageEvent[] = [];
  attempts.count++;
  const control = await observe(alone, (message) => {
    if (message.event === 'sent') sent.push(message);
  });
  if (control === null) return false;
  if (take(alone, control)) return true;

  const [suspect] = suspectsOf(request, results.faults);
  const fault = best.plan?.find(({ id }) => id === suspect?.id);
  if (fault === undefined) return false;
  const start = control.results.phasesNs.main ?? 0;
  const nodes = nodeNames(best);
  const own = sent.filter(({ src, time }) => nodes.includes(src) && time >= start + step.at);
  const typed = own.filter(({ body }) => body.type !== OPAQUE);
  const messages = (typed.length > 0 ? typed : own).sort(
    (a, b) => Number(isResponse(a)) - Number(isResponse(b)),
  );
  for (const message of messages.slice(0, MESSAGES_MAX)) {
    const at = Math.ceil((message.time - start) / 1e6) - 1;
    if (at >= alone.timeLimitMs) continue;
    const isResettable =
      mayReset && wasDisrupted(request) && nodes.includes(message.dest) && !isResponse(message);
    const faults = [
      ...aimedAt(message, at, fault),
      ...(isResettable ? [resetAt(message, at)] : []),
    ];
    for (const aimed of faults) {
      const candidate = { ...alone, plan: [aimed], timeLimitMs: aimed.until + REQUEST_MS };
      if (attempts.ended) return false;
      attempts.count++;
      if (take(candidate, await observe(candidate))) return true;
    }
  }
  return false;
}

function isResponse({ body }: MessageEvent): boolean {
  return /^\d{3}$/.test(body.type);
}

/** Scripts and procedures have their own timing, so they cannot be aimed. */
function aimedAt({ body }: MessageEvent, at: number, fault: PlannedFault): readonly PlannedFault[] {
  const { script, procedure } = nemesisOf(fault.kind);
  if (script !== undefined || procedure !== undefined) return [];
  const { endsWhen: _, ...fields } = fault;
  const until = at + Math.min(FAULT_MS_MAX, fault.until - fault.at);
  return [{ ...fields, at, until, moment: `sends ${body.type}` }];
}

/** The smallest fault that disrupts a request: one call takes effect, but its caller gets an error. */
function resetAt({ src, dest }: MessageEvent, at: number): PlannedFault {
  return resetOn({ from: src, to: dest }, at, at + 2 * LATENCY_MS);
}
