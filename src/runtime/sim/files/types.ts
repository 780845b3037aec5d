// The simulated disk, as one process sees it.

import type { FileCall, FileResult } from './calls.ts';

export interface ProcessFiles {
  /** The absolute paths at and below which files are simulated. */
  readonly roots: readonly string[];
  /** A writable directory that does not outlive the process. */
  readonly temporary: string;
  /** Makes a system call, and replies in a later event. `wallMs` reads the node's clock. */
  execute(call: FileCall, wallMs: () => number, reply: (result: FileResult) => void): void;
  /** The process has ended. */
  close(): void;
}

/** The files with which a process starts. */
export interface FileLayout {
  /** Absolute paths of directories that persist across the node's incarnations. */
  readonly volumes: readonly string[];
  /** See `ServerProcess.files`. */
  readonly files: Readonly<Record<string, string>>;
}
