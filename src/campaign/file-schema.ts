// The schema of campaign files: what files are checked with, and what is published for editors
// (schemas/campaign.schema.json). Names of systems and the like are checked apart, against the
// registries.

import type { JsonObject } from '../base/json.ts';
import { pointKinds } from '../faults/vocabulary/point.ts';
import { sweepLevels } from '../run/points/types.ts';
import { text } from '../schema/text.ts';
import { diagnosisIds } from '../verdict/known.ts';
import { acceptableCodes } from '../verdict/reasons.ts';

const duration = (description: string): JsonObject => ({
  type: 'string',
  pattern: '^\\d{1,9}(\\.\\d{1,6})?(ms|s|m|h)$',
  description: `${description}, such as 500ms, 30s or 2m`,
});
const whole = (description: string, minimum: number, maximum: number): JsonObject => ({
  type: 'integer',
  minimum,
  maximum,
  description,
});
const oneOrMore = (description: string): JsonObject => ({
  description,
  oneOf: [
    { type: 'string', minLength: 1 },
    { type: 'array', items: { type: 'string', minLength: 1 }, minItems: 1, uniqueItems: true },
  ],
});

const runtimes: readonly string[] = ['sim', 'process', 'docker', 'kubernetes'];

/**
 * What decides a run besides system, workload, nemesis, runtime and seed; as the flags of `ordeal
 * run`.
 */
const settings: JsonObject = {
  nodes: whole('number of nodes', 1, 99),
  concurrency: whole('number of concurrent clients', 1, 1_000),
  rate: {
    oneOf: [
      { type: 'number', exclusiveMinimum: 0, maximum: 1_000_000 },
      { type: 'string', const: 'unlimited' },
    ],
    description: 'total operations per second, or unlimited',
  },
  timeLimit: duration('duration of the main phase'),
  opTimeout: duration('timeout after which an operation is indeterminate'),
  keys: whole('number of active keys', 1, 10_000),
  opsPerKey: whole('operations per key before it is retired', 1, 1_000_000),
  world: {
    enum: ['calm', 'swarm'],
    description: 'simulation profile: calm (reliable network and disk) or swarm (sampled per seed)',
  },
  expect: {
    enum: ['valid', 'invalid'],
    description: 'the verdict that passes the gate; use invalid for planted bugs',
  },
};

const bugs = oneOrMore('planted bugs to enable');
const use = oneOrMore(
  'named settings to apply; later ones override earlier ones, and inline settings override both',
);

/** One matrix: the product of its lists. */
const matrix: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['systems', 'runtimes', 'seeds'],
  properties: {
    label: {
      type: 'string',
      pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$',
      description: 'suffix of the cell ids, to distinguish cells that differ only in settings',
    },
    systems: oneOrMore('systems under test'),
    workloads: oneOrMore('workloads to run; default: all workloads of each system'),
    nemeses: {
      description:
        'fault kinds, one cell per entry; join kinds with commas to combine them, or use none',
      oneOf: [
        { type: 'string', minLength: 1 },
        { type: 'array', items: { type: 'string', minLength: 1 }, minItems: 1, uniqueItems: true },
      ],
    },
    runtimes: {
      description: 'runtimes to use: sim, process, docker or kubernetes',
      oneOf: [
        { enum: runtimes },
        { type: 'array', items: { enum: runtimes }, minItems: 1, uniqueItems: true },
      ],
    },
    seeds: {
      description: 'a seed, a list of seeds, or a range such as 1..20',
      oneOf: [
        { type: 'integer', minimum: 0 },
        {
          type: 'string',
          pattern: '^\\d{1,15}\\.\\.\\d{1,15}$',
          description: 'a range of seeds, such as 1..20',
        },
        { type: 'array', items: { type: 'integer', minimum: 0 }, minItems: 1, uniqueItems: true },
      ],
    },
    hunt: duration('sim only: replaces each run with a hunt of this duration'),
    sweep: duration('replaces each run with a sweep that has this time limit'),
    levels: {
      description:
        'with sweep: the levels to complete, of which each but scenarios and races includes core; default: those that fit the time limit',
      oneOf: [
        { enum: sweepLevels },
        { type: 'array', items: { enum: sweepLevels }, minItems: 1, uniqueItems: true },
      ],
    },
    points: {
      description: 'with sweep: the kinds of points; default: those that apply',
      oneOf: [
        { enum: pointKinds },
        { type: 'array', items: { enum: pointKinds }, minItems: 1, uniqueItems: true },
      ],
    },
    bugs,
    use,
    ...settings,
  },
};

/** Which cells are meant. What is absent matches everything. */
const match: JsonObject = {
  type: 'object',
  additionalProperties: false,
  minProperties: 1,
  properties: {
    id: oneOrMore('cell ids'),
    system: oneOrMore('systems'),
    workload: oneOrMore('workloads'),
    nemesis: oneOrMore('nemeses, written as in the matrix'),
    runtime: oneOrMore('runtimes'),
    bug: oneOrMore('planted bugs, or none'),
    label: oneOrMore('labels'),
    seed: {
      description: 'seeds',
      oneOf: [
        { type: 'integer', minimum: 0 },
        { type: 'string', pattern: '^\\d{1,15}\\.\\.\\d{1,15}$' },
        { type: 'array', items: { type: 'integer', minimum: 0 }, minItems: 1 },
      ],
    },
  },
};

const knownFields = {
  signature: text('match only the finding with this id, or those with this checker/anomaly'),
  also: {
    type: 'array',
    items: text('the id of a finding'),
    description: 'further ids of the same bug, such as [lost-write-or-stale-read]',
  },
  except: {
    type: 'array',
    items: { enum: diagnosisIds },
    description: 'diagnoses that a broad signature does not accept, such as [lost-write]',
  },
  issue: {
    type: 'string',
    pattern: '^https?://\\S+$',
    description: 'URL of the tracking issue',
  },
  expires: {
    type: 'string',
    pattern: '^\\d{4}-\\d{2}-\\d{2}$',
    description: 'last day on which the failure is accepted, as YYYY-MM-DD in UTC',
  },
  actions: {
    type: 'array',
    minItems: 1,
    items: text('the name of an action'),
    description: 'in a sweep without checks, accept the finding only in these actions',
  },
  faults: {
    type: 'array',
    minItems: 1,
    items: text('a kind of fault, such as partition'),
    description: 'accept the finding only during or after a fault of one of these kinds',
  },
  reasons: {
    type: 'array',
    items: { enum: acceptableCodes },
    description: 'reasons for unknown that this failure causes, such as [no-recovery]',
  },
  level: {
    enum: ['races'],
    description: 'only a sweep with this level can show that the failure is gone',
  },
  strict: { type: 'boolean', description: 'fail the gate if the failure no longer occurs' },
  reason: {
    type: 'string',
    pattern: '\\S',
    description: 'a text that explains why the failure is accepted',
  },
} as const satisfies JsonObject;

/** Without cells to match, an entry without a signature would accept every future violation. */
const knownFindings: JsonObject = {
  type: ['array', 'null'],
  description: 'accepted findings, each with signature, reason and expires',
  items: {
    type: 'object',
    additionalProperties: false,
    required: ['signature', 'reason', 'expires'],
    properties: {
      ...knownFields,
      signature: text('the id of a finding, as the command prints it'),
    },
  },
};

/** The file of `--known`, which may be empty. */
export const knownFileSchema: JsonObject = {
  type: ['object', 'null'],
  description: 'start the file with the line `known:`, and list the entries below it',
  additionalProperties: false,
  properties: { known: knownFindings },
};

/** The copy of a known file in a sweep's directory. */
export const appliedKnownSchema: JsonObject = {
  type: 'object',
  required: ['file', 'today', 'known'],
  properties: {
    file: text('path of the known file'),
    today: { type: 'string', pattern: '^\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])$' },
    known: { ...knownFindings, type: 'array' },
  },
};

export const campaignSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  $id: 'urn:ordeal:campaign',
  title: 'Ordeal campaign: a matrix of runs and their expected results',
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  anyOf: [{ required: ['matrix'] }, { required: ['include'] }],
  properties: {
    $schema: text('location of this schema, for editors'),
    name: {
      type: 'string',
      pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$',
      description: 'campaign name, used in file names: letters, digits, dots and hyphens',
    },
    settings: {
      type: 'object',
      description: 'named settings for use in matrices and overrides',
      additionalProperties: {
        type: 'object',
        additionalProperties: false,
        properties: {
          extends: oneOrMore('named settings to inherit; later ones override earlier ones'),
          bugs,
          ...settings,
        },
      },
    },
    matrix: {
      ...matrix,
      description: 'defines one cell for each combination of the listed values',
    },
    exclude: { type: 'array', description: 'cells to exclude from the matrix', items: match },
    include: { type: 'array', description: 'additional matrices', items: matrix, minItems: 1 },
    overrides: {
      type: 'array',
      description:
        'settings for matching cells; they override all other settings, and later entries win',
      items: {
        type: 'object',
        additionalProperties: false,
        required: ['match', 'set'],
        properties: {
          match,
          set: {
            type: 'object',
            additionalProperties: false,
            minProperties: 1,
            properties: { use, ...settings },
          },
        },
      },
    },
    budget: {
      type: 'object',
      description: 'limits of the campaign; cells skipped because of a limit count as unknown',
      additionalProperties: false,
      properties: {
        time: duration('wall-clock time limit'),
        runs: whole('maximum number of runs, including retries', 1, 1_000_000),
        failures: whole('number of failed cells after which no more cells start', 1, 1_000_000),
      },
    },
    known: {
      type: 'array',
      description: 'known failures, which are reported but pass the gate until they expire',
      items: {
        type: 'object',
        additionalProperties: false,
        required: ['match', 'expires'],
        anyOf: [{ required: ['issue'] }, { required: ['reason'] }],
        properties: {
          match,
          ...knownFields,
        },
      },
    },
  },
} as const satisfies JsonObject;
