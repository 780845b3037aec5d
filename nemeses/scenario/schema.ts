// The JSON Schema of a scenario's `params`.

import type { JsonObject } from '../../src/base/json.ts';
import { roundAbsences, roundCrashes, roundOpenings } from '../../src/faults/vocabulary/churn.ts';
import {
  castRoles,
  eventRoles,
  stepConditions,
  stepFaults,
  triggerFaults,
} from '../../src/faults/vocabulary/scenario.ts';
import { DELAY_MS_MAX } from '../delay-functions/delay-functions.ts';
import { fateSchema, syncSchema } from '../kill-at-sync/kill-at-sync.ts';
import { nameSchema, objectSchema } from '../parts/schemas.ts';

const role = { enum: castRoles };
const fault = { enum: stepFaults };
const failovers = { type: 'number', minimum: 0, maximum: 100 };
const flag = { type: 'boolean' };
const syncCrash = { sync: syncSchema, unsynced: fateSchema };
const crash = objectSchema({ inject: { enum: roundCrashes } }, syncCrash);

const round = objectSchema(
  {},
  {
    turn: { type: 'integer', minimum: 0 },
    after: { enum: roundOpenings },
    followerCrashes: { type: 'array', items: crash, minItems: 1 },
    stall: objectSchema({ on: { enum: ['leaving', 'staying'] }, failovers }, {}),
    transfer: nameSchema,
    voterCrash: crash,
    leave: objectSchema(
      { inject: { enum: roundAbsences }, on: { enum: ['leader-side', 'minority'] } },
      { ...syncCrash, returns: flag },
    ),
    slowSyncs: failovers,
    lossy: flag,
    writes: { type: 'integer', minimum: 1 },
    hold: failovers,
    progress: flag,
  },
);

export const eventSchema: JsonObject = {
  type: 'string',
  pattern: '^(becomes|moment|logs|file) .',
  description: 'becomes ROLE, moment NAME, logs TEXT or file OPERATION PATTERN',
};

/** Which fields belong together is checked in scenario.ts, for clearer messages. */
const step = objectSchema(
  {},
  {
    inject: fault,
    on: role,
    from: role,
    heal: role,
    only: fault,
    await: { enum: stepConditions },
    failovers,
    ...syncCrash,
    restart: { type: 'boolean' },
    idle: { type: 'boolean' },
    impatient: { type: 'boolean' },
    brief: { type: 'boolean' },
    unlessFixed: { type: 'boolean' },
    fullLimit: { type: 'boolean' },
    inTurn: { type: 'boolean' },
    promote: role,
    race: role,
    transfer: nameSchema,
    round,
  },
);

export const raceSchema: JsonObject = objectSchema(
  {},
  {
    operation: nameSchema,
    functions: { type: 'array', items: nameSchema, minItems: 1 },
    delayMs: { type: 'integer', minimum: 1, maximum: DELAY_MS_MAX },
    repeat: { type: 'boolean' },
    holdAt: { type: 'string', pattern: '^file .', description: 'file OPERATION PATTERN' },
    learn: { type: 'boolean' },
  },
);

export const scenarioSchema: JsonObject = objectSchema(
  { steps: { type: 'array', items: step, minItems: 1 } },
  {
    name: nameSchema,
    group: nameSchema,
    gateway: nameSchema,
    trigger: objectSchema(
      { event: eventSchema, inject: { enum: triggerFaults }, on: { enum: ['there', 'leader'] } },
      {
        exact: { type: 'boolean' },
        role: { enum: eventRoles },
        steps: { type: 'array', items: step },
      },
    ),
    race: raceSchema,
    failoverMs: { type: 'integer', minimum: 1 },
    settleMs: { type: 'integer', minimum: 0 },
    churnMs: { type: 'integer', minimum: 1 },
    turn: { type: 'integer', minimum: 0 },
    ignoreRoles: { type: 'boolean' },
    watchFiles: { type: 'boolean' },
  },
);
