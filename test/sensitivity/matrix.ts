// The dimensions of the sensitivity test, and the right result of each cell.

import { expect } from 'vitest';
import { copyProject, type Environment, expectViolation, type Run, runIn } from './run-project.ts';
import { FLAWS, type VARIANTS } from './store/switches.ts';

export type Flaw = keyof typeof FLAWS;
export type Variant = keyof typeof VARIANTS;

/** A kind of client, and the flags of a run. */
export type Setup = `${'mapping' | 'functions' | 'program'}${string}`;

export const DEFAULTS: Setup = 'mapping';

/** The simulator refuses a client that is a program, so only real.test.ts has those. */
export const SETUPS: readonly Setup[] = [
  'mapping --nodes 3 --concurrency 10 --rate 20',
  'functions --nodes 3 --concurrency 9 --rate 15',
  'functions --nodes 4 --concurrency 10 --rate 10',
  'mapping --nodes 5 --concurrency 2 --rate 20',
  'functions --nodes 2 --concurrency 5 --rate 10',
];

export const LOST_WRITE = /^list-append\/(incompatible-order|lost-|G-single-item-realtime)/;
export const STALE_READ = /^list-append\/G-single-item-realtime$/;
export const LOST_ELEMENT = /^set-full\/lost-element$/;

interface Expectation {
  readonly violation: RegExp;
  /** `set` allows stale reads, so only the final read of the broken node proves the violation. */
  readonly workload?: 'set';
  /** The flaw needs a new leader without the old one, which two nodes cannot elect. */
  readonly needsFailover?: true;
  /** A write must be in flight as a fault begins. At a low rate, a run may never trigger the flaw. */
  readonly needsDefaultRate?: true;
}

export const EXPECTATIONS: Readonly<Record<Flaw, Expectation>> = {
  'split-brain': { violation: LOST_WRITE },
  'early-acknowledgement': { violation: LOST_WRITE, needsFailover: true },
  'deposed-leader-reads': { violation: STALE_READ, needsFailover: true },
  'follower-reads': { violation: STALE_READ },
  'volatile-log': { violation: LOST_WRITE },
  'stale-candidate-wins': { violation: LOST_WRITE, needsFailover: true },
  'wedged-after-restart': { violation: /^recovery\/not-recovered$/ },
  'stops-applying': { violation: LOST_ELEMENT, workload: 'set' },
  'empty-after-pause': { violation: LOST_ELEMENT, workload: 'set' },
  // An isolated leader steps down within a second. If it gets only a read in that time, it keeps an
  // empty entry in place of the new leader's empty entry, and no data differs.
  'keeps-divergent-suffix': { violation: LOST_WRITE, needsFailover: true, needsDefaultRate: true },
  'retries-forwarded-write': { violation: /^list-append\/duplicate/, needsDefaultRate: true },
  'false-failure': { violation: /^list-append\/G1a$/, needsDefaultRate: true },
  'failed-assertion': { violation: /^panic\// },
};

export function setupsFor(flaw: Flaw): readonly Setup[] {
  const { needsFailover, needsDefaultRate } = EXPECTATIONS[flaw];
  return SETUPS.filter((setup) => !(needsFailover && setup.includes('--nodes 2'))).map((setup) =>
    needsDefaultRate ? (setup.replace(/ --rate \d+/, '') as Setup) : setup,
  );
}

export const flaws = Object.keys(FLAWS) as Flaw[];

/** The flaws take the setups in turn, so that these cells cover every flaw and every setup. */
export const covering = flaws.map((flaw, index) => {
  const setups = setupsFor(flaw);
  return [flaw, setups[index % setups.length]] as const;
});

/** The cells with this kind of client that `covering` leaves out. */
export function remainingCells(client: 'mapping' | 'functions') {
  return covering.flatMap(([flaw, covered]) =>
    setupsFor(flaw)
      .filter((setup) => setup !== covered && setup.startsWith(client))
      .map((setup) => [flaw, setup] as const),
  );
}

export async function expectInvalid(
  flaw: Flaw,
  setup: Setup,
  runtime = 'sim',
  env: Environment = {},
): Promise<void> {
  const { violation, workload = 'append' } = EXPECTATIONS[flaw];
  const flags = `${setup} --runtime ${runtime} --workload ${workload} --option flaw=${flaw}`;
  expectViolation(await runIn(copyProject('store'), flags, env), violation);
}

/** Stopping at the first violation saves time, but a set can only be checked at the end. */
export function expectInvalidEarly(flaw: Flaw, setup: Setup): Promise<void> {
  const isSet = EXPECTATIONS[flaw].workload === 'set';
  return expectInvalid(flaw, isSet ? setup : `${setup} --stop-on-violation`);
}

export function runVariants(
  variants: readonly Variant[],
  setup: Setup,
  runtime = 'sim',
  env: Environment = {},
): Promise<Run> {
  const system = variants.includes('primary-role') ? setup.replace(/^\w+/, '$&-primary') : setup;
  const workload = variants.includes('lagging-replica') ? 'set' : 'append';
  const options = ['flaw=none', ...variants.map((variant) => `${variant}=1`)];
  const flags = `${system} --runtime ${runtime} --workload ${workload} --option ${options}`;
  return runIn(copyProject('store'), flags, env);
}

export function expectValid({ verdict, description, crashes, nodes, failoverMs }: Run): void {
  expect(verdict, description).toBe('valid');
  expect(crashes, description).toBeUndefined();
  if (Object.keys(nodes).length > 2) expect(failoverMs ?? 0, description).toBeGreaterThan(0);
}
