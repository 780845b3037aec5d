// Generates connection faults from the list of call faults.

import type { Random } from '../../src/base/random.ts';
import { generatedAs } from '../../src/faults/vocabulary/call-faults.ts';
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

export const closingFaults: readonly { durationMs: number; fields: ConnectionFault }[] = [
  { durationMs: COMBINED_MS, effect: COMBINED, percent: PERCENT.combined.maximum },
  ...generatedAs('closing').map((each) => ({ ...each, percent: 100 })),
].map(({ durationMs, effect, percent }) => ({
  durationMs,
  fields: { params: { links: 'datastores', effect, percent } },
}));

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
