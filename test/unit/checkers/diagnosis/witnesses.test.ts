// The operations that a report prints for a finding are a violation by themselves. A value whose writer
// is merely omitted is never the reason.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Checker, CheckResult } from '../../../../checkers/checker.ts';
import { convergenceChecker } from '../../../../checkers/convergence.ts';
import { counterChecker } from '../../../../checkers/counter.ts';
import { takeClassifier } from '../../../../checkers/diagnosis/classifier.ts';
import { diagnoseResults, diagnosisBudget } from '../../../../checkers/diagnosis/diagnose.ts';
import { listAppendChecker } from '../../../../checkers/elle/list-append.ts';
import { registerModelsChecker } from '../../../../checkers/elle/register-soundness.ts';
import { fencingChecker } from '../../../../checkers/fencing.ts';
import { finalCountChecker } from '../../../../checkers/final-count.ts';
import { leaseExclusionChecker } from '../../../../checkers/lease-exclusion.ts';
import { linearizable } from '../../../../checkers/linearizable/checker.ts';
import { Situations } from '../../../../checkers/linearizable/explain/situations.ts';
import { casRegister } from '../../../../checkers/linearizable/models/register.ts';
import { counter } from '../../../../checkers/linearizable/models/sets.ts';
import { lockAnswersChecker } from '../../../../checkers/lock-answers.ts';
import { ownerOf } from '../../../../checkers/lock-grants.ts';
import { mutexChecker } from '../../../../checkers/mutex.ts';
import { permitsChecker } from '../../../../checkers/permits.ts';
import { setChecker } from '../../../../checkers/set.ts';
import { setFullChecker } from '../../../../checkers/set-full.ts';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { columnsOfHistory } from '../../../../src/history/event-columns.ts';
import type { History, Op } from '../../../../src/history/types.ts';
import { type Operation, operationsAt } from '../../../../src/report/operations.ts';
import { findingsOfRun } from '../../../../src/run/findings/findings.ts';
import { gateFindings } from '../../../../src/verdict/known.ts';
import { scaled } from '../../../support/tiers.ts';
import { smallHistories } from '../elle/small-histories.ts';
import { isLinearizable, onlyRows } from '../linearizable/brute-force.ts';
import { drawsFrom, printed as printedColumns } from '../linearizable/random-histories.ts';
import { historyOf as randomColumns, SUBJECTS } from '../linearizable/random-models.ts';
import { historyOf, randomLocks, read, write } from '../locks/histories.ts';
import { plantedHistory as plantedLists } from './lists/planted.ts';
import { shardedHistory } from './lists/sharded-store.ts';
import { plantedHistory as plantedRegister } from './planted-registers.ts';
import { BUGS, type DataType, pairsOf, replicatedHistory } from './replicated-histories.ts';

const LIMITS = { timeMsMax: 10_000, memoryBytesMax: 1e9, now: () => 0 };
const PLANTED = [...BUGS.map((bug) => [bug]), ...pairsOf(BUGS)];

/** Whether the witness, which is a part of the history, is a violation. */
type Oracle = (witness: readonly Operation[], history: History) => boolean | Promise<boolean>;

async function diagnosed(checker: Checker, history: History): Promise<CheckResult> {
  const results = await diagnoseResults({ c: await checker.check(history, LIMITS) }, LIMITS);
  return results['c'] as CheckResult;
}

/** Checks the witness and the title of each diagnosis. Returns the sizes of the witnesses. */
async function expectProofs(
  checker: Checker,
  histories: readonly History[],
  isProof: Oracle,
): Promise<readonly number[]> {
  const sizes: number[] = [];
  for (const [nth, history] of histories.entries()) {
    const result = await diagnosed(checker, history);
    if (result.verdict !== 'invalid') continue;
    for (const { id, title, summary, ops } of result.diagnoses ?? []) {
      const witness = operationsAt(history, ops);
      if (!(await isProof(witness, history)))
        expect.fail(`history ${nth}, ${id}: ${summary}\n${printed(witness)}`);
      if (/^acknowledged writes|or acknowledged writes/i.test(title))
        expect(witness.some(isAcknowledgedWrite), `history ${nth}: ${summary}`).toBe(true);
      sizes.push(witness.length);
    }
  }
  expect(sizes.length).toBeGreaterThan(0);
  return sizes;
}

function isAcknowledgedWrite({ invoke: { f, value }, completion }: Operation): boolean {
  const writes = f === 'txn' ? (value as Json[][]).some(([name]) => name !== 'r') : f !== 'read';
  return writes && completion?.type === 'ok';
}

function printed(witness: readonly Operation[]): string {
  return eventsOf(witness)
    .map((op) => JSON.stringify(op))
    .join('\n');
}

function eventsOf(operations: readonly Operation[]): Op[] {
  return operations
    .flatMap(({ invoke, completion }) => (completion ? [invoke, completion] : [invoke]))
    .sort((a, b) => a.index - b.index);
}

function omittedFrom(history: History, witness: readonly Operation[]): Operation[] {
  const all = operationsAt(
    history,
    history.map(({ index }) => index),
  );
  return all.filter((each) => !witness.some(({ invoke }) => invoke === each.invoke));
}

async function rejects(checker: Checker, history: History): Promise<boolean> {
  return (await checker.check(history, LIMITS)).verdict === 'invalid';
}

/** `count` histories, which take turns among the planted bugs. */
function planted(
  count: number,
  generate: (bugs: (typeof PLANTED)[number], seed: number) => History,
): History[] {
  return Array.from({ length: scaled(count, PLANTED.length) }, (_, seed) =>
    generate(PLANTED[seed % PLANTED.length] ?? [], seed),
  );
}

function sequential(...steps: readonly (readonly [number, string, Json, Op['type']?])[]): History {
  return steps
    .flatMap(([process, f, value, ending = 'ok']) =>
      (['invoke', ending] as const).map((type) => ({ process, f, value, type })),
    )
    .map((op, index) => ({ ...op, index, time: index * 1e8 }));
}

describe('of a register', () => {
  const checker = linearizable({ model: casRegister() });

  it('has the read that shows that a timed-out write took effect', async () => {
    const history = sequential(
      [0, 'write', 1],
      [1, 'write', 2, 'info'],
      [2, 'read', 2],
      [3, 'read', 1],
      [4, 'write', 3],
      [3, 'read', 3],
    );
    expect(await diagnosed(checker, history)).toMatchObject({
      diagnoses: [
        {
          id: 'lost-write-or-stale-read',
          title: expect.not.stringMatching(/acknowledged/i),
          ops: [0, 1, 2, 3, 4, 5, 6, 7],
        },
      ],
    });
  });

  it('has a lost write that many reads separate from the failure', async () => {
    const reads = (value: Json) => Array.from({ length: 30 }, () => [1, 'read', value] as const);
    const history = sequential([0, 'write', 1], ...reads(1), ...reads(null));
    expect(await diagnosed(checker, history)).toMatchObject({
      diagnoses: [{ title: 'Acknowledged writes are lost', ops: [0, 1, 62, 63] }],
    });
  });

  it('is a violation even if the omitted writes take effect at any later time', async () => {
    const histories = planted(600, (anomalies, seed) =>
      plantedRegister({ seed, anomalies, isObserved: seed % 2 === 0 }),
    );
    const sizes = await expectProofs(checker, histories, (witness, history) => {
      const open = omittedFrom(history, witness)
        .filter(({ invoke, completion }) => invoke.f !== 'read' && completion?.type !== 'fail')
        .map(({ invoke }) => ({
          invoke: { ...invoke, process: 100 + invoke.index },
          completion: null,
        }));
      return rejects(checker, eventsOf([...witness, ...open]));
    });
    expect(Math.max(...sizes)).toBeLessThanOrEqual(12);
  });

  it.each([
    { values: 4, strict: false },
    { values: 4, strict: true },
    { values: undefined, strict: true },
  ])('is a violation with $values values and strict: $strict', async ({ values, strict }) => {
    const model = casRegister({ strict });
    const histories = planted(240, (anomalies, seed) =>
      plantedRegister({ seed, anomalies, isObserved: true, ...(values && { values }) }),
    );
    await expectProofs(linearizable({ model }), histories, (witness, history) =>
      contradictsAmongOmitted(witness, history, model),
    );
  });
});

/** Each omitted operation may or may not have taken effect, between its call and its return. */
function contradictsAmongOmitted<State>(
  witness: readonly Operation[],
  history: History,
  model: Parameters<typeof linearizable<State>>[0]['model'],
): boolean {
  const columns = columnsOfHistory(history);
  const rows = witness.map(({ invoke }) => columns.line.indexOf(invoke.index));
  const situations = new Situations(columns, model, { steps: Infinity });
  return situations.contradict([0], -Infinity, new Set(rows));
}

it.each(SUBJECTS.map((subject, nth) => ({ name: `${nth} ${subject.model.name}`, subject })))(
  'of a $name is a violation, for its anomaly and for its diagnoses',
  async ({ subject, subject: { model } }) => {
    const checker = linearizable({ model, jobs: 0 });
    let count = 0;
    for (let seed = 0; seed < scaled(300, 30); seed++) {
      const random = randomColumns(subject, drawsFrom(seed), 9);
      const line = random.line.map((_, row) => row);
      const columns = { ...random, line, returnLine: line };
      const result = await diagnosed(checker, columns as never);
      if (result.verdict !== 'invalid') continue;
      for (const { summary, ops } of [...result.anomalies, ...(result.diagnoses ?? [])]) {
        // Any of the omitted operations may have happened too.
        const parts = [...line]
          .filter((row) => !ops.includes(row))
          .reduce((some, row) => some.flatMap((part) => [part, [...part, row]]), [[...ops]]);
        if (
          parts.some((rows) =>
            isLinearizable(
              onlyRows(
                columns,
                rows.sort((a, b) => a - b),
              ),
              model,
            ),
          )
        )
          expect.fail(`seed ${seed}, rows ${ops}: ${summary}\n${printedColumns(columns)}`);
        count++;
      }
    }
    expect(count).toBeGreaterThan(0);
  },
);

describe('of a set', () => {
  const set: DataType = { argument: (_, step) => step, result: (applied) => applied };

  it.each([
    ['set', setChecker],
    ['set-full', setFullChecker({ linearizable: false })],
    ['linearizable set-full', setFullChecker({ linearizable: true })],
    ['convergence', convergenceChecker],
  ])('is a violation for %s', async (name, checker) => {
    const histories = planted(240, (bugs, seed) => replicatedHistory(set, bugs, seed));
    const sizes = await expectProofs(checker, histories, (witness, history) => {
      const added = witness.flatMap(({ invoke }) => (invoke.f === 'add' ? [invoke.value] : []));
      const events = eventsOf(witness).map((op) =>
        Array.isArray(op.value) ? { ...op, value: op.value.filter((v) => added.includes(v)) } : op,
      );
      // Without its last read, a witness would make an earlier read the final one.
      const lacksLast = /^set/.test(name) && events.at(-1)?.index !== history.length - 1;
      const isExtra = events.some(
        ({ type, value }) => type === 'fail' || (Array.isArray(value) && value.length > 1),
      );
      return (!lacksLast || isExtra) && rejects(checker, events);
    });
    expect(Math.max(...sizes)).toBeLessThanOrEqual(5);
  });
});

describe('of a counter', () => {
  const counting = (least: number): DataType => ({
    argument: (random) => least + random.int(5),
    result: (applied) => applied.reduce((sum, amount) => sum + amount, 0),
  });

  it.each([1, -2])('is a violation with amounts from %i on', async (least) => {
    const histories = planted(120, (bugs, seed) => replicatedHistory(counting(least), bugs, seed));
    await expectProofs(counterChecker, histories, (witness, history) =>
      contradictsAmongOmitted(witness, history, counter()),
    );
  });

  it('has every addition if only the final reads count', async () => {
    const histories = planted(120, (bugs, seed) => replicatedHistory(counting(1), bugs, seed));
    await expectProofs(
      finalCountChecker,
      histories,
      (witness, history) =>
        omittedFrom(history, witness).every(({ invoke }) => invoke.f === 'read') &&
        rejects(finalCountChecker, eventsOf(witness)),
    );
  });
});

describe('of a lock', () => {
  const REFUSAL = { code: 'precondition-failed', text: '' };

  it.each([
    mutexChecker,
    leaseExclusionChecker,
    lockAnswersChecker,
    fencingChecker,
    permitsChecker,
  ])(
    'is a violation for $name, also with the omitted operations of its owners',
    async (checker) => {
      const histories = Array.from({ length: scaled(4_000) }, (_, seed) =>
        historyOf(randomLocks(seed)).map((op) =>
          op.type === 'fail' && seed % 2 === 0 ? { ...op, error: REFUSAL } : op,
        ),
      );
      // The checkers share their diagnoses, in which an accepted release also shows a holder.
      const isViolation = async (events: History): Promise<boolean> =>
        (await rejects(checker, events)) ||
        (checker === leaseExclusionChecker && rejects(mutexChecker, events));
      await expectProofs(checker, histories, async (witness, history) => {
        const owners = new Set(eventsOf(witness).flatMap(({ value }) => ownerOf(value) ?? []));
        const others = omittedFrom(history, witness).filter(({ invoke }) =>
          owners.has(ownerOf(invoke.value) ?? ''),
        );
        const requests = others.filter(({ invoke }) => /acquire|enqueue/.test(invoke.f));
        return (
          requests.length === 0 &&
          (await isViolation(eventsOf(witness))) &&
          isViolation(eventsOf([...witness, ...others]))
        );
      });
    },
  );

  it('is a violation of a fenced store, and has the write of each value', async () => {
    const histories = Array.from({ length: scaled(2_000) }, (_, seed) => {
      const random = createRandom(seed);
      const during = (): [number, number] => {
        const from = random.int(20);
        return [from, from + random.int(4)];
      };
      return historyOf(
        [1, 2, 3].flatMap((token) => [
          write(token, token, token, during(), { type: random.pick(['ok', 'info']) }),
          read(10 + token, during(), ...([0, 0].fill(1 + random.int(3)) as [number, number])),
        ]),
      );
    });
    await expectProofs(fencingChecker, histories, async (witness) => {
      const result = await fencingChecker.check(eventsOf(witness), LIMITS);
      return (
        result.verdict === 'invalid' &&
        result.anomalies.every(({ kind }) => kind !== 'unwritten-value')
      );
    });
  });
});

type MicroOp = readonly [name: string, key: Json, value: Json];

/** The transactions, without the values that they read from omitted ones. */
function withoutOmittedValues(witness: readonly Operation[], history: History): History {
  const mopsOf = ({ invoke }: Operation): readonly MicroOp[] => invoke.value as MicroOp[];
  const omitted = new Set(
    omittedFrom(history, witness)
      .flatMap(mopsOf)
      .flatMap(([name, key, value]) => (name === 'r' ? [] : `${key} ${value}`)),
  );
  return eventsOf(
    witness.map(({ invoke, completion }) => {
      if (completion?.type !== 'ok') return { invoke, completion };
      const value = (completion.value as MicroOp[]).flatMap(([name, key, read]): Json[] => {
        const isKnown = (element: Json): boolean => !omitted.has(`${key} ${element}`);
        if (Array.isArray(read)) return [[name, key, read.filter(isKnown)]];
        return isKnown(read) ? [[name, key, read]] : [];
      });
      return { invoke: { ...invoke, value }, completion: { ...completion, value } };
    }),
  );
}

/** Whether these are the operations of a stale read for which the search found no witness. */
async function lacksWitness(
  checker: Checker,
  history: History,
  shown: readonly Operation[],
): Promise<boolean> {
  const classifier = takeClassifier(await checker.check(history, LIMITS));
  const { occurrences = [] } = (await classifier?.(diagnosisBudget(LIMITS))) ?? {};
  const indexes = shown.map(({ invoke }) => invoke.index).join();
  return occurrences.some(
    ({ hypotheses, ops, witness }) =>
      hypotheses.includes('stale-read') && ops.join() === indexes && witness?.() === undefined,
  );
}

/** Each register holds the last element of its list. */
function asRegisters(lists: History): History {
  return lists.map((op) => ({
    ...op,
    value: (op.value as MicroOp[]).map(
      ([name, key, value]): Json =>
        name === 'r' ? [name, key, (value as Json[] | null)?.at(-1) ?? null] : ['w', key, value],
    ),
  }));
}

describe.each([
  ['list-append', listAppendChecker, (history: History) => history],
  ['rw-register', registerModelsChecker, asRegisters],
] as const)('of %s transactions', (kind, checkerOf, convert) => {
  describe.each([
    'strict-serializable',
    'strong-session-serializable',
    'strong-session-snapshot-isolation',
  ])('under %s', (model) => {
    const checker = checkerOf({ consistency: [model] });
    const isProof: Oracle = (witness, history) =>
      rejects(checker, withoutOmittedValues(witness, history));

    it('is a violation for a diagnosis', async () => {
      const sharded = Array.from({ length: scaled(48) }, (_, seed) => {
        const partial = (['ok', 'info', 'fail'] as const)[seed % 3] as Op['type'];
        return shardedHistory(seed, { partial, fractures: seed % 2 === 0, losses: true }).history;
      });
      const histories = planted(120, (bugs, seed) => plantedLists(seed, bugs, 1 + (seed % 4)));
      const all = [...histories, ...sharded].map(convert);
      let unproven = 0;
      await expectProofs(checker, all, async (witness, history) => {
        if (await isProof(witness, history)) return true;
        // Beside other anomalies, a session model can get a diagnosis for a stale read that it allows.
        unproven++;
        return model !== 'strict-serializable' && lacksWitness(checker, history, witness);
      });
      expect(unproven).toBeLessThanOrEqual(Math.ceil(all.length / 40));
    });

    it('is a violation for an anomaly', async () => {
      const small = await fc.sample(smallHistories(kind), { numRuns: scaled(1_600), seed: 1 });
      const long = planted(60, (bugs, seed) => plantedLists(seed, bugs, 3)).map(convert);
      let count = 0;
      for (const [nth, history] of [...small, ...long].entries()) {
        const result = await checker.check(history, LIMITS);
        if (result.verdict !== 'invalid') continue;
        for (const { kind: name, summary, ops } of result.anomalies) {
          const witness = operationsAt(history, ops);
          // Reads that contradict themselves or each other need no writer.
          const alone = await checker.check(eventsOf(witness), LIMITS);
          const isDirect =
            /^internal|^duplicate|^incompatible|^lost-update/.test(name) &&
            alone.verdict === 'invalid' &&
            alone.anomalies.some((each) => each.kind === name);
          if (!isDirect && !(await isProof(witness, history)))
            expect.fail(`history ${nth}, ${name}: ${summary}\n${printed(witness)}`);
          count++;
        }
      }
      expect(count).toBeGreaterThan(0);
    });
  });
});

it('a fractured read whose missed write is read later is no possible loss', async () => {
  const txn = (process: number, ...value: MicroOp[]) => [process, 'txn', value] as const;
  const history = sequential(
    txn(1, ['w', 3, 40], ['w', 5, 41]),
    txn(0, ['w', 2, 50], ['w', 3, 51], ['w', 3, 52]),
    txn(0, ['r', 2, 50], ['r', 3, 40]),
    txn(0, ['r', 2, 50], ['r', 3, 52]),
    txn(1, ['r', 2, 50], ['r', 3, 52]),
  );
  const result = await diagnosed(registerModelsChecker({ consistency: ['causal'] }), history);
  expect(result).toMatchObject({ diagnoses: [{ id: 'stale-read', title: 'Reads are stale' }] });
  const entry = { signature: 'lost-write-or-stale-read', expires: '2099', strict: false };
  expect(gateFindings(findingsOfRun({ checkers: { result } }), [entry], '2027')).toMatchObject([
    { id: 'stale-read', isAccepted: true },
  ]);
});
