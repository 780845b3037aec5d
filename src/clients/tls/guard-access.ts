// Ends the start of a run if a node cannot be reached with the client's TLS settings.

import { HookError, messageOf } from '../../base/errors.ts';
import type { Links } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { type AccessProblem, accessProblemOf } from './access-problem.ts';
import { tlsContextOf } from './context.ts';
import { probeTls } from './probe.ts';
import { FailureTimers } from './run-state.ts';

/** Thrown by `status` before the cluster has started, or by `setup`, it ends the run with 254. */
export class AccessError extends HookError {
  readonly kind: AccessProblem['kind'];

  constructor(node: NodeId, { kind, message, hint }: AccessProblem) {
    super({ message: `cannot connect to ${node}: ${message}`, hint });
    this.kind = kind;
  }
}

const CLOSED = /ECONNRESET|EPIPE|HPE_|socket hang up|Connection is closed|Protocol error/;
/** A server without TLS may wait for the rest of what it takes for a request. */
const SILENT = /ETIMEDOUT|aborted/;
/** A starting server also closes connections, and would log a probe as an invalid request. */
const PROBE_AFTER_MS = 2_000;

/** By node: for how long its connections have failed without a reason. */
const unexplained = new FailureTimers();

/**
 * Runs a request of `status` or `setup` to `links.home`. While the cluster starts, a certificate
 * error ends the run with its cause. Any other error is rethrown. Pass the name of a `port` whose
 * connections start with the TLS handshake to detect that only one side uses TLS.
 */
export async function guardAccess<T>(
  links: Links,
  request: () => Promise<T> | T,
  port?: string,
): Promise<T> {
  const { startingAt } = tlsContextOf(links);
  const { home } = links;
  try {
    const result = await request();
    unexplained.stop(links, home);
    return result;
  } catch (error) {
    let problem = accessProblemOf(error);
    if (problem !== null || !mayBeTlsMismatch(links, error)) unexplained.stop(links, home);
    else if (
      port !== undefined &&
      startingAt !== null &&
      unexplained.elapsedMs(links, home, startingAt) >= PROBE_AFTER_MS
    ) {
      unexplained.restart(links, home, startingAt);
      problem = await probeTls(links.address(port), links.tls?.());
    }
    throw problem?.kind === 'tls' ? new AccessError(home, problem) : error;
  }
}

/** Whether an error names no cause, as is usual if only one side uses TLS. */
export function mayBeTlsMismatch(links: Links, error: unknown): boolean {
  if (tlsContextOf(links).isSimulated) return false;
  const text = `${Object(error).code} ${messageOf(error)}`;
  return CLOSED.test(text) || (links.tls !== undefined && SILENT.test(text));
}
