// The JSON Schema of `sweep.json`, which is published as schemas/sweep.schema.json.

import { effectSchema, pointSchema } from '../../nemeses/parts/point-schema.ts';
import type { JsonObject } from '../base/json.ts';
import { pointKinds } from '../faults/vocabulary/point.ts';
import { sweepLevels } from '../run/points/types.ts';
import type { TrialStatus } from './types.ts';

function object(required: JsonObject, optional: JsonObject = {}): JsonObject {
  return {
    type: 'object',
    required: Object.keys(required),
    properties: { ...required, ...optional },
  };
}

const list = (items: JsonObject): JsonObject => ({ type: 'array', items });
const record = (values: JsonObject): JsonObject => ({
  type: 'object',
  additionalProperties: values,
});

const text = { type: 'string' };
const flag = { type: 'boolean' };
const whole = { type: 'integer', minimum: 0 };
const positive = { type: 'integer', minimum: 1 };
const time = { type: 'number', minimum: 0 };
const verdict = { enum: ['valid', 'invalid', 'unknown'] };
const level = { enum: sweepLevels };
const point = { $ref: '#/definitions/point' };
const fault = { $ref: '#/definitions/fault' };
/** Reports are written into these directories, so they must not lead out of the sweep's. */
const run = { type: 'string', pattern: '^run-[\\w.-]+$', description: 'a name such as run-1' };

const counts: Record<TrialStatus, JsonObject> = {
  passed: whole,
  violated: whole,
  inconclusive: whole,
  'not-reached': whole,
  skipped: whole,
  pending: whole,
};

const call = object(
  { from: text, to: text, name: text, reply: { enum: ['ok', 'empty', 'error', 'none'] } },
  { fault: effectSchema, isDelivery: flag, isConcurrent: flag },
);

const violation = object(
  {
    signature: text,
    text,
    summary: text,
    faults: list(fault),
    isConfirmed: flag,
    similar: list(fault),
    calls: list(call),
    run,
    foundAfterMs: time,
  },
  {
    site: object({
      time,
      node: text,
      name: text,
      stack: list(object({ file: text, line: whole })),
    }),
  },
);

const learned = object(
  {
    background: list(text),
    heads: list(text),
    merged: list(text),
    lagsMs: record(time),
    periodMs: time,
    startMs: time,
  },
  {
    interleaved: list(text),
    scarce: list(text),
    opaque: list(text),
    plaintext: list(object({ from: text, to: text })),
  },
);

export const sweepSchema: JsonObject = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  $id: 'urn:ordeal:sweep',
  title: 'The results of a sweep',
  ...object(
    {
      verdict,
      system: text,
      runtime: { enum: ['docker', 'process', 'sim'] },
      seed: whole,
      selection: object(
        {},
        {
          points: list({ enum: pointKinds }),
          only: list(text),
          levels: list(level),
          shard: object({ index: positive, count: positive }),
        },
      ),
      ending: { enum: ['complete', 'time-limit', 'bail', 'interrupted', 'abandoned'] },
      reasons: list(text),
      notes: list(text),
      checkers: record(verdict),
      violations: list(violation),
      points: list(
        object(
          { point, trials: record({ enum: Object.keys(counts) }) },
          { cause: fault, levels: record(level), classes: record(text) },
        ),
      ),
      counts: object(counts),
      runs: list(
        object({
          directory: run,
          purpose: { enum: ['explore', 'confirm', 'control'] },
          verdict,
          faults: whole,
        }),
      ),
      durationMs: time,
    },
    {
      levels: list(
        object({
          level,
          result: { enum: ['valid', 'invalid', 'incomplete', 'not-run'] },
          isRequired: flag,
          faults: { ...whole, type: ['integer', 'null'] },
          tried: whole,
          estimatedMs: time,
        }),
      ),
      opaqueLinks: list(text),
      suspects: list(text),
      resume: {
        description: 'Internal state for --resume, which may change in any version.',
        ...object(
          { fingerprint: text, reasons: list(text) },
          {
            software: object({ parts: record(text), outputs: list(text) }),
            learned,
            usesSnapshot: flag,
            undecided: record(list(text)),
            suspects: list(text),
          },
        ),
      },
    },
  ),
  definitions: { point: pointSchema, fault: object({ point, effect: effectSchema }) },
};
