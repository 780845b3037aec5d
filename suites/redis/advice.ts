// The settings of Redis that permit a finding.

import type { Advice } from 'ordeal';

const MANAGEMENT = 'https://redis.io/docs/latest/operate/oss_and_stack/management';
const findings: readonly string[] = ['lost-write', 'set-full/lost-element'];

export const advice: Readonly<Record<string, Advice>> = {
  'unconfirmed-writes': {
    findings,
    text:
      'The primary acknowledges a write before a majority has it. Send WAIT after each write, ' +
      'and set `wait: {value}` in the client.',
    source: 'https://redis.io/docs/latest/commands/wait/',
  },
  'unsynced-writes': {
    findings,
    faults: ['power', 'kill'],
    text:
      'A server has `{value}`, so it acknowledges a write before it is on disk. ' +
      'Use `appendonly yes` and `appendfsync always`.',
    source: `${MANAGEMENT}/persistence/`,
  },
  'stale-promotion': {
    findings,
    text: 'A failover can promote a replica that lacks acknowledged writes, even with WAIT.',
    source: `${MANAGEMENT}/replication/`,
    isDocumented: true,
  },
};

/**
 * The replicas that form a majority with their primary. A promoted only replica has no replica of
 * its own, so any wait would then prevent writes.
 */
export function safestWait(replicas: number): number {
  return replicas < 2 ? 0 : Math.ceil(replicas / 2);
}
