// The `Functions` ability of real servers. It also warns if the tracer may have crashed a server.

import { clip, sanitize } from '../../../base/text.ts';
import type { NodeId } from '../../../node/types.ts';
import type { FunctionHit, Functions } from '../../abilities/functions.ts';
import type { ProcessOutput } from '../../observation/process-output.ts';
import type { ClusterSpec } from '../../types.ts';
import type { NodeTracing, TracedNode, TraceReport } from './protocol.ts';

/** How a container or a shell reports a death by SIGTRAP. */
const SIGTRAP_EXIT_CODE = 128 + 5;
/** Go catches the signal and exits with code 2. A parent reports it for a worker process. */
const SIGTRAP_LINE = /SIGTRAP: trace trap|Trace\/breakpoint trap/;

export class ServerFunctions {
  readonly ability: Functions;
  readonly #tracer: string;
  readonly #warn: ClusterSpec['onWarning'];
  readonly #listeners = new Set<{ readonly call: (node: NodeId, hit: FunctionHit) => void }>();
  /** The nodes that have ever had a rule: a breakpoint could have been left behind. */
  readonly #traced = new Set<NodeId>();
  readonly #failures = new Map<NodeId, string>();

  constructor(tracer: string, nodeOf: (id: NodeId) => TracedNode, warn: ClusterSpec['onWarning']) {
    this.#tracer = tracer;
    this.#warn = warn;
    this.ability = {
      setTrace: (node, rule) => {
        if (rule !== null) this.#traced.add(node);
        return nodeOf(node).setTrace(rule);
      },
      traceStatus: async (node) => {
        const status = await nodeOf(node).traceStatus();
        this.#receive(node, { status });
        const failure = this.#failures.get(node);
        return { ...status, ...(failure !== undefined && { failure }) };
      },
      watchHits: (call, signal) => {
        if (signal.aborted) return;
        const listener = { call };
        this.#listeners.add(listener);
        signal.addEventListener('abort', () => this.#listeners.delete(listener), { once: true });
      },
    };
  }

  of(node: NodeId): NodeTracing {
    return { tracer: this.#tracer, report: (report) => this.#receive(node, report) };
  }

  noteOutput(node: NodeId, output: ProcessOutput): void {
    if (this.#traced.has(node) && showsTrap(output)) this.#fail(node, 'a process died of SIGTRAP');
  }

  /** Warns of failures that the agents have not reported yet. Never rejects. */
  async checkForFailures(): Promise<void> {
    await Promise.allSettled([...this.#traced].map(this.ability.traceStatus));
  }

  #receive(node: NodeId, { hits = [], status }: TraceReport): void {
    for (const hit of hits) for (const { call } of this.#listeners) call(node, hit);
    if (status?.failure !== undefined) this.#fail(node, clip(sanitize(status.failure), 400));
  }

  #fail(node: NodeId, failure: string): void {
    if (this.#failures.has(node)) return;
    this.#failures.set(node, failure);
    this.#warn?.({ code: 'tracer-failed', text: `the tracer of ${node} failed: ${failure}` });
  }
}

function showsTrap(output: ProcessOutput): boolean {
  if (output.kind === 'line') return SIGTRAP_LINE.test(output.text);
  return (
    output.kind === 'end' && (output.signal === 'SIGTRAP' || output.code === SIGTRAP_EXIT_CODE)
  );
}
