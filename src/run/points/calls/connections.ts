// The open connections between services, and the requests in progress on each.

import type { NodeId } from '../../../node/types.ts';
import type { CallReply, HeldCall } from '../../../runtime/abilities/points.ts';
import type { Strand } from './strand.ts';

export interface PendingCall {
  readonly call: HeldCall;
  readonly strand: Strand | undefined;
  isAnswered: boolean;
}

export interface Connection {
  /** Its first call, which can end it at any time. */
  readonly call: HeldCall;
  readonly pending: Set<PendingCall>;
  isInTransaction: boolean;
}

export class Connections {
  readonly #known = new Map<string, Connection>();

  /** Returns the same call, which now records its progress. `observe` gets its reply first. */
  watch(
    call: HeldCall,
    strand: Strand | undefined,
    observe?: (reply: CallReply | null) => void,
  ): HeldCall {
    const connection = this.of(call);
    const { pending } = connection;
    const ends = call.role === 'commit' || call.role === 'rollback';
    connection.isInTransaction = call.role === 'begin' || (call.isInTransaction === true && !ends);
    const entry: PendingCall = { call, strand, isAnswered: false };
    pending.add(entry);
    return {
      ...call,
      send: (holdsReply, onReply) =>
        call.send(holdsReply, (reply) => {
          pending.delete(entry);
          entry.isAnswered = reply !== null;
          observe?.(reply);
          onReply(reply);
        }),
      fail: (error, onRefusal) => {
        pending.delete(entry);
        call.fail(error, onRefusal);
      },
    };
  }

  of(call: HeldCall): Connection {
    const key = `${call.from} ${call.connection}`;
    const known = this.#known.get(key);
    if (known?.call.isOpen()) return known;
    for (const [other, each] of this.#known) if (!each.call.isOpen()) this.#known.delete(other);
    const connection: Connection = { call, pending: new Set(), isInTransaction: false };
    this.#known.set(key, connection);
    return connection;
  }

  /** Those that `from` has opened, by default to any service. */
  openedBy(from: NodeId, to?: NodeId): readonly Connection[] {
    return this.#open.filter(({ call }) => call.from === from && call.to === (to ?? call.to));
  }

  /** The strand's unanswered requests. */
  pendingIn(strand: Strand): readonly PendingCall[] {
    return this.#open.flatMap(({ pending }) =>
      [...pending].filter((each) => each.strand === strand),
    );
  }

  get #open(): readonly Connection[] {
    return [...this.#known.values()].filter(({ call }) => call.isOpen());
  }
}
