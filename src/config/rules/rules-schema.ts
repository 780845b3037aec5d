// The schemas of `setup`, `session`, `actions` and `checks`.

import type { JsonObject } from '../../base/json.ts';
import { text } from '../../schema/text.ts';
import {
  credentialSchemas,
  matchSchema,
  selectorSchema,
  stepProperties,
  stepsSchema,
} from '../steps/step-schema.ts';

const bound: JsonObject = { type: 'integer', minimum: -1e9, maximum: 1e9 };
const absence = [
  { type: 'integer', minimum: 200, maximum: 499 },
  { type: 'string', const: 'missing' },
];

const session: JsonObject = {
  type: 'object',
  description: 'the login of each client and of observations; it keeps cookies',
  additionalProperties: false,
  properties: {
    steps: stepsSchema('the steps of a login; their captures are secret'),
    ...credentialSchemas,
    renewOn: matchSchema('the responses after which the client logs in again and resends once'),
  },
};

const action: JsonObject = {
  type: 'object',
  additionalProperties: false,
  properties: {
    ...stepProperties,
    steps: stepsSchema('several steps instead of one; the last acknowledges the action'),
    reads: stepsSchema('in a sweep without checks: requests that must not get a 5xx after a fault'),
    id: { enum: ['uuid', 'integer'], description: 'the type of {id}; default: uuid' },
    values: {
      type: 'object',
      description: 'additional placeholders, each sampled from a list or a range of integers',
      additionalProperties: {
        oneOf: [
          { type: 'array', minItems: 1 },
          {
            type: 'object',
            additionalProperties: false,
            required: ['min', 'max'],
            properties: { min: bound, max: bound },
          },
        ],
      },
    },
    renewedBy: text(
      "the action that renews this one's resource before each round of concurrent requests",
    ),
    weight: {
      type: 'integer',
      minimum: 1,
      maximum: 1_000,
      description: 'relative frequency of the action; default: 1',
    },
  },
};

/** The fields that say which rows a check or a part reads. */
export const observationSchemas: JsonObject = {
  ...stepProperties,
  steps: stepsSchema('several steps instead of one; the last returns the rows'),
  value: selectorSchema(
    'where the rows are in the response, such as $.charges[*].orderId; default: $',
  ),
  next: selectorSchema('where the link or {cursor} of the next page is; default: the Link header'),
  firstPage: { enum: [0, 1], description: 'the first value of {page}; default: 1' },
  absent: {
    description: 'the statuses that mean no rows, or missing for a list that is omitted or null',
    oneOf: [...absence, { type: 'array', items: { oneOf: absence }, minItems: 1 }],
  },
};

const observation = (description: string, more: JsonObject = {}): JsonObject => ({
  type: 'object',
  description,
  additionalProperties: false,
  properties: { ...observationSchemas, ...more },
});

const parts: JsonObject = {
  description:
    'for allOrNothing: an observation of ids for each store, or the names of checks of ids',
  oneOf: [
    {
      type: 'object',
      minProperties: 2,
      additionalProperties: observation('returns the ids of the requests that took effect here', {
        compensation: observation('returns the ids of the requests whose effect was undone'),
      }),
    },
    { type: 'array', items: text('the name of a check'), minItems: 2, uniqueItems: true },
  ],
};

const check: JsonObject = {
  type: 'object',
  additionalProperties: false,
  properties: {
    exactlyOnce: text('an action: each acknowledged id is returned once, and no id twice'),
    atLeastOnce: text('an action: each acknowledged id is returned'),
    atMostOnce: text('an action: no id is returned twice'),
    notIfFailed: text('an action: no id of a failed request is returned'),
    allOrNothing: text("an action: each request's id is in all parts or in none"),
    parts,
    by: text("the action's capture that identifies its effect; default: id"),
    sum: {
      description:
        'the total of all rows; unchanged; or the amounts that change it, such as buy.amount',
      oneOf: [
        { type: 'number' },
        text('unchanged, or ACTION.VALUE'),
        { type: 'array', items: text('ACTION.VALUE or -ACTION.VALUE'), minItems: 1 },
      ],
    },
    noRows: { enum: ['always', 'eventually'], description: 'the observation returns no rows' },
    ...observationSchemas,
    every: text('a duration: the check runs at this interval and must hold each time'),
    within: text(
      'a duration: how long after recovery the check may take to hold; default: 15s, and for a missing effect until 100s after the last fault',
    ),
    watch: text('a duration: how long after recovery to keep observing, even if the check holds'),
  },
};

const named = (item: JsonObject, description: string): JsonObject => ({
  type: 'object',
  description,
  minProperties: 1,
  additionalProperties: item,
});

export const rulesSchemas = {
  setup: stepsSchema('steps that run once, before the rehearsal'),
  session,
  actions: named(action, 'the actions that clients perform, by name'),
  checks: named(check, 'the business rules that must hold, by name'),
};
