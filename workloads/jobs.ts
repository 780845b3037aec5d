// Jobs over words and numbers in several splits. Some have a record that their code can do nothing
// with: those have to fail, and to be no trouble to the others. No counterpart in Jepsen.

import { jobsChecker } from '../checkers/jobs.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json, JsonObject } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import { type Drawn, evolve } from '../src/generator/evolve.ts';
import type { Op } from '../src/history/types.ts';
import type { OperationsOf } from './client-types.ts';
import { type Errand, finalErrands, IN_PEACE_MAX } from './final-reads.ts';
import type { Workload } from './workload.ts';

/** Of 100 operations so many are new jobs. */
const SUBMITS = 20;
/** Of 100 questions so many are for jobs that have ended. */
const LOOKS_BACK = 20;
/** Jobs that are under way at one time: whoever waits for so many submits no more. */
const OPEN_MAX = 10;
/** One job in so many cannot be done. */
const BAD_JOBS = 10;
const SPLITS_MAX = 5;
const RECORDS_MAX = 20;
/** Few enough for most of them to come several times. */
const WORDS = 30;
const NUMBERS = 1_000;

interface State {
  readonly submitted: number;
  /** Of which nobody has seen an end. */
  readonly open: readonly string[];
}

export const jobs: Workload = {
  name: 'jobs',
  summary: 'word-count and sort jobs split into tasks; some must fail',
  promise: 'every accepted job finishes with the same output as a sequential run',
  operations: {
    submit: {
      summary: 'submits a job to run asynchronously',
      key: false,
      takes: '`{id, kind, input}`: `word-count` of lists of words, or `sort` of lists of numbers',
      gives: null,
      refused: 'it was not accepted',
    },
    result: {
      summary: 'reads a job’s result',
      key: false,
      takes: '`{id}`',
      gives:
        '`{id, state}`: `absent`, `running`, `failed` with a `reason`, or `done` with the `output`: `[word, count]` pairs in any order, or the sorted numbers',
      repeats: 'value',
      idempotent: true,
    },
  } satisfies OperationsOf<'jobs'>,
  create: ({ random }) => {
    const submitted = new Set<string>();
    return {
      generator: evolve<State>({
        random,
        start: { submitted: 0, open: [] },
        draw: drawOperation,
        after: noteEnd,
        onInvoke: ({ f, value }) => {
          if (f === 'submit') submitted.add(idIn(value));
        },
      }),
      final: () => finalErrands([...submitted].map(untilEnded)),
      checkers: [jobsChecker, statsChecker],
      required: ['submit', 'result'],
    };
  },
};

function drawOperation(random: Random, state: State): Drawn<State> {
  const { submitted, open } = state;
  const isNew = random.int(100) < SUBMITS && open.length < OPEN_MAX;
  if (submitted === 0 || isNew) {
    const id = `j${submitted + 1}`;
    const job = { id, ...drawJob(random) };
    return {
      op: { f: 'submit', value: job },
      state: { submitted: submitted + 1, open: [...open, id] },
    };
  }
  const isBack = open.length === 0 || random.int(100) < LOOKS_BACK;
  const id = isBack ? `j${1 + random.int(submitted)}` : random.pick(open);
  return { op: { f: 'result', value: { id } }, state };
}

function drawJob(random: Random): JsonObject {
  const kind = random.pick(['word-count', 'sort']);
  const word = (): Json => `w${random.int(WORDS)}`;
  const number = (): Json => random.int(NUMBERS) - NUMBERS / 2;
  const [record, other] = kind === 'sort' ? [number, word] : [word, number];
  const input = Array.from({ length: random.int(SPLITS_MAX + 1) }, () =>
    Array.from({ length: random.int(RECORDS_MAX + 1) }, record),
  );
  if (random.int(BAD_JOBS) === 0) input.push([record(), other()]);
  return { kind, input };
}

/** A job that may not have been accepted is left to the final phase. */
function noteEnd(state: State, { f, type, value }: Op): State {
  if (type === 'invoke' || (f === 'submit') === (type === 'ok')) return state;
  const id = idIn(value);
  const isOver = f === 'submit' || ['done', 'failed'].includes(String(stateIn(value)));
  if (!isOver || !state.open.includes(id)) return state;
  return { ...state, open: state.open.filter((other) => other !== id) };
}

function untilEnded(id: string): Errand {
  const errand: Errand = {
    op: { f: 'result', value: { id } },
    attemptsMax: IN_PEACE_MAX,
    after: ({ type, value }) => (type === 'ok' && stateIn(value) !== 'running' ? null : errand),
  };
  return errand;
}

const idIn = (value: Json | undefined): string => String((value as JsonObject)['id']);

const stateIn = (value: Json | undefined): Json => (value as JsonObject)['state'] ?? null;
