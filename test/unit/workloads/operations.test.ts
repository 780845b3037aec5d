import { describe, expect, expectTypeOf, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import type { Generator } from '../../../src/generator/generator.ts';
import type { Op } from '../../../src/history/types.ts';
import type { OperationsOf, WorkloadClients } from '../../../workloads/client-types.ts';
import { workloads } from '../../../workloads/index.ts';
import { imperfect, invocations, perfect, type Simulation } from '../generator/simulate.ts';

/** Whoever adds a workload is told here, by the compiler, where its client is not described. */
const described: { readonly [Name in keyof WorkloadClients]: true } = {
  register: true,
  'list-append': true,
  'rw-register': true,
  bank: true,
  'atomic-commit': true,
  saga: true,
  jobs: true,
  'write-skew': true,
  lock: true,
  'fenced-register': true,
  'lock-queue': true,
  lease: true,
  set: true,
  counter: true,
  'unique-ids': true,
  queue: true,
  'total-queue': true,
  append: true,
  eventual: true,
  'bounded-staleness': true,
  caching: true,
  searching: true,
  rebalancing: true,
  balancing: true,
  semaphore: true,
  watch: true,
  echo: true,
  broadcast: true,
  'g-set': true,
  'g-counter': true,
  'pn-counter': true,
  kafka: true,
  files: true,
  'json-kv': true,
};

it('every workload says what its clients provide', () => {
  const withClients = workloads.filter(({ needsNoClient }) => !needsNoClient);
  expect(withClients.map(({ name }) => name)).toEqual(Object.keys(described));
});

it('what is said of an operation follows from its function', () => {
  type Register = OperationsOf<'register'>;
  expectTypeOf<Register['read']['takes']>().toEqualTypeOf<null>();
  expectTypeOf<Register['read']['gives']>().toEqualTypeOf<string>();
  expectTypeOf<Register['write']['takes']>().toEqualTypeOf<string>();
  expectTypeOf<Register['write']['gives']>().toEqualTypeOf<null>();
  expectTypeOf<Register['write']['key']>().toEqualTypeOf<true>();
  expectTypeOf<OperationsOf<'bank'>['read']['key']>().toEqualTypeOf<false>();
  expectTypeOf<OperationsOf<'lock'>['holder']['optional']>().toEqualTypeOf<true>();
});

describe.each(workloads)('the operations of $name', ({ create, operations }) => {
  const run = create({
    random: createRandom(1),
    concurrency: 5,
    keys: 5,
    operationsPerKeyMax: 20,
    systemOptions: {},
  });
  const asked = (generator: Generator, answer: Simulation['answer'] = perfect): readonly Op[] =>
    invocations(generator, { concurrency: 5, answer, operationsMax: 1_000 });
  const main = [...asked(run.generator), ...asked(run.generator, imperfect)];
  const final = run.final === null ? [] : asked(run.final());

  it('are those that it asks for', () => {
    const names = new Set([...main, ...final].map(({ f }) => f));
    expect([...names].sort()).toEqual(Object.keys(operations).sort());
    expect(names).toEqual(new Set([...names, ...run.required]));
  });

  it('have a key and a value where the table says so', () => {
    for (const { f, key, value } of [...main, ...final]) {
      expect([f, key !== undefined]).toEqual([f, operations[f]?.key]);
      expect([f, value !== undefined]).toEqual([f, operations[f]?.takes !== null]);
    }
  });
});
