// The main phase of a plan of scenarios: the clients work until the last scenario has ended.

import { OVER } from '../../base/clock.ts';
import { count } from '../../base/text.ts';
import { allEnded } from '../../faults/control/pacing.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { Generator } from '../../generator/generator.ts';
import type { LiveRun } from '../live/live-run.ts';
import { driveScenarios } from '../scenarios/drive-scenarios.ts';
import { closePlan } from '../scenarios/next-scenario.ts';
import type { ScenarioRun } from '../scenarios/scenario-run.ts';
import { mainLoad } from './main-phase.ts';
import type { PreparedRun } from './prepare.ts';
import { runWatchedLoad } from './recover.ts';

/** Returns the rest of the load. */
export async function scenarioPhase(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  scenarios: ScenarioRun,
): Promise<Generator> {
  const { cluster, clients, recovery } = live;
  const { timeLimitMs } = run.spec;
  run.phases.enter('main', `${count(run.plan.length, 'scenario')} planned`, cluster.clock);
  const load = mainLoad(run, live);
  const end = new AbortController();
  const injecting = driveScenarios(run, live, faults, scenarios).finally(() => {
    closePlan(run, scenarios.records);
    end.abort(OVER);
  });
  const working =
    recovery === null
      ? clients.interpret(load, timeLimitMs, end.signal)
      : runWatchedLoad(run, live, recovery, { load, injecting, limitMs: () => timeLimitMs });
  await allEnded([working, injecting]);
  return (await working).rest;
}
