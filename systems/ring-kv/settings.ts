// What of ring-kv can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { JOURNAL_OPTIONS } from '../wire/journal-options.ts';

export const RING_KV_OPTIONS: readonly SystemOption[] = [
  { name: 'copies', summary: 'replicas per key', default: 3, minimum: 1 },
  { name: 'spares', summary: 'nodes initially outside the ring', default: 1 },
  {
    name: 'tokens',
    summary: 'ring positions per node',
    default: 32,
    minimum: 16,
    drawn: { minimum: 16, maximum: 64 },
  },
  {
    name: 'loads',
    summary: 'bounded: full nodes are skipped',
    default: 'drawn',
    choices: ['drawn', 'bounded'],
    drawn: ['drawn', 'bounded'],
  },
  {
    name: 'patienceMs',
    summary: 'quorum timeout',
    default: 400,
    minimum: 1,
    drawn: { minimum: 100, maximum: 1_000 },
  },
  {
    name: 'snapshotEntries',
    summary: 'log entries between snapshots of the ring',
    default: 500,
    minimum: 1,
  },
  {
    name: 'keepEntries',
    summary: 'log entries retained before a snapshot',
    default: 100,
    minimum: 1,
  },
  ...JOURNAL_OPTIONS,
];

export interface Settings {
  readonly copies: number;
  /** Nodes that are in the ring at first. */
  readonly members: number;
  readonly tokens: number;
  readonly isBounded: boolean;
  /** How much more than its part a node may have. */
  readonly excessPercent: number;
  readonly patienceMs: number;
}

export function settingsOf(options: JsonObject, nodes: number): Settings {
  const number = numbersOf(RING_KV_OPTIONS, options);
  const isBounded = options['loads'] === 'bounded';
  return {
    copies: number('copies'),
    members: nodes - number('spares'),
    tokens: number('tokens'),
    isBounded,
    excessPercent: isBounded ? 25 : 100,
    patienceMs: number('patienceMs'),
  };
}

export function promisesOf(options: JsonObject, nodes: number): Promises {
  const { copies, members } = settingsOf(options, nodes);
  if (members >= copies) return {};
  return { contradiction: tooFewFor(copies, members) };
}

export const tooFewFor = (copies: number, members: number): string =>
  `a ring of ${members} cannot keep ${copies} ${copies === 1 ? 'copy' : 'copies'} of each key`;
