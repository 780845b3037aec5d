// The systems of store/ordeal.config.ts that lack a single reported leader, and their topologies.

import type { SweepResults } from '../../src/sweep/types.ts';
import type { Topology } from '../../src/system/topology.ts';
import { copyProject, type Run, runIn, sweepIn } from './run-project.ts';

export const NONLINEARIZABLE = /^linearizable\/nonlinearizable$/;

export const TOPOLOGIES = {
  'no-status --option refuses=1': { kind: 'leader', source: 'writes' },
  'no-status --option redirects=1': { kind: 'leader', source: 'writes' },
  // Followers that forward requests hide their leader.
  'no-status': { kind: 'leaderless', source: 'writes' },
  sharded: { kind: 'sharded', source: 'status' },
  'sharded-no-status --option refuses=1': { kind: 'sharded', source: 'writes' },
  'sharded-no-status --option redirects=1': { kind: 'sharded', source: 'writes' },
  leaderless: { kind: 'leaderless', source: 'config' },
} satisfies Record<string, Pick<Topology, 'kind' | 'source'>>;

export type Store = keyof typeof TOPOLOGIES;

export function withFlaw(store: Store, flaw: string): string {
  return `${store}${store.includes('--option') ? ',' : ' --option '}flaw=${flaw}`;
}

export function simulate(flags: string): Promise<Run> {
  return runIn(copyProject('store'), `${flags} --runtime sim`);
}

export function sweepScenarios(flags: string): Promise<SweepResults> {
  return sweepIn(copyProject('store'), `${flags} --level scenarios --runtime sim`);
}
