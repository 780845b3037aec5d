// Carries out the liveness phase: leaves a core in peace, breaks the others, and lets the clients
// go on.

import { LIVENESS_BOUND_MS, type LivenessAttempt, stuckSubjects } from '../../checkers/liveness.ts';
import type { WorkloadRun } from '../../workloads/workload.ts';
import type { Random } from '../base/random.ts';
import type { FaultController } from '../faults/controller.ts';
import type { Generator } from '../generator/generator.ts';
import { LONG_HISTORY_EVENTS } from '../history/long-history.ts';
import { eventsBetween } from '../history/recorded-history.ts';
import type { Capabilities } from '../runtime/types.ts';
import { withMembers } from '../system/cluster-map.ts';
import { hasMajorities } from '../system/quorum.ts';
import type { ProgressCore } from '../system/system.ts';
import type { LiveRun } from './live/live-run.ts';
import { statusesOf } from './live/monitor.ts';
import { breakagesOf, drawCore, type Suffices, untilServed } from './liveness.ts';

export interface LivenessParts {
  readonly core: ProgressCore;
  readonly work: WorkloadRun;
  /** What the clients have not asked for yet. */
  readonly rest: Generator;
  readonly capabilities: Capabilities;
  readonly random: Random;
  /** Whether the core must contain the node of a client, because requests to the others prove nothing. */
  readonly needsClient: boolean;
}

/**
 * Goes on until the clients are served, or the bound is over; the others stay broken until the
 * caller has the controller hold nothing any more. Null where no core can be obliged to serve, or
 * this one no more in the end, and where the run was ended meanwhile.
 */
export async function leaveCoreAlone(
  live: LiveRun,
  faults: FaultController,
  { core, work, rest, capabilities, random, needsClient }: LivenessParts,
): Promise<LivenessAttempt | null> {
  const { cluster, roster, clients, signals } = live;
  const { recorder } = live.recording;
  await faults.healAll();
  const suffices = await sufficient(core, live);
  const undamaged = faults.undamaged().filter((node) => roster.active.includes(node));
  const asked = needsClient ? undamaged.filter((node) => clients.threadsOn(node).length > 0) : [];
  const isTestable: Suffices = (some) =>
    suffices(some) && (asked.length === 0 || asked.some((node) => some.includes(node)));
  const drawn = drawCore(roster.active, undamaged, isTestable, capabilities, random);
  if (drawn === null) return null;
  await faults.hold(breakagesOf(drawn, roster.active, live.cluster.orchestrator !== undefined));
  const from = cluster.clock.now();
  const note = (edge: 'start' | 'heal', what: object): void => {
    const value = { id: 'liveness', ...what };
    recorder.record({ type: 'info', process: 'nemesis', f: `liveness-${edge}`, value });
  };
  note('start', drawn);
  const { history } = recorder;
  // Reading all of a long history would block the run, and its older keys are retired anyway.
  const recent = eventsBetween(history, Math.max(0, history.length - LONG_HISTORY_EVENTS));
  const spent = live.recovery?.spent ?? [];
  const required = work.required.filter((f) => !spent.includes(f));
  const stuck = stuckSubjects(recent, required);
  await clients.interpret(untilServed(rest, required, stuck), LIVENESS_BOUND_MS);
  const until = cluster.clock.now();
  note('heal', {});
  // What was under way when the others were broken may have made it depend on them after all.
  const isObliged = (await sufficient(core, live))(drawn.core);
  if (signals.work.aborted || !isObliged) return null;
  return { ...drawn, from, until, ...(spent.length > 0 && { spent }) };
}

/** Which nodes suffice as things are now, in every configuration that may be in force. */
export async function sufficient(
  core: ProgressCore,
  { roster, monitor, topology }: Pick<LiveRun, 'roster' | 'monitor' | 'topology'>,
): Promise<Suffices> {
  const statuses = typeof core === 'function' ? await monitor.poll() : monitor.last;
  return (some) =>
    roster.configurations.every((voters) => {
      const present = some.filter((node) => voters.includes(node));
      if (core === 'all') return present.length === voters.length;
      if (core !== 'majority') return core(present, statusesOf(voters, statuses));
      const { groups, gateways, bystanders } = withMembers(topology.map, voters);
      const others = [...gateways, ...bystanders];
      return hasMajorities(groups, present) && others.every((node) => some.includes(node));
    });
}
