// Every known way in which a run can test nothing. None of them may end as `valid`.

import { expect, it } from 'vitest';
import myRaft from '../../examples/my-raft/ordeal.config.ts';
import { script } from '../../src/generator/script.ts';
import { fail, info, run } from '../../src/library/ordeal.ts';
import { bundled } from '../../src/registry/registry.ts';
import { simulate as simulateSpec } from '../../src/search/simulate.ts';
import { finalReads } from '../../workloads/final-reads.ts';
import { register } from '../../workloads/register.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const [raft] = myRaft.systems;

function simulate(request) {
  const defaults = { system: 'raft-kv', runtime: 'sim', nodes: 3, rate: 50, seed: 1 };
  const out = temporaryFolder('untested');
  return run({ ...defaults, nemesis: [], timeLimitMs: 3_000, out, ...request });
}

/** A correct register, except that `instead(n)` may answer the n-th operation in its place. */
function registerWith(instead, read = (value) => value) {
  const values = new Map();
  let count = 0;
  const client = () => ({
    register: {
      read: (key) => instead(count++, 'read') ?? read(values.get(key) ?? null),
      write: (key, value) => instead(count++, 'write') ?? void values.set(key, value),
      cas: (key, [from, to]) =>
        instead(count++, 'cas') ??
        ((values.get(key) ?? null) === from ? void values.set(key, to) : fail('precondition')),
    },
  });
  return { system: { ...raft, client } };
}

const twoOfThree = (outcome) => (count) => (count % 3 === 0 ? undefined : outcome(count));
const moved = (count) => fail('refused', `MOVED ${count} 10.0.0.${count % 3}:6379`);

const readOnlyDatabase = {
  ...raft,
  bugs: [],
  workloads: ['list-append'],
  client: () => ({
    'list-append': {
      txn: (steps) => (steps.every(([f]) => f === 'r') ? steps : fail('25006', 'no writes here')),
    },
  }),
};

const kill = { id: 'f1', kind: 'kill', targets: { select: 'nodes', nodes: ['n1'] } };

it.each([
  ['the rate is 0', { rate: 0 }, 'required-operation-missing', /the rate is 0/],
  [
    'no write succeeded',
    registerWith((_, f) => (f === 'read' ? undefined : fail('full', 'the disk is full'))),
    'required-operation-missing',
    /no write succeeded.*the disk is full/,
  ],
  [
    'only read-only transactions committed',
    { system: readOnlyDatabase },
    'required-operation-missing',
    /no transaction with a write committed.*no writes here/,
  ],
  [
    'most operations fail',
    registerWith(twoOfThree(() => fail('ECONNREFUSED', 'connection refused'))),
    'operations-failed',
    /^\d+ of \d+ operations failed while no fault was active.*: connection refused$/,
  ],
  [
    'most operations are indeterminate',
    registerWith(twoOfThree((count) => info('client-error', moved(count).error.text))),
    'operations-failed',
    /the most common error \(\d\d+ times\): MOVED /,
  ],
  [
    'most operations fail, also before a fault',
    {
      ...registerWith(twoOfThree(() => fail('http-500'))),
      plan: [{ ...kill, at: 1_500, until: 2_000 }],
      liveness: 'none',
    },
    'operations-failed',
    /http-500/,
  ],
  [
    'the run is too short for a generated fault',
    { nemesis: ['partition'], timeLimitMs: 200 },
    'no-operation-under-fault',
    /too short/,
  ],
  [
    'the trigger of the only fault never fires',
    { rate: 10, plan: [{ ...kill, at: 100, until: 2_000, moment: 'snapshot' }] },
    'no-operation-under-fault',
    /no operation was in progress/,
  ],
  [
    'no operation overlaps a fault',
    { rate: 5, plan: [{ ...kill, at: 2_999, until: 3_000 }] },
    'no-operation-under-fault',
    /no operation was in progress/,
  ],
  [
    'a fault leaves no evidence',
    {
      system: {
        ...raft,
        nemeses: [{ name: 'wipe', inject: () => Promise.reject(Error('denied')) }],
      },
      nemesis: ['wipe'],
      nemesisIntervalMs: 1_000,
    },
    'fault-without-evidence',
    /denied/,
  ],
])('unknown: %s', async (_, request, code, text) => {
  const { verdict, results } = await simulate(request);
  expect(results.doubts).toContainEqual({ code, text: expect.stringMatching(text) });
  expect(verdict).toBe('unknown');
});

it.each([
  ['has no checker', { checkers: [] }, 'no-checker', /nothing was checked/],
  [
    'requires no operation, and makes none',
    { required: [], generator: script([]), final: null },
    'required-operation-missing',
    /no operation succeeded/,
  ],
  [
    'makes only final reads',
    { required: ['read'], generator: script([]), final: () => finalReads(['k1']) },
    'required-operation-missing',
    /no operation began before the time limit/,
  ],
])('unknown: a custom workload %s', async (_, parts, code, text) => {
  const create = (options) => ({ ...register.create(options), ...parts });
  const registry = { ...bundled, workloads: new Map([['register', { ...register, create }]]) };
  const spec = runSpec({ nodes: 3, timeLimitMs: 1_000, invariants: false });
  const { results } = await simulateSpec(spec, { registry });
  expect(results.doubts).toContainEqual({ code, text: expect.stringMatching(text) });
  expect(results.verdict).toBe('unknown');
});

it.each([
  ['an explicit empty plan', { nemesis: undefined, plan: [] }],
  ['held locks', { system: 'lock-server', workload: 'lock', nodes: 4, keys: 1, concurrency: 20 }],
  ['missing keys', registerWith(twoOfThree(() => fail('keyDoesNotExist')))],
  ['not-leader replies', registerWith(twoOfThree(() => fail('refused', 'n2 is not the leader')))],
  ['a slow start', registerWith((count) => (count < 110 ? fail('ECONNREFUSED') : undefined))],
  [
    'errors during a fault and the recovery from it',
    {
      ...registerWith((count) => (count > 20 && count % 10 > 0 ? fail('timeout') : undefined)),
      plan: [{ ...kill, at: 500, until: 1_000 }],
      liveness: 'none',
    },
  ],
])('valid in spite of %s', async (_, request) => {
  const { verdict, results } = await simulate(request);
  expect(results.doubts).toEqual([]);
  expect(verdict).toBe('valid');
});

it('a violation stands although most operations fail', async () => {
  const { verdict, results } = await simulate(registerWith(twoOfThree(moved), () => -1));
  expect(results.doubts.map(({ code }) => code)).toEqual(['operations-failed']);
  expect(verdict).toBe('invalid');
});
