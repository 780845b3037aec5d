// The simulator's half of a Node.js process's file system.

import type { FileCall, FileResult, User } from '../files/calls.ts';
import type { ProcessContext } from '../os/types.ts';
import type { Device, Emit } from './types.ts';

export interface FileCommand {
  readonly call: FileCall;
  readonly user: User;
  /** Identifies the event that answers an asynchronous call. A blocking call has none. */
  readonly id?: number;
  /** The time until the thread of an asynchronous call makes it. */
  readonly delayNs?: number;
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
    settings: files.view,
    handle({ call, user, id, delayNs = 0 }, reply) {
      const overflow = call[0] === 'write' ? files.overflow() : null;
      if (overflow !== null) return context.stuck(overflow);
      if (id === undefined) return files.execute(call, user, wallMs, reply);
      context.after(delayNs, () =>
        files.execute(call, user, wallMs, (result) => emit({ id, result })),
      );
    },
  };
}
