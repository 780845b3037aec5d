// Lets the thread's real event loop run the native work of HTTP/2 sessions and add-ons. The simulated
// loop stands still until that work is complete, so the host's timing cannot change any order.

import { UNWIND_KEY } from '../protocol.ts';
import type { Channel } from './channel.ts';
import { binding, boundCopy, load } from './internals.ts';
import { findRequester } from './requester.ts';

// The program's timers use replacements of these functions.
const { immediateInfo, setupTimers, toggleImmediateRef } = boundCopy('timers');
const { immediateQueue } = load('internal/timers');
/** The indexes of `immediateInfo`. */
const IMMEDIATES = { all: 0, referenced: 1 } as const;

/** Yields wherever the real loop must complete its work. */
export type Steps<Result = void> = Generator<void, Result, void>;

export class RealLoop {
  readonly #channel: Channel;
  #isEnabled = false;

  constructor(channel: Channel) {
    this.#channel = channel;
  }

  /** Until this call, the thread never returns to its real loop. */
  enable(): void {
    if (this.#isEnabled) return;
    this.#isEnabled = true;
    // An immediate that never ends makes Node.js call back in each iteration.
    immediateInfo[IMMEDIATES.all]++;
    immediateInfo[IMMEDIATES.referenced]++;
    Object.defineProperty(process, Symbol.for(UNWIND_KEY), {
      value: (): boolean => {
        this.#channel.isUnwinding = true;
        // The interruption skips `finally` blocks, so the stack of async ids will be unbalanced.
        const { async_hook_fields, constants } = binding('async_wrap');
        async_hook_fields[constants.kCheck] = 0;
        return findRequester() !== undefined;
      },
    });
  }

  hasWork(): boolean {
    return this.#isEnabled && (this.#channel.nativeJobs > 0 || hasNativeImmediate());
  }

  drive(steps: Steps): void {
    const channel = this.#channel;
    const advance = (): void => {
      try {
        if (!channel.isUnwinding && !this.hasWork()) steps.next();
      } catch (error) {
        if (!channel.isUnwinding) channel.end('broken', String(error));
      }
      if (channel.isUnwinding && channel.nativeJobs === 0) channel.end('exited', 'signal SIGKILL');
      // A job wakes the real loop when it completes, so there is no need to poll.
      toggleImmediateRef(channel.nativeJobs === 0);
    };
    setupTimers(advance, () => 0);
    advance();
  }
}

/** Node.js has one counter for native immediates, the program's, and the one of `enable`. */
function hasNativeImmediate(): boolean {
  let count = immediateInfo[IMMEDIATES.referenced] - 1;
  for (let each = immediateQueue.head; each !== null; each = each._idleNext) {
    if (each.hasRef()) count--;
  }
  return count > 0;
}
