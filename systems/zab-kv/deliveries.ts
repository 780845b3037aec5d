// Carries out what is delivered, and tells those that wait for it: requests of this node, and
// readers that have seen more on another one.

import type { Json } from '../../src/base/json.ts';
import type { ProposalDone, ReadDone } from '../replicated/log.ts';
import type { StateMachine } from '../replicated/machine.ts';
import type { History } from './history.ts';

export class Deliveries {
  readonly #history: History;
  readonly #machine: StateMachine;
  readonly #requests = new Map<string, ProposalDone>();
  #readers: { readonly place: number; readonly done: ReadDone }[] = [];
  /** The last place whose transaction is carried out. */
  place = 0;

  constructor(history: History, machine: StateMachine) {
    this.#history = history;
    this.#machine = machine;
  }

  /** `done` is told the result of a request once that is delivered here. */
  expect(request: string, done: ProposalDone): void {
    this.#requests.set(request, done);
  }

  /** Calls back once the machine is at this place. */
  whenAt(place: number, done: ReadDone): void {
    if (place <= this.place) done('ready');
    else this.#readers.push({ place, done });
  }

  /** Delivers all up to a place that the history has. */
  to(place: number): void {
    const { snapshot } = this.#history;
    if (snapshot.place > this.place) {
      this.#machine.restore(snapshot.state);
      this.place = snapshot.place;
    }
    for (const { command, request } of this.#history.between(this.place, place)) {
      this.place++;
      const result: Json = command === null ? null : this.#machine.apply(this.place, command);
      this.#requests.get(request)?.({ kind: 'applied', result });
      this.#requests.delete(request);
    }
    const readers = this.#readers;
    this.#readers = readers.filter((reader) => reader.place > this.place);
    for (const reader of readers) if (reader.place <= this.place) reader.done('ready');
  }

  /** Nobody leads this node any more: what was asked may still happen. */
  giveUp(): void {
    const [requests, readers] = [[...this.#requests.values()], this.#readers];
    this.#requests.clear();
    this.#readers = [];
    for (const done of requests) done({ kind: 'lost' });
    for (const { done } of readers) done('unavailable');
  }
}
