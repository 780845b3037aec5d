// How a history that comes by itself is judged, by the name of the workload that made it. Nothing
// is assumed of who made it: the checkers find out from the history what a bundled workload would
// know, such as which accounts there are.

import { adyaG2Checker } from '../checkers/adya-g2.ts';
import { atomicCommitChecker } from '../checkers/atomic-commit.ts';
import { bankChecker } from '../checkers/bank.ts';
import { causalRegisterChecker } from '../checkers/causal-register.ts';
import { causalReverseChecker } from '../checkers/causal-reverse.ts';
import type { Checker } from '../checkers/checker.ts';
import { counterChecker } from '../checkers/counter.ts';
import { listAppendChecker } from '../checkers/elle/list-append.ts';
import { registerModelsChecker } from '../checkers/elle/register-soundness.ts';
import { type RegisterCheckOptions, rwRegisterChecker } from '../checkers/elle/rw-register.ts';
import { longForkChecker } from '../checkers/long-fork.ts';
import { queueChecker } from '../checkers/queue.ts';
import { setChecker } from '../checkers/set.ts';
import { setFullChecker } from '../checkers/set-full.ts';
import { totalQueueChecker } from '../checkers/total-queue.ts';
import { uniqueIdsChecker } from '../checkers/unique-ids.ts';
import type { Json } from '../src/base/json.ts';
import type { RegisterAssumption } from './register-assumptions.ts';

export interface HistorySettings {
  /** Consistency models that must hold. */
  readonly consistency?: readonly string[];
  /** Say of every model how it stands, not only of those that must hold. */
  readonly everyModel?: boolean;
  /** Registers: a valid result may omit the models that are not required. */
  readonly requiredOnly?: boolean;
  /** Allows a read to miss the earlier writes of its own transaction. */
  readonly bufferedWrites?: boolean;
  /** Which pairs in real time make an edge of a cycle. */
  readonly realTimeEdges?: 'any' | 'immediate';
  /** Of registers; what the models imply unless given. */
  readonly assume?: readonly RegisterAssumption[];
  /** Bank: accounts may be below zero. Counter, set and the like: of no meaning. */
  readonly negativeBalances?: boolean;
  /** Bank: the sum of all balances; that of the first read unless given. */
  readonly totalAmount?: number;
  /** Set: an element must show as soon as it is known. */
  readonly linearizable?: boolean;
  /** What registers hold before anything is written; null unless given. */
  readonly initial?: Json;
}

/** One way to judge a history. */
export interface HistoryJudge {
  readonly name: string;
  /** One line. */
  readonly summary: string;
  /** The functions of the operations that it looks at; it passes over all others. */
  readonly functions: readonly string[];
  /** The settings that mean something to it. */
  readonly settings: readonly (keyof HistorySettings)[];
  /** Without a success of one of these there is nothing to judge. Default: of any function. */
  readonly judged?: readonly string[];
  create(settings: HistorySettings): Checker;
}

const TRANSACTIONS = ['consistency', 'everyModel', 'realTimeEdges', 'bufferedWrites'] as const;
const REGISTERS = [...TRANSACTIONS, 'assume', 'initial'] as const;

export const historyJudges: readonly HistoryJudge[] = [
  {
    name: 'list-append',
    summary: 'transactions that read and append to lists',
    functions: ['txn'],
    settings: TRANSACTIONS,
    create: (settings) => listAppendChecker(transactional(settings)),
  },
  {
    name: 'rw-register',
    summary: 'transactions that read and write registers',
    functions: ['txn'],
    settings: REGISTERS,
    create: registers,
  },
  {
    name: 'write-skew',
    summary: 'transactions that read two registers and write one of them',
    functions: ['txn'],
    settings: REGISTERS,
    create: registers,
  },
  {
    name: 'bank',
    summary: 'transfers between accounts, and reads of all of them',
    functions: ['transfer', 'read'],
    settings: ['negativeBalances', 'totalAmount'],
    create: ({ negativeBalances, totalAmount }) =>
      bankChecker({
        allowNegative: negativeBalances === true,
        ...(totalAmount === undefined ? {} : { total: totalAmount }),
      }),
  },
  judge(
    'atomic-commit',
    'transactions that record their id at every participant',
    ['transact', 'read', 'inspect'],
    atomicCommitChecker,
  ),
  judge('counter', 'additions to a counter, and reads', ['add', 'read'], counterChecker, ['read']),
  judge('set', 'additions to a set, and a final read', ['add', 'read'], setChecker),
  {
    name: 'set-full',
    summary: 'additions to a set, with concurrent reads',
    functions: ['add', 'read'],
    settings: ['linearizable'],
    create: ({ linearizable }) => setFullChecker({ linearizable: linearizable === true }),
  },
  judge(
    'queue',
    'enqueues and dequeues; only enqueued elements are dequeued',
    ['enqueue', 'dequeue'],
    queueChecker,
    ['dequeue'],
  ),
  judge(
    'total-queue',
    'enqueues, dequeues and a drain; every enqueued element is dequeued',
    ['enqueue', 'dequeue', 'drain'],
    totalQueueChecker,
  ),
  judge('unique-ids', 'generated ids, which must be unique', ['generate'], uniqueIdsChecker, [
    'generate',
  ]),
  {
    name: 'long-fork',
    summary: 'keys written once, and reads of groups of them',
    functions: ['write', 'read'],
    settings: [],
    create: () => longForkChecker({}),
  },
  judge(
    'adya-g2',
    'two inserts per key, each only if a predicate read finds no row',
    ['insert'],
    adyaG2Checker,
    ['insert'],
  ),
  judge(
    'causal-register',
    'one causal order of writes and reads for each register',
    ['read-init', 'read', 'write'],
    causalRegisterChecker,
  ),
  judge(
    'causal-reverse',
    'inserts, and reads that must not see one without all earlier ones',
    ['write', 'read'],
    causalReverseChecker,
  ),
];

export function findHistoryJudge(name: string): HistoryJudge | null {
  return historyJudges.find((one) => one.name === name) ?? null;
}

function judge(
  name: string,
  summary: string,
  functions: readonly string[],
  checker: Checker,
  judged?: readonly string[],
): HistoryJudge {
  const what = judged === undefined ? {} : { judged };
  return { name, summary, functions, settings: [], create: () => checker, ...what };
}

function transactional({
  consistency,
  everyModel,
  realTimeEdges,
  bufferedWrites,
}: HistorySettings) {
  return {
    ...(bufferedWrites === true ? { bufferedWrites } : {}),
    ...(everyModel === true ? { everyModel } : {}),
    ...(consistency === undefined ? {} : { consistency }),
    ...(realTimeEdges === undefined ? {} : { realTimeEdges }),
  };
}

function registers(settings: HistorySettings): Checker {
  const { assume, initial, requiredOnly = false } = settings;
  const common = {
    ...transactional(settings),
    requiredOnly,
    ...(initial === undefined ? {} : { initialValue: initial }),
  };
  if (assume === undefined) return registerModelsChecker(common);
  const options: RegisterCheckOptions = {
    ...common,
    linearizableKeys: assume.includes('linearizable-keys'),
    sequentialKeys: assume.includes('sequential-keys'),
    writesFollowReads: assume.includes('writes-follow-reads'),
  };
  return rwRegisterChecker(options);
}
