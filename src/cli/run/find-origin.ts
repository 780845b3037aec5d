// Where the failure of a stored run comes from: what was found out before, or what is found out now
// and stored with the run.

import { availableParallelism } from 'node:os';
import { scenarioOf } from '../../../nemeses/index.ts';
import { InputError } from '../../base/errors.ts';
import { expectedError } from '../../base/host/system-error.ts';
import { count } from '../../base/text.ts';
import { systemNamed } from '../../registry/named.ts';
import { hasServers } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import { findingsOf } from '../../report/failure/account.ts';
import { span } from '../../report/line.ts';
import type { Origin } from '../../run/findings/origin.ts';
import {
  RunFile,
  readStoredOrigin,
  readStoredPlan,
  readStoredTest,
  type StoredRun,
  writeRunFile,
} from '../../run/stored/stored-run.ts';
import { CallTrace } from '../../search/call-sites/call-trace.ts';
import { searchProgramOrigin } from '../../search/origin/program-origin.ts';
import { searchOrigin } from '../../search/origin/search-origin.ts';
import { showWork } from '../long-work.ts';
import type { Output } from '../output.ts';
import {
  noteOtherBuild,
  readRepeatableRun,
  refuseChanged,
  registryForRun,
} from './repeatable-run.ts';
import { requireMemory } from './require-memory.ts';

/** So many runs it takes mostly, going by planted bugs. */
const USUAL_RUNS = 60;
/** More threads than this have nothing to do most of the time. */
const JOBS_MAX = 8;

export interface FindOriginOptions {
  /** Null: one for each core. */
  readonly jobs: number | null;
  readonly config: string | null;
  /** Only what was found out before. */
  readonly quick: boolean;
  readonly thorough: boolean;
  readonly signal: AbortSignal;
}

/**
 * `signature` says how the run failed. Null where the signal comes first. Throws an `InputError`
 * where nothing can be found out: the run was no simulation, or does not repeat itself.
 */
export async function findOrigin(
  output: Output,
  directory: string,
  signature: string,
  { jobs, config, quick, thorough, signal }: FindOriginOptions,
): Promise<Origin | null> {
  const known = readStoredOrigin(directory);
  if (known !== null && (quick || !thorough || known.curve.length > 0)) return known;
  const { runtime, plan } = readStoredTest(directory).spec;
  if (runtime !== 'sim') {
    throw new InputError({
      message: `the run used the ${runtime} runtime; only simulated runs can be branched`,
    });
  }
  if (plan?.some(scenarioOf)) {
    throw new InputError({
      message: 'the steps of a scenario depend on each other, so branches cannot omit its faults',
    });
  }
  if (quick) throw new InputError({ message: '--quick skips the counterfactual runs' });
  // The search keeps the history and every message of a replay.
  requireMemory(directory, {
    task: 'the search',
    factors: { [RunFile.history]: 30 },
    alternative: 'explain a shorter run',
  });
  const registry = await registryForRun('', directory, config);
  const run = readRepeatableRun('', directory, registry);
  const trace = await traceCalls(output, run, registry);
  noteOtherBuild(output, run);
  const spec = { ...run.test.spec, plan: run.test.spec.plan ?? readStoredPlan(directory) };
  // Reports lead with the clearest anomaly, which is not always the first.
  const [shown] = run.results === null ? [] : findingsOf(run.results);
  const violation =
    shown === undefined
      ? { signature }
      : { signature: `${shown.checker}/${shown.anomaly.kind}`, summary: shown.anomaly.summary };
  let runs = 0;
  const work = showWork(output, 'origin', () => ({
    done: count(runs, 'branch', 'branches'),
    share: Math.min(0.95, runs / USUAL_RUNS),
  }));
  const options = {
    registry,
    jobs: jobs ?? Math.min(JOBS_MAX, availableParallelism()),
    signal,
    isThorough: thorough,
    onRun(count: number): void {
      runs = count;
    },
  };
  const { results } = run;
  const search =
    trace === null || results === null
      ? searchOrigin({ spec, ...violation }, options)
      : searchProgramOrigin({ spec, ...violation, results, trace }, options);
  const origin = await search.finally(() => work.close());
  if (origin !== null) store(output, directory, origin);
  return origin;
}

/** Checks that the run reproduces. For servers, the same replay records their calls. */
async function traceCalls(
  output: Output,
  run: StoredRun,
  registry: Registry,
): Promise<CallTrace | null> {
  const isTraceable = hasServers(systemNamed(run.test.spec.system, registry));
  const trace = isTraceable ? new CallTrace(registry) : null;
  try {
    await refuseChanged(run, registry, trace?.listeners);
    return trace;
  } catch (error) {
    if (trace === null) throw error;
    await refuseChanged(run, registry);
    const text = ' source lines are not available, because recording stacks changes this run';
    output.progress([span('dim', 'note  '), text]);
    return null;
  }
}

/** What cannot be stored is told all the same. */
function store(output: Output, directory: string, origin: Origin): void {
  try {
    writeRunFile(directory, RunFile.origin, origin);
  } catch (thrown) {
    const error = expectedError(thrown);
    if (error === null) throw thrown;
    output.progress([span('unknown', 'note  '), ` ${error.message}`]);
  }
}
