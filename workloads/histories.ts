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
import type { ResultContract } from '../src/history/replies.ts';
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

/** What results repeat, and which operations `valid` needs, as a workload declares them. */
export interface HistoryContract {
  readonly operations: ResultContract;
  readonly required: readonly string[];
}

const STEPS = { repeats: 'steps' } as const;

/** Jepsen records sends and polls as steps, under any of these functions. */
export const JEPSEN_KAFKA: HistoryContract = {
  operations: { send: STEPS, poll: STEPS, txn: STEPS },
  required: [],
};

function readAnd(write: string): HistoryContract {
  return { operations: { [write]: { repeats: 'value' } }, required: [write, 'read'] };
}

/** One way to check a history. */
export interface HistoryJudge {
  readonly name: string;
  /** One line. */
  readonly summary: string;
  /** The functions of the operations that it looks at; it passes over all others. */
  readonly functions: readonly string[];
  /** The settings that mean something to it. */
  readonly settings: readonly (keyof HistorySettings)[];
  /** Only for a name that no workload has. Otherwise the workload's contract applies. */
  readonly contract?: HistoryContract;
  /** For a required operation, another one that other tools record in its place. */
  readonly substitutes?: Readonly<Record<string, string>>;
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
  judge('counter', 'additions to a counter, and reads', ['add', 'read'], counterChecker),
  judge('set', 'additions to a set, and a final read', ['add', 'read'], setChecker),
  {
    name: 'set-full',
    summary: 'additions to a set, with concurrent reads',
    functions: ['add', 'read'],
    settings: ['linearizable'],
    contract: readAnd('add'),
    create: ({ linearizable }) => setFullChecker({ linearizable: linearizable === true }),
  },
  judge(
    'queue',
    'enqueues and dequeues; only enqueued elements are dequeued',
    ['enqueue', 'dequeue'],
    queueChecker,
  ),
  judge(
    'total-queue',
    'enqueues, dequeues and a drain; every enqueued element is dequeued',
    ['enqueue', 'dequeue', 'drain'],
    totalQueueChecker,
    { substitutes: { dequeue: 'drain' } },
  ),
  judge('unique-ids', 'generated ids, which must be unique', ['generate'], uniqueIdsChecker),
  {
    name: 'long-fork',
    summary: 'keys written once, and reads of groups of them',
    functions: ['write', 'read'],
    settings: [],
    contract: { operations: { write: STEPS, read: STEPS }, required: ['write', 'read'] },
    create: () => longForkChecker({}),
  },
  judge(
    'adya-g2',
    'two inserts per key, each only if a predicate read finds no row',
    ['insert'],
    adyaG2Checker,
    { contract: { operations: { insert: { repeats: 'value' } }, required: ['insert'] } },
  ),
  judge(
    'causal-register',
    'one causal order of writes and reads for each register',
    ['read-init', 'read', 'write'],
    causalRegisterChecker,
    { contract: readAnd('write') },
  ),
  judge(
    'causal-reverse',
    'inserts, and reads that must not see one without all earlier ones',
    ['write', 'read'],
    causalReverseChecker,
    { contract: readAnd('write') },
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
  more: Pick<HistoryJudge, 'contract' | 'substitutes'> = {},
): HistoryJudge {
  return { name, summary, functions, settings: [], create: () => checker, ...more };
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
