// Lines that are logged, deleted and found by a word of theirs. No counterpart in Jepsen.

import { searchChecker } from '../checkers/search.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import type { OperationsOf } from './client-types.ts';
import { type Errand, finalErrands, IN_PEACE_MAX } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import type { Workload } from './workload.ts';

/** Of 100 operations. */
const LOGS = 50;
const DELETIONS = 10;
const SOURCES = 3;
/** Lines with such an id are the last ones of their sources. */
const LAST = 1_000_000;

export const searching: Workload = {
  name: 'searching',
  summary: 'log lines that are indexed, searched by word and deleted',
  promise: 'acknowledged log lines are searchable, in order, until they are deleted',
  operations: {
    log: {
      summary: 'logs a line that contains the key as a word',
      key: true,
      takes: '`{source, id}`: `id` is unique per source',
      gives: null,
    },
    delete: {
      summary: 'deletes a line if it exists',
      key: true,
      takes: '`{source, id}`',
      gives: null,
    },
    search: {
      summary: 'finds all lines that contain the key as a word',
      key: true,
      takes: null,
      gives: 'a list of `[source, id]`, in logging order per source',
      idempotent: true,
    },
  } satisfies OperationsOf<'searching'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, drawOperation),
      final: () => finalErrands([...touched].flatMap(lastLines)),
      checkers: [searchChecker, statsChecker],
      required: ['log', 'search'],
    };
  },
};

function drawOperation(random: Random, key: string, fresh: number): OpTemplate {
  const drawn = random.int(100);
  if (drawn < LOGS) return { f: 'log', key, value: lineOf(key, fresh) };
  if (drawn >= LOGS + DELETIONS) return { f: 'search', key };
  return { f: 'delete', key, value: lineOf(key, 1 + random.int(fresh)) };
}

/** Sources are of one key each, so ids are of one source. */
const lineOf = (key: string, id: number): Json => ({ source: `${key}-${1 + (id % SOURCES)}`, id });

/** Each source logs one more line. Once that is found, so must be all that came before it. */
function lastLines(key: string): readonly Errand[] {
  return Array.from({ length: SOURCES }, (_, place) => {
    const id = LAST + place;
    const search: Errand = {
      op: { f: 'search', key },
      attemptsMax: IN_PEACE_MAX,
      after: ({ type, value }) => {
        const lines = (value ?? []) as readonly (readonly [string, number])[];
        return type === 'ok' && lines.some(([, found]) => found === id) ? null : search;
      },
    };
    const log: Errand = {
      op: { f: 'log', key, value: lineOf(key, id) },
      after: ({ type }) => (type === 'fail' ? log : search),
    };
    return log;
  });
}
