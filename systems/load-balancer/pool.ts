// Those among whom a node chooses, and what has come of its choices. A node is in the pool while it
// answers and takes requests.

import type { JsonObject } from '../../src/base/json.ts';
import type { NodeEnv, NodeId } from '../../src/node/types.ts';
import { type Backend, choose, type Scheme } from './schemes.ts';
import type { Settings } from './settings.ts';

/** Questions without an answer after which a node is out of the pool. */
const MISSED_MAX = 3;

/** By node: how often it was chosen, and how often it should have been. */
type Shares = Record<NodeId, readonly [chosen: number, fair: number]>;

/** What a node says of itself. */
export interface Health {
  readonly isDrained: boolean;
  /** Requests that it has to do. */
  readonly waiting: number;
}

interface Member {
  readonly backend: Backend;
  heardAt: number;
  health: Health;
}

export class Pool {
  readonly #env: NodeEnv;
  readonly #settings: Settings;
  readonly #members: ReadonlyMap<NodeId, Member>;
  /** Who was in it at the last choice. */
  #known = '';
  readonly #shares: Shares = {};
  #sharesSinceChange: Shares = {};

  /** All `nodes` are taken to be well until they are missed. */
  constructor(env: NodeEnv, nodes: readonly NodeId[], settings: Settings) {
    this.#env = env;
    this.#settings = settings;
    const heardAt = env.clock.monotonic();
    this.#members = new Map(
      nodes.map((id, place) => {
        const weight = weightOf(settings.scheme, place);
        const backend = { id, weight, open: 0, turns: 0 };
        return [id, { backend, heardAt, health: { isDrained: false, waiting: 0 } }];
      }),
    );
  }

  heard(node: NodeId, health: Health): void {
    const member = this.#members.get(node);
    if (member === undefined) return;
    Object.assign(member, { health, heardAt: this.#env.clock.monotonic() });
  }

  /** Whose turn it is for a new request; null where there is nobody. */
  first(): Backend | null {
    const backends = this.#able();
    const names = backends.map(({ id }) => id).join(' ');
    if (names !== this.#known) {
      this.#known = names;
      this.#sharesSinceChange = {};
      for (const backend of backends) backend.turns = 0;
    }
    if (backends.length === 0) return null;
    const { bugs, random } = this.#env;
    const chosen = bugs.has('loaded-dice')
      ? (backends[Math.floor(random.int(backends.length ** 2) ** 0.5)] as Backend)
      : choose(this.#settings.scheme, backends, random);
    chosen.turns++;
    count(this.#shares, backends, chosen);
    count(this.#sharesSinceChange, backends, chosen);
    return chosen;
  }

  /** Somebody else for a request that these did not do: by lot, whatever the scheme. */
  another(tried: ReadonlySet<NodeId>): Backend | null {
    const others = this.#able().filter(({ id }) => !tried.has(id));
    if (others.length === 0) return null;
    const chosen = this.#env.random.pick(others);
    if (this.#env.bugs.has('turns-for-retries')) chosen.turns++;
    return chosen;
  }

  tally(): JsonObject {
    const { scheme } = this.#settings;
    const members = [...this.#members];
    const drawn = scheme === 'random' ? 'drawn' : null;
    return {
      fairness: scheme === 'round-robin' || scheme === 'weighted' ? 'exact' : drawn,
      shares: this.#shares,
      sharesSinceChange: this.#sharesSinceChange,
      open: Object.fromEntries(members.map(([id, { backend }]) => [id, backend.open])),
      waiting: Object.fromEntries(members.map(([id, { health }]) => [id, health.waiting])),
    };
  }

  #able(): readonly Backend[] {
    const since = this.#env.clock.monotonic() - MISSED_MAX * this.#settings.checkMs;
    return [...this.#members.values()]
      .filter(({ heardAt, health }) => heardAt >= since && !health.isDrained)
      .map(({ backend }) => backend);
  }
}

/** With `weighted` one, two and three times as much, in turn. */
const weightOf = (scheme: Scheme, place: number): number =>
  scheme === 'weighted' ? 1 + (place % 3) : 1;

function count(shares: Shares, backends: readonly Backend[], chosen: Backend): void {
  const weights = backends.reduce((sum, { weight }) => sum + weight, 0);
  for (const { id, weight } of backends) {
    const [times, fair] = shares[id] ?? [0, 0];
    shares[id] = [times + (id === chosen.id ? 1 : 0), fair + weight / weights];
  }
}
