// Logs in to each node of a bundled client before the first operation.

import type { HookLinks, StatusAnswer } from '../../config/definition.ts';
import { type AccessProblem, accessProblemOf } from '../tls/access-problem.ts';
import { AccessError, mayBeTlsMismatch } from '../tls/guard-access.ts';
import { probeTls } from '../tls/probe.ts';
import type { ServerDriver } from './server-driver.ts';
import type { ClientFacts } from './server-facts.ts';

type Rules = Pick<ClientFacts, 'tlsPort' | 'isLoginOptional'> & Pick<ServerDriver, 'accessProblem'>;

/** The status of each node, in the order of the nodes. */
export type Survey = readonly (StatusAnswer | null)[];

/**
 * Throws an `AccessError` for the first node with a TLS or login problem. After any other error,
 * the node's status is null.
 */
export async function surveyNodes(
  nodes: readonly HookLinks[],
  logIn: (node: HookLinks) => Promise<StatusAnswer | null>,
  rules: Rules = {},
): Promise<Survey> {
  const { tlsPort: port, isLoginOptional } = rules;
  const results = await Promise.allSettled(nodes.map(logIn));
  const hasAnswer = results.some(({ status }) => status === 'fulfilled');
  for (const [index, node] of nodes.entries()) {
    const result = results[index];
    if (result?.status !== 'rejected') continue;
    // Beside servers without TLS, a node with TLS may run another program.
    const isSuspect =
      mayBeTlsMismatch(node, result.reason) && (node.tls !== undefined || !hasAnswer);
    const problem =
      problemOf(rules, result.reason) ??
      (isSuspect && port !== undefined ? await probeTls(node.address(port), node.tls?.()) : null);
    if (problem === null || (problem.kind === 'login' && isLoginOptional?.(node))) continue;
    throw new AccessError(node.home, problem);
  }
  return results.map((result) => (result.status === 'fulfilled' ? result.value : null));
}

export function problemOf({ accessProblem }: Rules, error: unknown): AccessProblem | null {
  return accessProblem?.(error) ?? accessProblemOf(error);
}
