// Tells a sweep that a setup step or a login is in progress. Their requests bypass the relay, so the
// calls that they cause would otherwise count as a service's start or as a background job.

import type { HookLinks } from '../config/definition.ts';
import type { NodeId } from '../node/types.ts';
import type { NodeAccess } from '../system/node-access.ts';

/** A symbol, because users' hooks receive the same links. */
export const BEGIN_PREPARATION = Symbol('beginPreparation');

export interface PreparingLinks extends HookLinks {
  readonly [BEGIN_PREPARATION]?: NodeAccess['beginPreparation'];
}

/** `work` performs these steps. */
export async function asPreparation<Result>(
  links: PreparingLinks,
  steps: readonly { readonly nodes: readonly NodeId[] | 'all' }[],
  work: () => Promise<Result>,
): Promise<Result> {
  const services = steps.flatMap(({ nodes }) => (nodes === 'all' ? links.nodes : nodes));
  const end = links[BEGIN_PREPARATION]?.(services);
  try {
    return await work();
  } finally {
    end?.();
  }
}
