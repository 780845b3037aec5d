// Generates connection faults from the list of call faults.

import type { Random } from '../../src/base/random.ts';
import { generatedAs } from '../../src/faults/vocabulary/call-faults.ts';
import type { ClosingTurn } from '../../src/faults/vocabulary/nemesis.ts';
import type { ExchangeEffect } from '../../src/runtime/abilities/exchanges.ts';
import type { PlannedLinks } from '../parts/call-links.ts';
import { drawMagnitude, drawWhole, pickWeighted, type Weighted } from '../parts/weights.ts';

export interface ConnectionParams<Links = PlannedLinks> {
  /** `from` is the caller. */
  readonly links: Links;
  /** Several effects are active together, each with its own chance of `percent`. */
  readonly effect: ExchangeEffect | readonly ExchangeEffect[];
  readonly percent: number;
}

export interface ConnectionFault {
  readonly params: ConnectionParams;
}

/**
 * Low enough that most connections get through their handshake and into a transaction. A client's
 * operation is often a single exchange, so more of those are hit.
 */
const PERCENT = {
  services: { minimum: 5, maximum: 25 },
  clients: { minimum: 10, maximum: 50 },
  combined: { minimum: 3, maximum: 10 },
};
/** Longer than a client waits by default. */
const DELAY_MS = { minimum: 2_500, maximum: 5_000 };
const COMBINED_MS = 3_000;

const SINGLE: readonly Weighted<ExchangeEffect['type']>[] = generatedAs('single')
  .toSorted((a, b) => a.rank - b.rank)
  .map(({ weight, type }) => [weight, type]);
const COMBINED: readonly ExchangeEffect[] = generatedAs('combined').map(({ effect }) => effect);

/**
 * Clients that wait for their replies send no new work, so workers catch up and enter their blocking
 * reads. Under load, a fault rarely finds them there. This is shorter than the default timeout.
 */
const LULL_MS = 1_900;
const LULL_OVERLAP_MS = 400;

export const closingFaults: readonly ClosingTurn<ConnectionFault>[] = [
  turn(COMBINED_MS, { links: 'datastores', effect: COMBINED, percent: PERCENT.combined.maximum }),
  ...generatedAs('closing').flatMap(({ durationMs, effect }) => [
    turn(LULL_MS, {
      links: 'clients',
      effect: { type: 'late-reply', delayMs: LULL_MS },
      percent: 100,
    }),
    {
      ...turn(durationMs, { links: 'datastores', effect, percent: 100 }),
      overlapMs: LULL_OVERLAP_MS,
    },
  ]),
];

function turn(durationMs: number, params: ConnectionParams): ClosingTurn<ConnectionFault> {
  return { durationMs, fields: { params } };
}

export function drawSingle(random: Random, services: number): ConnectionFault {
  const links = services < 2 || random.chance(1, 2) ? 'clients' : 'services';
  const { minimum, maximum } = PERCENT[links];
  const percent = Math.round(drawMagnitude(random, minimum, maximum));
  return { params: { links, effect: drawEffect(random), percent } };
}

export function drawCombined(random: Random): ConnectionFault {
  const percent = drawWhole(random, PERCENT.combined);
  return { params: { links: 'services', effect: COMBINED, percent } };
}

function drawEffect(random: Random): ExchangeEffect {
  const type = pickWeighted(random, SINGLE);
  if (type === 'late-reply') return { type, delayMs: drawWhole(random, DELAY_MS) };
  if (type === 'half-open') return { type, gone: random.chance(1, 3) ? 'caller' : 'callee' };
  return { type };
}
