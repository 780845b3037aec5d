// The ability to report what simulated programs tried that the simulator cannot do.

import { CapabilityError, messageOf } from '../../base/errors.ts';

export interface Refusals {
  list(): readonly RefusedCall[];
}

export interface RefusedCall {
  /** One sentence that names the nodes, the feature and the runtimes that support it. */
  readonly text: string;
  /** True if programs usually work without the feature, so that the verdict does not change. */
  readonly isOptional: boolean;
}

/**
 * The error for a system that did not start: `cause`, unless something was refused. An optional
 * refusal may be unrelated, so the message then includes the cause.
 */
export function startError(
  system: string,
  refusals: readonly RefusedCall[],
  cause?: unknown,
): unknown {
  if (refusals.length === 0) return cause;
  const required = refusals.filter(({ isOptional }) => !isOptional);
  const texts = (required.length > 0 ? required : refusals).map(({ text }) => text);
  if (required.length === 0) texts.push(`After that: ${messageOf(cause)}`);
  return new CapabilityError({ message: `${system} did not start: ${texts.join('. ')}`, cause });
}
