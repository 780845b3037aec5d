// A fault that only one system can have.

import type { Json } from '../base/json.ts';
import type { Random } from '../base/random.ts';
import type { NodeId } from '../node/types.ts';
import type { Target } from '../runtime/faults.ts';
import type { NodeAccess } from './node-access.ts';

/**
 * Something that its definition does to a node, and that it
 * has to bear.
 */
export interface OwnFault {
  /** Its nemesis. */
  readonly name: string;
  /** One line. */
  readonly summary: string;
  /** How long it is on: drawn between these, milliseconds. */
  readonly durationMs: { readonly minimum: number; readonly maximum: number };
  draw(
    random: Random,
    nodes: readonly NodeId[],
  ): { readonly targets: Target; readonly value: Json };
  /** Does it to a node; what it resolves to is kept. A rejection: it was not done. */
  inject(access: NodeAccess, value: Json, signal: AbortSignal): Promise<Json>;
  /** Undoes it. */
  heal?(access: NodeAccess, value: Json, signal: AbortSignal): Promise<void>;
  /** Whether the node shows it; without this it is enough that it was done. */
  evidence?(access: NodeAccess, value: Json, signal: AbortSignal): Promise<boolean>;
}
