// Who is in the ring, as the nodes replicate it. While ranges move, a key belongs to those who had
// it and to those who get it.
//
//   join n5   ─►  {members: n1 … n4, next: n1 … n5}   ranges are handed over
//   settle    ─►  {members: n1 … n5, next: null}

import type { Json } from '../../src/base/json.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { tooFewFor } from './settings.ts';

export type Ring = {
  /** Grows with every change. */
  readonly version: number;
  readonly members: readonly NodeId[];
  /** Who is in it after the change that is under way; null where there is none. */
  readonly next: readonly NodeId[] | null;
};

/** `join` and `leave` draw one of those that can, by a number; `settle` ends that change. */
export type RingCommand =
  { readonly join: number } | { readonly leave: number } | { readonly settle: number };

/** What comes of a command: a node, or why there is none. */
export type RingResult =
  | { readonly node: NodeId; readonly refused?: never }
  | { readonly node?: never; readonly refused: string };

export class RingMachine implements StateMachine {
  readonly size = 1;
  readonly #nodes: readonly NodeId[];
  readonly #copies: number;
  readonly #changed: (ring: Ring) => void;
  #ring: Ring;

  /** `nodes` are all there are, spare ones with them; `changed` is told of each ring. */
  constructor(
    nodes: readonly NodeId[],
    { members, copies }: { readonly members: number; readonly copies: number },
    changed: (ring: Ring) => void,
  ) {
    this.#nodes = nodes;
    this.#copies = copies;
    this.#changed = changed;
    this.#ring = { version: 0, members: nodes.slice(0, members), next: null };
  }

  get ring(): Ring {
    return this.#ring;
  }

  apply(_index: number, data: Json): Json {
    const command = data as RingCommand;
    const { version, members, next } = this.#ring;
    if ('settle' in command) {
      if (command.settle !== version || next === null) return null;
      this.#set({ version: version + 1, members: next, next: null });
      return null;
    }
    if (next !== null) return refusal('ranges still move');
    const isJoin = 'join' in command;
    if (!isJoin && members.length <= this.#copies) {
      return refusal(tooFewFor(this.#copies, members.length - 1));
    }
    const able = isJoin ? this.#nodes.filter((node) => !members.includes(node)) : members;
    const node = able[(isJoin ? command.join : command.leave) % able.length];
    if (node === undefined) return refusal('every node is in the ring');
    const after = this.#nodes.filter((one) => (one === node ? isJoin : members.includes(one)));
    this.#set({ version: version + 1, members, next: after });
    return { node };
  }

  snapshot(): Json {
    return this.#ring;
  }

  restore(state: Json): void {
    this.#set(state as Ring);
  }

  #set(ring: Ring): void {
    this.#ring = ring;
    this.#changed(ring);
  }
}

const refusal = (refused: string): Json => ({ refused });
