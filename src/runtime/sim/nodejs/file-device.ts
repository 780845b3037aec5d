// The simulator's half of a Node.js process's file system.

import type { FileCall, FileResult } from '../files/calls.ts';
import type { ProcessContext } from '../os/types.ts';
import type { Device, Emit } from './types.ts';

export interface FileSettings {
  /** See `ProcessFiles.roots`. */
  readonly roots: readonly string[];
}

export interface FileCommand {
  readonly call: FileCall;
  /** Identifies the event that answers an asynchronous call. A blocking call has none. */
  readonly id?: number;
}

export interface FileEvent {
  readonly id: number;
  readonly result: FileResult;
}

export function createFileDevice(
  context: ProcessContext,
  emit: Emit<FileEvent>,
): Device<FileCommand, FileResult> {
  const { files } = context;
  const wallMs = (): number => context.wallMs();
  return {
    settings: { roots: files.roots } satisfies FileSettings,
    handle({ call, id }, reply) {
      files.execute(call, wallMs, id === undefined ? reply : (result) => emit({ id, result }));
    },
  };
}
