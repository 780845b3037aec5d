// Who gets the next request.
//
//   round-robin        everybody in turn
//   weighted           the same, to some more often than to others
//   random             by lot
//   least-connections  who has the fewest that are not answered yet
//   two-choices        of two by lot, the one with fewer (Mitzenmacher 2001, "The Power of Two
//                      Choices in Randomized Load Balancing")

import type { Random } from '../../src/base/random.ts';
import type { NodeId } from '../../src/node/types.ts';

export const SCHEMES = [
  'round-robin',
  'weighted',
  'random',
  'least-connections',
  'two-choices',
] as const;

export type Scheme = (typeof SCHEMES)[number];

/** As whoever chooses knows it. */
export interface Backend {
  readonly id: NodeId;
  /** Its part is this, of the sum of all. */
  readonly weight: number;
  /** Requests that it has not answered yet. */
  open: number;
  /** How often its turn has come. */
  turns: number;
}

/** `backends` are one or more. */
export function choose(scheme: Scheme, backends: readonly Backend[], random: Random): Backend {
  switch (scheme) {
    case 'round-robin':
    case 'weighted':
      return nextInTurn(backends);
    case 'random':
      return random.pick(backends);
    case 'least-connections':
      return leastOpen(random.shuffle(backends));
    case 'two-choices':
      return leastOpen(random.shuffle(backends).slice(0, 2));
  }
}

const leastOpen = (backends: readonly Backend[]): Backend =>
  backends.reduce((one, other) => (other.open < one.open ? other : one));

/**
 * After any number of turns nobody is a whole turn away from its part: of those whose next turn may
 * be now, whose must be soonest (Baruah et al. 1996, "Proportionate Progress", for one processor).
 */
function nextInTurn(backends: readonly Backend[]): Backend {
  const sum = (of: (backend: Backend) => number) =>
    backends.reduce((all, backend) => all + of(backend), 0);
  const [turn, weights] = [sum(({ turns }) => turns), sum(({ weight }) => weight)];
  const due = ({ turns, weight }: Backend) => Math.ceil(((turns + 1) * weights) / weight);
  return backends
    .filter(({ turns, weight }) => Math.floor((turns * weights) / weight) <= turn)
    .reduce((one, other) => (due(other) < due(one) ? other : one));
}
