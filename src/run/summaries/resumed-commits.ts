// Counts the two-phase commits that a coordinator took over, according to the servers' own logs. They
// are the evidence that a fault interrupted a commit.

import { servers } from '../../registry/servers.ts';
import type { RecordOutput } from '../../runtime/observation/process-output.ts';

const PATTERNS: readonly RegExp[] = servers.flatMap(({ logs }) => logs?.commitsResumed ?? []);

export class ResumedCommits {
  #count = 0;

  /** A commit that is interrupted twice counts twice. */
  get count(): number {
    return this.#count;
  }

  readonly record: RecordOutput = (_node, _time, output) => {
    if (output.kind !== 'line') return;
    for (const pattern of PATTERNS) this.#count += Number(pattern.exec(output.text)?.[1] ?? 0);
  };
}
