// The messages about tracing between the harness and an agent.

import type { FunctionHit, TraceRule, TraceStatus } from '../../abilities/functions.ts';

export interface TracerFile {
  /** As the agent sees it. */
  readonly path: string;
  /** The content to write there, for an agent that cannot see this machine's files. */
  readonly base64?: string;
}

export interface TraceReport {
  readonly hits?: readonly FunctionHit[];
  readonly status?: TraceStatus;
}

/** See `Functions`. */
export interface TracedNode {
  setTrace(rule: TraceRule | null): Promise<void>;
  traceStatus(): Promise<TraceStatus>;
}

export interface NodeTracing {
  /** The path of the tracer on this machine. */
  readonly tracer: string;
  readonly report: (report: TraceReport) => void;
}

/** The heap limit of an agent that traces. It holds the symbols of the server's program. */
export const TRACING_HEAP_MEBIBYTES = 512;
