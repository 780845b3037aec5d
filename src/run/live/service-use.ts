// Whether the nodes of a Maelstrom program communicate through services alone. No partition
// reaches a service, so it cannot affect such nodes.

import type { NodeId } from '../../node/types.ts';
import type { RecordMessage } from '../../runtime/observation/message-trace.ts';

const SERVICES: ReadonlySet<string> = new Set(['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']);

export class ServiceUse {
  readonly #nodes: ReadonlySet<string>;
  readonly #services = new Set<string>();
  #hasPeerMessage = false;

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = new Set(nodes);
  }

  readonly record: RecordMessage = ({ event, src, dest }) => {
    if (event !== 'sent' || !this.#nodes.has(src) || dest === src) return;
    if (this.#nodes.has(dest)) this.#hasPeerMessage = true;
    else if (SERVICES.has(dest)) this.#services.add(dest);
  };

  /** The services that nodes sent to. */
  get services(): readonly string[] {
    return [...this.#services].sort();
  }

  /** Nodes used a service, and never sent to each other. */
  get isExclusive(): boolean {
    return this.#services.size > 0 && !this.#hasPeerMessage;
  }
}
