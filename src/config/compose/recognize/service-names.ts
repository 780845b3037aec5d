// The names of a Compose service's instances, and what a service's name shows about its copies.

import type { NodeId } from '../../../node/types.ts';
import type { ComposeService } from '../types.ts';

export const ROLE_SUFFIX: RegExp =
  /(^|[-_.])(primary|master|leader|replica|slave|standby|secondary|follower)s?$/;

/** `kv`, or `kv-1`, `kv-2` … where there are several. */
export function instancesOf({ name, replicas }: ComposeService): readonly NodeId[] {
  if (replicas === 1) return [name];
  return Array.from({ length: replicas }, (_, index) => `${name}-${index + 1}`);
}

/** The name without what distinguishes copies: `kv` for `kv1` and `kv-a`, `shard1` for `shard1a`. */
export function stemOf({ name }: ComposeService): string {
  return name.replace(/[-_.]?\d+$|(^|[-_.]|(?<=\d))[a-z]$/, '');
}

/** Whether two names differ only in a number, a letter or a role, as `db-primary` and `db-replica2`. */
export function areNamedAlike(a: ComposeService, b: ComposeService): boolean {
  return stemOf(a).replace(ROLE_SUFFIX, '') === stemOf(b).replace(ROLE_SUFFIX, '');
}
