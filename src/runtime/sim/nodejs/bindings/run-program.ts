// Runs the main module and the event loop, and ends the process with the exit code of Node.js.

import type { KernelParts } from './create-kernel.ts';
import { boundCopy, type Internal, load, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';
import type { Steps } from './real-loop.ts';

const EXIT = { uncaught: 1, handlerThrew: 7, unsettledAwait: 13 } as const;

export interface Program {
  /** The kernel that the bindings must use. */
  readonly kernel: Kernel;
  main(): void;
}

export function* runProgram(main: () => void, { channel, loop }: KernelParts): Steps<never> {
  const self: Internal = process;
  const exit = (code: unknown): never => channel.end('exited', `exit code ${Number(code) & 0xff}`);
  const crash = (error: unknown, code: unknown): never => {
    channel.send([
      'stderr',
      `${typeof error === 'string' ? error : load('util').inspect(error)}\n`,
    ]);
    return exit(code);
  };
  const { onGlobalUncaughtException } = load('internal/process/execution');
  const handleUncaught = (error: unknown, isFromPromise: boolean): void => {
    try {
      if (!onGlobalUncaughtException(error, isFromPromise))
        crash(error, self.exitCode ?? EXIT.uncaught);
    } catch (second) {
      crash(second, EXIT.handlerThrew);
    }
  };
  replace(process, {
    reallyExit: exit,
    _fatalException(error: unknown, isFromPromise: boolean): boolean {
      try {
        if (!channel.isUnwinding) handleUncaught(error, isFromPromise);
      } catch (second) {
        if (!channel.isUnwinding) throw second;
      }
      if (channel.isUnwinding) load('internal/async_hooks').clearAsyncIdStack();
      return true;
    },
  });
  load('internal/async_hooks').clearAsyncIdStack();
  loop.enter(main);
  do {
    yield* loop.run();
    loop.enter(() => self.emit('beforeExit', Number(self.exitCode ?? 0)));
  } while (loop.isAlive());
  if (isMainUnsettled()) self.exitCode ??= EXIT.unsettledAwait;
  self._exiting = true;
  loop.enter(() => self.emit('exit', Number(self.exitCode ?? 0)));
  return exit(self.exitCode ?? 0);
}

/** Whether a top-level `await` of the main module is still pending. */
function isMainUnsettled(): boolean {
  const { privateSymbols, getPromiseDetails, constants } = boundCopy('util');
  const promise = (globalThis as Internal)[privateSymbols.entry_point_promise_private_symbol];
  return promise !== undefined && getPromiseDetails(promise)[0] === constants.kPending;
}
