// Reads of what a node has that miss nothing, by clocks that are never far from real time: Corbett
// et al., "Spanner: Google's Globally-Distributed Database" (2012), section 4.1.2. A command has a
// time that has not come yet when it is proposed, and is answered once that is certainly over.
// Whoever asks later asks for a later time, and waits until the node has all that came before;
// where nobody writes for a while, it asks the leader as others do.

import { hook } from '../../src/base/hook.ts';
import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import type { ProposalDone, ReadDone, ReplicatedLog } from '../replicated/log.ts';
import type { StateMachine } from '../replicated/machine.ts';
import type { NearReads } from './bounded-reads.ts';

/** How long a read waits for a write that is late enough. */
const PATIENCE_MS = 60;

type TimedCommand = { readonly time: number; readonly command: Json };
type TimedResult = { readonly time: number; readonly result: Json };
type TimedState = { readonly time: number; readonly state: Json };

/** Carries out commands at ever later times. */
export class TimedMachine implements StateMachine {
  readonly #machine: StateMachine;
  /** Nothing will come that is earlier. */
  time = 0;
  onTime: () => void = () => undefined;

  constructor(machine: StateMachine) {
    this.#machine = machine;
  }

  get size(): number {
    return this.#machine.size;
  }

  apply(index: number, data: Json): Json {
    const { time, command } = data as TimedCommand;
    // A leader before may have been ahead.
    this.time = Math.max(this.time + 1, time);
    const result = this.#machine.apply(index, command);
    this.onTime();
    const timed: TimedResult = { time: this.time, result };
    return timed;
  }

  snapshot(): Json {
    const state: TimedState = { time: this.time, state: this.#machine.snapshot() };
    return state;
  }

  restore(data: Json): void {
    const { time, state } = data as TimedState;
    this.time = time;
    this.#machine.restore(state);
  }
}

/** `machine` is what `log` carries commands out on. */
export function clockReads(
  { clock }: NodeEnv,
  log: ReplicatedLog,
  { machine, uncertaintyMs }: { readonly machine: TimedMachine; readonly uncertaintyMs: number },
): NearReads {
  /** Real time is at least the one and at most the other. */
  const latest = (): number => clock.wall() + uncertaintyMs;
  const earliest = (): number => clock.wall() - uncertaintyMs;
  const propose = (command: Json, done: ProposalDone): void => {
    const timed: TimedCommand = { time: latest(), command };
    log.propose(timed, (outcome) => {
      if (outcome.kind !== 'applied') {
        done(outcome);
        return;
      }
      const { time, result } = outcome.result as TimedResult;
      const answer = (): void => {
        if (earliest() > time) done({ kind: 'applied', result });
        else clock.setTimer(time - earliest() + 1, answer);
      };
      answer();
    });
  };
  let waiting: readonly { readonly time: number; readonly done: ReadDone }[] = [];
  hook(machine, 'onTime', () => {
    const due = waiting.filter(({ time }) => time <= machine.time);
    if (due.length === 0) return;
    waiting = waiting.filter(({ time }) => time > machine.time);
    for (const { done } of due) done('ready');
  });
  const read = (done: ReadDone): void => {
    const reader = { time: latest(), done };
    waiting = [...waiting, reader];
    clock.setTimer(PATIENCE_MS, () => {
      if (!waiting.includes(reader)) return;
      waiting = waiting.filter((other) => other !== reader);
      log.read(done, 0);
    });
  };
  return { propose, read, start: () => undefined };
}
