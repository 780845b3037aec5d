// What can go wrong inside a simulation, by name.

import { OrdealError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';

/**
 * A simulated node reached for something of the host: its clock, its randomness, its files, its
 * network. The node crashes with this error even where its program catches it, because what it
 * would do next depends on the host.
 */
export class HostAccessError extends OrdealError {
  override readonly code = 'host-access';
  readonly node: NodeId;
  /** What it reached for: `Date`, `Math.random`, `node:fs readFileSync` … */
  readonly reachedFor: string;

  constructor(node: NodeId, reachedFor: string) {
    super({
      message: `node ${node} accessed the host from inside the simulation: ${reachedFor}`,
      hint: 'a hosted node may only use its NodeEnv (clock, random, storage, send, log)',
    });
    this.node = node;
    this.reachedFor = reachedFor;
  }
}

/** What a node sends is not JSON: a class instance, a cycle, a function. */
export class MessageShapeError extends OrdealError {
  override readonly code = 'message-shape';
}
