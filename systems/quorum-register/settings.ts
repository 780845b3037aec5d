// What of quorum-register can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { JOURNAL_OPTIONS } from '../wire/journal-options.ts';
import { count } from '../wire/wording.ts';

export const QUORUM_REGISTER_OPTIONS: readonly SystemOption[] = [
  {
    name: 'promise',
    summary: 'regular: reads do not write back; eventual: R and W are 1, with read repair',
    default: 'linearizable',
    choices: ['linearizable', 'regular', 'eventual'],
  },
  {
    name: 'copies',
    summary: 'replicas per register; 0: all nodes',
    default: 0,
  },
  {
    name: 'sloppy',
    summary: 'sloppy quorums with hinted handoff',
    default: 'no',
    choices: ['no', 'yes'],
  },
  {
    name: 'R',
    summary: 'read quorum; 0: as the guarantee requires',
    default: 0,
  },
  {
    name: 'W',
    summary: 'write quorum; 0: as the guarantee requires',
    default: 0,
  },
  {
    name: 'patienceMs',
    summary: 'quorum timeout',
    default: 400,
    minimum: 1,
    drawn: { minimum: 100, maximum: 1_000 },
  },
  ...JOURNAL_OPTIONS,
];

export interface Settings {
  /** Of each register. */
  readonly copies: number;
  readonly isSloppy: boolean;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  readonly promise: 'linearizable' | 'regular' | 'eventual';
  readonly patienceMs: number;
}

export const majorityOf = (nodes: number): number => Math.floor(nodes / 2) + 1;

export function settingsOf(options: JsonObject, nodes: number): Settings {
  const number = numbersOf(QUORUM_REGISTER_OPTIONS, options);
  const promise = (options['promise'] ?? 'linearizable') as Settings['promise'];
  const copies = Math.min(nodes, number('copies') || nodes);
  const usual = promise === 'eventual' ? 1 : majorityOf(copies);
  return {
    copies,
    isSloppy: options['sloppy'] === 'yes',
    readQuorum: Math.min(copies, number('R') || usual),
    writeQuorum: Math.min(copies, number('W') || usual),
    promise,
    patienceMs: number('patienceMs'),
  };
}

/**
 * Regular registers return what was written last, or at the same time (Lamport 1986): who reads
 * twice may see the newer value first, so that no session can rely on anything.
 */
export function promisesOf(options: JsonObject, nodes: number): Promises {
  const { copies, isSloppy, readQuorum, writeQuorum, promise } = settingsOf(options, nodes);
  const meets = readQuorum + writeQuorum > copies;
  if (isSloppy && promise !== 'eventual') {
    const contradiction = `sloppy quorums may not intersect: a ${promise} register needs strict quorums`;
    return { contradiction };
  }
  if (promise === 'linearizable' && meets) return {};
  if (promise === 'eventual' || meets) return { consistency: ['read-committed'] };
  const contradiction = `a read quorum of ${readQuorum} and a write quorum of ${writeQuorum} may not intersect among ${count(copies, 'replica')}: a ${promise} register needs R + W > ${copies}`;
  return { contradiction };
}
