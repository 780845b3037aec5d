// The main phase: the clients work while the fault controller executes the plan.

import { sleep } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { FaultController } from '../../faults/controller.ts';
import { AFTERMATH_MS, isClosing } from '../../faults/plan/closing.ts';
import { COVERING_MS_MAX } from '../../faults/plan/cover-faults.ts';
import { delayed } from '../../faults/plan/groups.ts';
import { CALM_MS, nemesisNameOf, type Opening } from '../../faults/plan/opening.ts';
import type { Generator } from '../../generator/generator.ts';
import { changesState } from '../../history/writes.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import { faultsWithoutTime } from '../../verdict/untested/nemeses.ts';
import { mainGenerator } from '../clients/main-generator.ts';
import { type StandbyOptions, withStandby } from '../clients/standby-load.ts';
import type { LiveRun } from '../live/live-run.ts';
import { learnTopology } from '../topology/learn.ts';
import { awaitRejoin } from '../topology/rejoin.ts';
import { awaitOperations } from './await-operations.ts';
import { needsTopology, planOpening } from './failover.ts';
import type { PreparedRun } from './prepare.ts';
import { pacingOf, runWatchedLoad } from './recover.ts';
import { storeResolvedPlan } from './store.ts';

/** The provisional limit of a phase that ends with its plan. Each wait in it has its own limit. */
const OPEN_ENDED_MS = 24 * 3_600_000;

/** A busy Docker engine can take a second to list the connections of its nodes. */
const OBSERVATION_MS = 2_000;

/** Returns the rest of the load. */
export async function mainPhase(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
): Promise<Generator> {
  const { cluster, clients, signals, recovery } = live;
  const { clock } = cluster;
  const { spec, plan, phases } = run;
  const mustLearn = needsTopology(run, live);
  const opening = mustLearn ? null : planOpening(run, live, faults);
  const chooseOpening = async (): Promise<Opening | null> => {
    await learnTopology(run, live);
    if (live.services?.links.length === 0) await live.services.refresh(OBSERVATION_MS);
    return planOpening(run, live, faults);
  };
  const coversFaults = spec.coversFaults === true && spec.plan === null;
  const usualLimitMs = coversFaults ? COVERING_MS_MAX : spec.timeLimitMs;
  const endsWithPlan =
    spec.baseTimeLimitMs !== undefined && spec.plan === null && recovery !== null;
  const isOpenEnded = endsWithPlan && (!coversFaults || opening !== null || mustLearn);
  let limitMs = isOpenEnded ? OPEN_ENDED_MS : usualLimitMs;
  let addedMs = 0;
  // A workload with probes has had its rehearsal.
  const awaitsOperations =
    run.dependencies.observer.awaitsOperations?.() && spec.plan !== null && !run.work.probes;
  const paced = recovery && pacingOf(run, recovery, limitMs);
  const pacing = paced && {
    ...paced,
    async awaitService(withinMs: number): Promise<boolean> {
      const endMs = clock.now() / 1e6 + withinMs;
      if (!(await paced.awaitService(withinMs))) return false;
      await awaitRejoin(
        run,
        live,
        Math.min(run.recoverWithinMs, endMs - clock.now() / 1e6),
        signals.work,
      );
      return true;
    },
    ...(mustLearn && { chooseOpening }),
    ...(awaitsOperations && {
      async awaitOperations(): Promise<number> {
        limitMs = OPEN_ENDED_MS;
        const delayMs = await awaitOperations(run, live);
        limitMs = spec.timeLimitMs + delayMs;
        // A replay then needs no wait.
        run.plan = delayed(plan, delayMs, Infinity);
        run.spec = { ...spec, timeLimitMs: limitMs, plan: run.plan };
        storeResolvedPlan(run);
        return delayMs;
      },
    }),
    async awaitLateStart(): Promise<number> {
      if (!recovery.isStarting) return 0;
      const plannedMs = limitMs;
      limitMs = OPEN_ENDED_MS;
      await recovery.awaitFirstWrite();
      addedMs = Math.ceil((clock.now() - start) / 1e9) * 1_000;
      limitMs = plannedMs + addedMs;
      return addedMs;
    },
  };
  const isPaced = pacing?.isGenerated === true && plan.length > 0;
  const prefix = opening !== null ? 'a failover and up to ' : isPaced ? 'up to ' : '';
  phases.enter('main', `${prefix}${count(plan.length, 'fault')} planned`, clock);
  const generator = mainLoad(run, live);
  let injecting = faults.run(signals.work, opening, pacing);
  const start = clock.now();
  if (isOpenEnded || coversFaults) {
    injecting = injecting.finally(() => {
      const ends = faults.resolvedPlan.map(({ until }) => until);
      const lastMs = Math.max((clock.now() - start) / 1e6, ...ends);
      const calmMs = plan.some(isClosing) ? AFTERMATH_MS : CALM_MS;
      const neededMs = Math.ceil((lastMs + calmMs) / 1_000) * 1_000;
      limitMs = Math.min(limitMs, Math.max(spec.baseTimeLimitMs ?? 0, neededMs));
      run.spec = { ...spec, timeLimitMs: limitMs };
    });
  }
  // Both must end, whichever fails first, because healing must not race with an injection.
  const [worked, injected] = await Promise.allSettled([
    recovery === null
      ? clients.interpret(generator, limitMs)
      : runWatchedLoad(run, live, recovery, { load: generator, injecting, limitMs: () => limitMs }),
    injecting,
  ]);
  if (worked.status === 'rejected') throw worked.reason;
  if (injected.status === 'rejected') throw injected.reason;
  if (addedMs > 0) run.spec = { ...run.spec, timeLimitMs: limitMs, lateStartMs: addedMs };
  if (opening !== null || isPaced || plan.some(({ endsWhen }) => endsWhen !== undefined)) {
    run.plan = faults.resolvedPlan;
    storeResolvedPlan(run);
  }
  // A simulation profile leaves out some nemeses on purpose.
  if (spec.plan === null && spec.profile === null && (isPaced || spec.runtime !== 'sim')) {
    const timed = run.plan.filter(({ moment }) => moment === undefined);
    const planned = new Set([...timed.map(nemesisNameOf), ...run.inapplicableNemeses]);
    run.omittedNemeses = spec.nemesis.filter((name) => !planned.has(name));
  }
  if (coversFaults && !signals.work.aborted && !recovery?.failure) warnOfOmitted(run, plan);
  // A script may end early, but the later phases keep their times.
  const leftNs = start + limitMs * 1e6 - clock.now();
  if (spec.script !== null) await sleep(clock, leftNs / 1e6, signals.work);
  return worked.value.rest;
}

export function mainLoad(run: PreparedRun, live: LiveRun): Generator {
  const { spec, work, random } = run;
  const paced = mainGenerator(spec, random.fork('pace'), work.generator, () => live.clients.speed);
  const load = withStandbyClients(run, live, paced);
  work.probes?.useHistory(() => live.recording.recorder.history);
  // A script already contains its rounds.
  return work.probes && spec.script === null ? work.probes.inRounds(load) : load;
}

function withStandbyClients(
  { spec, dependencies }: PreparedRun,
  { clients, topology }: LiveRun,
  load: Generator,
): Generator {
  // A script already contains the operations of the standby clients.
  if (!spec.standbyClients || spec.script !== null) return load;
  const options: StandbyOptions = {
    clients: spec.standbyClients,
    timeoutMs: spec.operationTimeoutMs,
    homeOf: (process) => clients.renewal.homeOf(process),
    isGateway: (node) => topology.map.gateways.includes(node),
    isWrite: (op) => changesState(op, dependencies.workload.operations),
  };
  return withStandby(options, load);
}

/** `generated` is the plan before the waits for recovery delayed it. */
function warnOfOmitted({ plan, warnings }: PreparedRun, generated: FaultPlan): void {
  const omitted = generated.filter(({ id }) => plan.every((fault) => fault.id !== id));
  const names = omitted.map((fault) =>
    [nemesisNameOf(fault), ...(fault.targets?.select === 'nodes' ? fault.targets.nodes : [])].join(
      ' ',
    ),
  );
  warnings.push(...faultsWithoutTime(names, formatDuration(COVERING_MS_MAX)));
}
