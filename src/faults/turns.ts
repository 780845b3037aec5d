// Who acts on the cluster when. Two actions must not meet in one place: on the process of a node,
// on its clock, or on the links. Elsewhere they may: the start of a killed node takes a good part
// of a second, which must not hold up a partition that is due.
//
// In a simulation nothing is late by itself, so there all wait for each other: its histories stay
// what they were.

import type { NodeId } from '../node/types.ts';
import { type Asks, type Deed, nodesOfDeed } from './vocabulary/asks.ts';

export type Place = `node ${NodeId}` | `clock ${NodeId}` | `functions ${NodeId}` | 'links';

/** Null stands for everywhere. */
export type Places = ReadonlySet<Place> | null;

/** Leaves a place to others before the whole step is over. */
export type Free = (place: Place) => void;

/** What one action does step by step, each in places of its own. */
export interface Turn {
  /** Waits until nobody else acts there; a step must not begin another one. */
  step(places: Places, act: (places: Places, free: Free) => Promise<void>): Promise<void>;
}

export interface Turns {
  /** Whether each action is over before the next one begins. */
  readonly oneByOne: boolean;
  begin(action: (turn: Turn) => Promise<void>): Promise<void>;
}

export function takeTurns(oneByOne: boolean, nodes: readonly NodeId[]): Turns {
  return oneByOne ? new OneByOne() : new SideBySide(nodes);
}

function nothing(): void {
  // Whoever acts alone has nobody to leave a place to.
}

/** Where a fault acts that asks and does this. */
export function placesOf(all: readonly Asks[], deeds: readonly Deed[]): ReadonlySet<Place> {
  const places = new Set<Place>(deeds.flatMap(nodesOfDeed).map((node): Place => `node ${node}`));
  for (const { nodes = [], links = [], clocks = [], disks = [], cpus = [], own = [] } of all) {
    for (const { node } of [...nodes, ...disks, ...cpus, ...own]) places.add(`node ${node}`);
    for (const { node } of clocks) places.add(`clock ${node}`);
    if (links.length > 0) places.add('links');
  }
  if (all.some(({ outside = [] }) => outside.length > 0)) places.add('links');
  for (const { node } of all.flatMap(({ delays = [] }) => delays)) places.add(`functions ${node}`);
  return places;
}

/** Where its injection acts: the clock of a node that goes down cannot be read meanwhile. */
export function placesOfInjection(places: ReadonlySet<Place>): ReadonlySet<Place> {
  const nodes = [...places].filter((place) => place.startsWith('node '));
  return new Set([...places, ...nodes.map((place) => place.replace('node', 'clock') as Place)]);
}

export function overlap(some: Places, others: Places): boolean {
  if (some === null || others === null) return true;
  return [...some].some((place) => others.has(place));
}

class OneByOne implements Turns {
  readonly oneByOne = true;
  #last: Promise<void> = Promise.resolve();

  begin(action: (turn: Turn) => Promise<void>): Promise<void> {
    const done = this.#last.then(() => action({ step: (_, act) => act(null, nothing) }));
    // A failed action must not keep later ones, least of all healing, from being tried.
    this.#last = done.catch(() => undefined);
    return done;
  }
}

class SideBySide implements Turns {
  readonly oneByOne = false;
  readonly #everywhere: ReadonlySet<Place>;
  /** Resolves once whoever asked last for a place has left it. */
  readonly #left = new Map<Place, Promise<void>>();

  constructor(nodes: readonly NodeId[]) {
    this.#everywhere = new Set([
      ...nodes.flatMap((node): Place[] => [`node ${node}`, `clock ${node}`, `functions ${node}`]),
      'links',
    ]);
  }

  begin(action: (turn: Turn) => Promise<void>): Promise<void> {
    return action({ step: (places, act) => this.#step(places, act) });
  }

  async #step(places: Places, act: Parameters<Turn['step']>[1]): Promise<void> {
    const held = [...(places ?? this.#everywhere)];
    const before = held.map((place) => this.#left.get(place));
    const leave = new Map<Place, () => void>();
    for (const place of held) {
      this.#left.set(place, new Promise((resolve) => leave.set(place, resolve)));
    }
    await Promise.all(before);
    try {
      await act(places, (place) => leave.get(place)?.());
    } finally {
      for (const each of leave.values()) each();
    }
  }
}
