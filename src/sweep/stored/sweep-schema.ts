// The JSON Schema of `sweep.json`, which is published as schemas/sweep.schema.json.

import { effectSchema, pointSchema } from '../../../nemeses/parts/point-schema.ts';
import { eventSchema, raceSchema } from '../../../nemeses/scenario/schema.ts';
import type { JsonObject } from '../../base/json.ts';
import { effectsByKind, pointKinds } from '../../faults/vocabulary/point.ts';
import { eventRoles, triggerFaults } from '../../faults/vocabulary/scenario.ts';
import { sweepLevels } from '../../run/points/types.ts';
import type { TrialStatus } from '../../verdict/assess/types.ts';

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

const counts: Record<Exclude<TrialStatus, 'review'>, JsonObject> = {
  passed: whole,
  violated: whole,
  inconclusive: whole,
  'not-reached': whole,
  skipped: whole,
  pending: whole,
};

const call = object(
  { from: text, to: text, name: text, reply: { enum: ['ok', 'empty', 'error', 'none'] } },
  { fault: effectSchema, isDelivery: flag, isConcurrent: flag, isDelayed: flag },
);

const damage = object({
  action: text,
  request: text,
  response: text,
  expected: list(text),
  actual: list(text),
});

const listing = object({ depth: whole, digests: record(text) });

const footprints = object(
  {
    swept: list(text),
    untested: list(object({ signature: text, request: text, text }, { wasSwept: flag })),
    review: list(
      object({
        signature: text,
        text,
        summary: text,
        faults: list(fault),
        similar: list(fault),
        run,
        damage,
      }),
    ),
  },
  { skipped: list(object({ name: text, text })), unobserved: list(text) },
);

const occurrences = {
  id: text,
  signatures: list(text),
  alsoFits: list(text),
  formerIds: list(text),
  faultKinds: list(list(text)),
  advice: list(text),
  otherAdvice: list(text),
};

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
    ...occurrences,
    appearedIn: fault,
    isBeforeFaults: flag,
    whyNoTrigger: { enum: ['not-reached', 'elsewhere', 'unconfirmed'] },
    firstSeenIn: text,
    cause: text,
    diagnosis: object({ title: text, summary: text }),
    damage,
    recurrence: object({ failed: positive, clusters: positive }),
    regression: text,
    workload: text,
    isSimplest: flag,
    anyFault: object({ kind: { enum: triggerFaults }, preventsRestart: flag }),
    untested: list(fault),
    site: object({
      time,
      node: text,
      name: text,
      stack: list(object({ file: text, line: whole })),
    }),
  },
);

const gap = object(
  { code: text, text },
  { causes: list(text), run, signatures: list(text), isExtra: flag },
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
    rehearsalMs: time,
    interleaved: list(text),
    scarce: list(text),
    opaque: list(text),
    plaintext: list(object({ from: text, to: text }, { decrypt: { const: true } })),
  },
);

const role = { enum: eventRoles };
const sighting = object({
  event: eventSchema,
  role,
  count: positive,
  afterMs: time,
  hasLeader: flag,
});
const group = object(
  { name: text, nodes: list(text) },
  {
    voters: list(text),
    witnesses: list(text),
    electedBy: text,
    topology: text,
    automaticFailover: flag,
    leader: text,
    isShard: flag,
  },
);
const map = object({
  groups: list(group),
  gateways: list(text),
  bystanders: list(text),
  isDeclared: flag,
});
const cluster = object(
  { hasLeader: flag, startMs: time, turns: record(whole) },
  {
    map,
    failoverMs: positive,
    failoversMs: list(positive),
    settleMs: whole,
    topology: object({ kind: text, source: text }),
    unreached: record(text),
    isFixed: flag,
    storesNothing: flag,
    workloads: record(list(text)),
    isLearned: flag,
    sightings: record(list(list(sighting))),
  },
);

const guarantee = object(
  { text },
  {
    consistency: list(text),
    bufferedWrites: flag,
    negativeBalances: flag,
    atLeastOnce: flag,
    maxStaleness: time,
    maxVersionsBehind: whole,
  },
);

const writeGap = object(
  { ms: time, fromMs: time, untriedMs: time },
  { isOpen: { const: true }, shards: { enum: ['key', 'any'] } },
);

const survey = object(
  { scenario: text },
  { operation: text, rare: list(object({ name: text, sites: positive })), files: list(text) },
);
const races = object({ surveys: record(survey), succeeded: list(text), delayed: list(text) });

const anyPoint = {
  if: object({ kind: { const: 'events' } }),
  // biome-ignore lint/suspicious/noThenProperty: `then` is a keyword of JSON Schema.
  then: object(
    { id: text, phase: { enum: ['scenario', 'event', 'race'] }, scenario: text },
    {
      event: eventSchema,
      role,
      race: raceSchema,
      fallback: text,
      occurrences: whole,
      turn: whole,
      hasNoRoles: flag,
    },
  ),
  else: pointSchema,
};
const anyEffect = { enum: [...new Set(Object.values(effectsByKind).flat())] };

export const sweepSchema: JsonObject = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  $id: 'urn:ordeal:sweep',
  title: 'The results of a sweep',
  ...object(
    {
      verdict,
      system: text,
      runtime: { enum: ['docker', 'process', 'sim', 'kubernetes'] },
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
          { point, trials: record({ enum: [...Object.keys(counts), 'review'] }) },
          { cause: fault, levels: record(level), classes: record(text) },
        ),
      ),
      counts: object(counts, { review: whole }),
      runs: list(
        object(
          {
            directory: run,
            purpose: { enum: ['explore', 'confirm', 'control'] },
            verdict,
            faults: whole,
          },
          { workload: text, causes: list(object({ subject: text, kind: text, text })) },
        ),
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
      cluster: map,
      hasFixedPrimary: flag,
      scenarios: list(object({ name: text, run, id: text, isReached: flag }, { writeGap })),
      writeOperations: list(text),
      idleCheckers: record(text),
      guarantee,
      workloads: list(object({ name: text, runs: whole }, { guarantee })),
      shortenedTimeouts: list(object({ name: text, ms: whole, configuredMs: whole })),
      nemesis: list(text),
      gaps: list(gap),
      otherViolations: list(object({ signature: text, text }, { ...occurrences, cause: text })),
      warnings: list(object({ code: text, text }, { subject: text, workload: text })),
      footprints,
      rareFunctions: object({ learned: whole, delayed: whole }),
      regressions: list(
        object({
          name: text,
          digest: text,
          result: { enum: ['passed', 'failed', 'inconclusive'] },
          runs: list(run),
        }),
      ),
      opaqueLinks: list(text),
      suspects: list(text),
      failedRecoveries: list(text),
      reasonCause: text,
      resume: {
        description: 'Internal state for --resume, which may change in any version.',
        ...object(
          { fingerprint: text, reasons: list(text) },
          {
            software: object(
              { parts: record(text), outputs: list(text) },
              {
                format: whole,
                files: listing,
                environment: record(text),
                dependencies: listing,
                pods: object(
                  { images: list(text), charts: list(text) },
                  { definitions: list(text), varying: list(text) },
                ),
                unidentified: record(text),
                accepted: list(text),
              },
            ),
            learned,
            hasEvents: flag,
            cluster,
            missedFailoverIn: run,
            facts: list(
              object(
                { kind: text },
                { nodes: list(text), away: list(text), used: list(text), unused: list(text) },
              ),
            ),
            races,
            usesSnapshot: flag,
            gaps: list(gap),
            undecided: record(list(text)),
            suspects: list(text),
            provisional: list(text),
            unsettledDamage: list(
              object({
                kind: text,
                fails: { const: true },
                claim: text,
                summary: text,
                damage,
                fault: text,
                run,
              }),
            ),
          },
        ),
      },
    },
  ),
  definitions: { point: anyPoint, fault: object({ point, effect: anyEffect }) },
};
