// One round as plan data: its fields, its schema and its generation.

import type { JsonObject } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';
import { ABSENCES, type Absence, millisecondsSchema, objectSchema } from '../parts/scripts.ts';

const LEADERS = ['earlier', 'fresh', 'follower'] as const;
const ENDS = ['election', 'write', 'service', 'heal'] as const;

export interface Round {
  /** How many followers the old leader still reaches. With it, they are at most a minority. */
  readonly followers: number;
  /** How long it takes requests that it cannot commit, before it is deposed. */
  readonly tailMs: number;
  readonly depose: Absence;
  /**
   * The candidate. `earlier`: the leader before the old one. `fresh`: the node that has not led for
   * the longest time. `follower`: a node that followed the old leader to the end.
   */
  readonly leader: (typeof LEADERS)[number];
  /**
   * `election`: the round ends when a new leader appears. `write`: at the first acknowledged write.
   * `service`: a little later. `heal`: after all nodes were also connected for a while.
   */
  readonly end: (typeof ENDS)[number];
  /** Extends the round by this many messages of the new leader. A broadcast counts once. */
  readonly messages: number;
}

const countSchema: JsonObject = { type: 'integer', minimum: 0, maximum: 1_000 };

export const roundsSchema: JsonObject = {
  type: 'array',
  minItems: 1,
  items: objectSchema({
    followers: countSchema,
    tailMs: millisecondsSchema,
    depose: { enum: [...ABSENCES] },
    leader: { enum: [...LEADERS] },
    end: { enum: [...ENDS] },
    messages: countSchema,
  }),
};

/** One to three short terms, and then one in which clients can see the outcome. */
export function drawScenario(random: Random): readonly Round[] {
  const short = Array.from({ length: random.pick([1, 2, 2, 3]) }, (_, at): Round => {
    const isSilent = random.chance(at === 0 ? 3 : 1, 5);
    if (isSilent) return drawRound(random, 'election', 0);
    return random.chance(1, 2)
      ? drawRound(random, 'election', 1 + random.int(6))
      : drawRound(random, 'write', 0);
  });
  return [...short, drawRound(random, random.pick(['service', 'heal']), 0)];
}

function drawRound(random: Random, end: Round['end'], messages: number): Round {
  return {
    followers: random.pick([0, 0, 1, 2]),
    tailMs: random.pick([0, 100, 250]),
    depose: random.pick(['partition', 'partition', ...ABSENCES]),
    leader: random.pick(['earlier', 'earlier', 'earlier', ...LEADERS]),
    end,
    messages,
  };
}
