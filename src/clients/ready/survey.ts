// Logs in to each node of a bundled client before the first operation.

import type { HookLinks, StatusAnswer } from '../../config/definition.ts';
import { accessProblemOf } from '../tls/access-problem.ts';
import { AccessError, mayBeTlsMismatch } from '../tls/guard-access.ts';
import { probeTls } from '../tls/probe.ts';

/** The status of each node, in the order of the nodes. */
export type Survey = readonly (StatusAnswer | null)[];

/**
 * Throws an `AccessError` for the first node with a TLS or login problem. After any other error,
 * the node's status is null. `port` is as for `guardAccess`.
 */
export async function surveyNodes(
  nodes: readonly HookLinks[],
  logIn: (node: HookLinks) => Promise<StatusAnswer | null>,
  port: string | undefined,
): Promise<Survey> {
  const results = await Promise.allSettled(nodes.map(logIn));
  const hasAnswer = results.some(({ status }) => status === 'fulfilled');
  for (const [index, node] of nodes.entries()) {
    const result = results[index];
    if (result?.status !== 'rejected') continue;
    // Beside servers without TLS, a node with TLS may run another program.
    const isSuspect =
      mayBeTlsMismatch(node, result.reason) && (node.tls !== undefined || !hasAnswer);
    const problem =
      accessProblemOf(result.reason) ??
      (isSuspect && port !== undefined ? await probeTls(node.address(port), node.tls?.()) : null);
    if (problem === null || (problem.kind === 'login' && isLoginOptional(node))) continue;
    throw new AccessError(node.home, problem);
  }
  return results.map((result) => (result.status === 'fulfilled' ? result.value : null));
}

/** A sentinel serves no operations. */
function isLoginOptional({ addresses, home, options }: HookLinks): boolean {
  const [port] = Object.keys(addresses[home] ?? {});
  return port === 'sentinel' && options['sentinelPassword'] === undefined;
}
