// Parses the lines that nodes write to stdout, and records their protocol violations.

import { isMessage } from '../../node/transport.ts';
import type { Message, NodeId } from '../../node/types.ts';
import type { Misspoken } from '../abilities/messages.ts';
import type { NodeLog } from '../observation/node-log.ts';
import type { NodeHost } from './node-host.ts';

/** A node that floods its stdout must not fill the disk too. */
const STRAY_LINES_MAX = 1_000;

type Rules = Pick<NodeHost, 'problemWith' | 'maySend'>;

export class LineChecker {
  readonly #rules: Rules;
  readonly #violations = new Map<NodeId, Misspoken>();
  readonly #strayLines = new Map<NodeId, number>();

  constructor(rules: Rules) {
    this.#rules = rules;
  }

  /** At most one for each node. */
  get violations(): readonly Misspoken[] {
    return [...this.#violations.values()];
  }

  /** Returns the message to deliver. Any other line goes to the log. */
  check(node: NodeId, line: string, log: Pick<NodeLog, 'note'>): Message | null {
    const message = messageIn(line);
    // A harmless violation must not hide a later, harmful one.
    if (this.#violations.get(node)?.isHarmless !== false) {
      const problem = this.#rules.problemWith(node, line, message);
      if (problem !== null) this.#violations.set(node, problem);
    }
    if (message !== null && this.#rules.maySend(node, message.src)) return message;
    const count = this.#strayLines.get(node) ?? 0;
    this.#strayLines.set(node, count + 1);
    if (count < STRAY_LINES_MAX) log.note('not-a-message', line.slice(0, 1000));
    return null;
  }
}

/** Null where a line is none. */
function messageIn(line: string): Message | null {
  // To find that out by trying takes long, and a node may write nothing else.
  if (!/^\s*\{/.test(line)) return null;
  try {
    const parsed: unknown = JSON.parse(line);
    return isMessage(parsed) ? parsed : null;
  } catch {
    return null;
  }
}
