// Applies a restart policy to an exit.

import type { RestartPolicy } from '../implementation.ts';
import type { NodeExit } from '../types.ts';

/** `restarts` is how often the policy has already restarted the service. */
export function shouldRestart(
  policy: RestartPolicy | undefined,
  { code }: Pick<NodeExit, 'code'>,
  restarts: number,
): boolean {
  if (policy === undefined || restarts >= (policy.attemptsMax ?? Infinity)) return false;
  return policy.when === 'always' || (policy.when === 'on-failure' && code !== 0);
}

/** The delay doubles with each restart, as in Docker, but stays short enough for a test. */
export function restartDelayMs(restarts: number): number {
  return Math.min(2_000, 100 * 2 ** restarts);
}
