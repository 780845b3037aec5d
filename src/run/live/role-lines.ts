// Keeps the log lines from which a system's `status` reads the roles of its nodes.

import { stripVTControlCharacters } from 'node:util';
import type { NodeId } from '../../node/types.ts';
import type { RecordOutput } from '../../runtime/observation/process-output.ts';

export class RoleLines {
  readonly #patterns: readonly RegExp[];
  /** The latest line of each pattern. Each map is in the order in which they were logged. */
  readonly #lines = new Map<NodeId, Map<RegExp, string>>();

  constructor(patterns: readonly RegExp[] = []) {
    this.#patterns = patterns;
  }

  readonly record: RecordOutput = (node, _time, output) => {
    if (this.#patterns.length === 0) return;
    if (output.kind === 'start' && !output.isSidecar) this.#lines.delete(node);
    if (output.kind !== 'line') return;
    const line = stripVTControlCharacters(output.text).trimEnd();
    for (const pattern of this.#patterns) {
      if (!pattern.test(line)) continue;
      const lines = this.#lines.get(node) ?? new Map<RegExp, string>();
      lines.delete(pattern);
      this.#lines.set(node, lines.set(pattern, line));
    }
  };

  /** Oldest first, and only since the node's latest start. */
  of(node: NodeId): readonly string[] {
    return [...(this.#lines.get(node)?.values() ?? [])];
  }
}
