// Applies the watchdog to hosted nodes, which run in the simulator's own thread and share its heap.

import { onNextTurn } from '../../base/clock.ts';
import { HarnessError } from '../../base/errors.ts';
import { heapShortage, turnGrowth, usedHeapBytes } from './heap-guard.ts';
import { asHarness, enterHarness, runningNode } from './host-guard.ts';
import { threadInterrupter } from './interrupter.ts';
import type { Scheduler, SliceRunner } from './scheduler.ts';
import { ownThreadId, turnLimitMs, watchTurn } from './watchdog.ts';

interface Turn {
  readonly event: number;
  readonly heapBytes: number;
  readonly findLoop: () => string | null;
}

export class HostedWatchdog implements SliceRunner {
  readonly #scheduler: Scheduler;
  readonly #halt: (error: HarnessError) => void;
  readonly #limitMs = turnLimitMs();
  readonly #interrupter = threadInterrupter();
  /** The event that was running at the previous interrupt. */
  #turn: Turn | null = null;
  #isOutOfMemory = false;

  /** `halt` stops all nodes, and ends the run. */
  constructor(scheduler: Scheduler, halt: (error: HarnessError) => void) {
    this.#scheduler = scheduler;
    this.#halt = halt;
  }

  schedule(slice: () => void): void {
    this.#interrupter.schedule({
      run: () => {
        this.#checkHeap();
        slice();
      },
      shouldTerminate: () => this.#shouldTerminate(),
    });
  }

  /** Memory that grows over many turns cannot be attributed to one node. */
  #checkHeap(): void {
    const shortage = this.#isOutOfMemory ? null : heapShortage();
    if (shortage === null) return;
    this.#isOutOfMemory = true;
    this.#halt(
      new HarnessError({
        message: `the simulation ran out of memory: ${shortage}`,
        hint: "a node's state, files or pending messages may be growing without bound",
      }),
    );
  }

  #shouldTerminate(): boolean {
    const node = runningNode();
    if (node === null) return false;
    const problem = asHarness(() => this.#findProblem());
    if (problem === null) return false;
    // Any callback of the host may run next, and must not be taken for the node's code.
    enterHarness();
    let hasReturned = false;
    node.abandon(problem, () => {
      this.#interrupter.awaitTermination();
      hasReturned = true;
    });
    onNextTurn(() => {
      if (hasReturned) return;
      node.reportStuck();
      this.#scheduler.resumeAfterTermination();
    });
    return true;
  }

  #findProblem(): string | null {
    // A debugger may stop a node for any time.
    if (process.features.inspector && process.getBuiltinModule('inspector').url()) return null;
    const event = this.#scheduler.events;
    if (this.#turn?.event !== event) {
      const findLoop = watchTurn(this.#limitMs, ownThreadId);
      this.#turn = { event, heapBytes: usedHeapBytes(), findLoop };
    }
    // The turn that meets a full heap may not be the one that filled it.
    const shortage = heapShortage();
    if (shortage !== null) return `the simulation ran out of memory in its turn: ${shortage}`;
    const growth = turnGrowth(this.#turn.heapBytes);
    return growth === null ? this.#turn.findLoop() : `it is probably in an endless loop: ${growth}`;
  }
}
