// One attempt of `power-after-send` as plan data: its fields, its schema and its generation.

import type { JsonObject } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';
import { nameSchema } from '../parts/schemas.ts';
import { ABSENCES, type Absence, millisecondsSchema, objectSchema } from '../parts/scripts.ts';

const LAGGING = ['none', 'followers', 'leader'] as const;
const VICTIMS = ['first', 'every'] as const;

export interface Attempt {
  /** The minority that is cut off beforehand. With the leader in it, an election follows. */
  readonly lagging: (typeof LAGGING)[number];
  /** Delays the syncs of one node, so that its peers can overtake its disk. */
  readonly slowSyncMs: number;
  /** The type of message to wait for. Default: sampled from those that nodes send. */
  readonly message?: string;
  /** `every`: other nodes that send the same type within `effectMs` lose power too. */
  readonly victims: (typeof VICTIMS)[number];
  /** The time that the message gets to take effect, while its sender is down. */
  readonly effectMs: number;
  /** How the receivers are then kept away, and for how long at most. */
  readonly away: Absence;
  readonly awayMs: number;
  /** The time without any fault before the next attempt. */
  readonly restMs: number;
}

export const attemptsSchema: JsonObject = {
  type: 'array',
  minItems: 1,
  items: objectSchema(
    {
      lagging: { enum: [...LAGGING] },
      slowSyncMs: millisecondsSchema,
      victims: { enum: [...VICTIMS] },
      effectMs: { ...millisecondsSchema, minimum: 1 },
      away: { enum: [...ABSENCES] },
      awayMs: millisecondsSchema,
      restMs: millisecondsSchema,
    },
    { message: nameSchema },
  ),
};

export function drawAttempt(random: Random): Attempt {
  const lagging = random.pick(LAGGING);
  return {
    lagging,
    slowSyncMs: random.pick([0, 0, 30, 100]),
    victims: random.chance(lagging === 'none' ? 3 : 2, 4) ? 'every' : 'first',
    effectMs: random.pick([20, 60, 150]),
    away: random.pick(['partition', ...ABSENCES]),
    awayMs: random.pick([0, 2_000, 2_000, 2_000, 2_000]),
    restMs: random.pick([0, 100, 400]),
  };
}
