// The table of consistency models on the page of transactions: what the checkers' own table says of
// each, with the promise in words.

import { ALIASES, type Condition, MODELS, type Model } from '../checkers/elle/model-table.ts';
import { type Texts, table } from './page-tables.ts';

type Worded = Exclude<Condition, 'sessions'>;

/** What holds under each condition; WW, WR and RW are told on the page. */
const PROMISES: Readonly<Record<Worded, string>> = {
  'read-uncommitted': 'no cycle of WW (G0), where every write makes a version, not only the last',
  'read-committed':
    'no aborted (G1a) or intermediate (G1b) value is read; no cycle of WW and WR (G1c)',
  'cursor-stability':
    'read-committed; a transaction that reads and then writes a key writes the version after its last read',
  'monotonic-view':
    'read-committed; no read misses what an earlier operation of its transaction depends on',
  'monotonic-snapshot-read':
    'each read sees the state after some prefix of one commit order, never a shorter one than before',
  'monotonic-atomic-view':
    'read-committed; once a transaction is seen, later reads miss none of its writes',
  'read-atomic': 'a transaction is seen as a whole or not at all, and reads repeat',
  'update-atomic': 'read-atomic; of two transactions that write one key, one sees the other',
  causal: 'read-atomic; a transaction that sees another also sees everything that the other saw',
  'consistent-view': 'read-committed; no cycle with exactly one RW (G-single)',
  'parallel-snapshot-isolation': 'update-atomic and causal-cerone with one visibility',
  prefix: 'each transaction sees the state after some prefix of one commit order',
  'snapshot-isolation':
    'prefix and update-atomic with one visibility: no cycle without two RW in a row',
  'update-serializable':
    'the transactions that write have a serial order; with any one reader they still have one',
  serializable: 'a serial order explains every read: no cycle of WW, WR and RW',
};

type OfSessions = {
  [M in Model]: (typeof MODELS)[M]['condition'] extends 'sessions' ? M : never;
}[Model];

const PROMISES_OF_SESSIONS: Readonly<Record<OfSessions, string>> = {
  'read-your-writes': 'no read misses what its session wrote before',
  'monotonic-reads': 'no read shows an older version than its session has seen',
  'monotonic-writes':
    'a read that sees a write also sees the earlier writes of the writing session',
  'writes-follow-reads':
    'a read that sees a write also sees the writes that the writing session had read',
  pram: 'the three other than writes-follow-reads, together',
  'read-committed-biswas-enea':
    'one commit order; what a transaction has read from is not missed by its later reads',
  'read-atomic-biswas-enea':
    'one commit order; what a transaction reads from, or its session did just before, is not missed',
  'causal-biswas-enea': 'one commit order; no cause of a transaction is missed by its reads',
  'linearizable-keys': 'each key by itself has a serial order in real time',
};

const ORDERS = { none: '', process: 'sessions', realtime: 'real time' } as const;

export function modelTables(): Texts {
  const rows = (Object.keys(MODELS) as Model[]).map((model) => {
    const { source, order } = MODELS[model];
    const others = Object.keys(ALIASES).filter((alias) => ALIASES[alias] === model);
    const names = [model, ...others].map((name) => `\`${name}\``).join(' ');
    return [names, promiseOf(model), ORDERS[order], source];
  });
  return new Map([
    ['models', table(['`--consistency`', 'what holds', 'keeps the order of', 'source'], rows)],
  ]);
}

function promiseOf(model: Model): string {
  const { condition, order } = MODELS[model];
  if (condition === 'sessions') return PROMISES_OF_SESSIONS[model as OfSessions];
  return `${order === 'none' ? PROMISES[condition] : condition}${AFTERTHOUGHTS[order](condition)}`;
}

/** What the order of time adds to a condition. */
const AFTERTHOUGHTS = {
  none: () => '',
  process: (condition: Condition) =>
    KEEPS_APART.has(condition)
      ? '; the order of each session makes no cycle with it either'
      : '; each transaction sees what its session did before',
  realtime: (condition: Condition) =>
    KEEPS_APART.has(condition)
      ? '; real time makes no cycle with it either'
      : '; each transaction sees what had returned before it began',
} as const;

/** Models that say nothing of what a transaction must see. */
const KEEPS_APART: ReadonlySet<Condition> = new Set(['read-uncommitted', 'read-committed']);
