// A node whose stdin and stdout carry all its messages.

import type { NodeId } from '../../node/types.ts';
import type { NodeLog } from '../observation/node-log.ts';
import type { NodeState } from '../types.ts';
import type { Child } from './child.ts';
import type { ProcessConnection } from './connection.ts';
import type { LocalAssertions } from './local-assertions.ts';

export class PipedNode {
  readonly id: NodeId;
  readonly log: NodeLog;
  readonly assertions: LocalAssertions;
  /** By client. */
  readonly connections = new Map<string, ProcessConnection>();
  /** Null before the first start. */
  child: Child | null = null;
  /** The harness's own connection, which no fault disturbs; null before the first start. */
  control: ProcessConnection | null = null;

  constructor(id: NodeId, log: NodeLog, assertions: LocalAssertions) {
    this.id = id;
    this.log = log;
    this.assertions = assertions;
  }

  async state(): Promise<NodeState> {
    return this.child?.state() ?? { status: 'down', life: null };
  }

  disconnect(reason: string): void {
    for (const connection of [...this.connections.values()]) connection.lose(reason);
  }
}
