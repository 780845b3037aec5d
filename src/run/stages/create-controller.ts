// Connects a fault controller to a live run.

import { nemesisOf, pointOf } from '../../../nemeses/index.ts';
import { hook } from '../../base/hook.ts';
import { createRandom } from '../../base/random.ts';
import { borne } from '../../faults/assumptions.ts';
import type { ExternalClients } from '../../faults/control/parts.ts';
import { FaultController } from '../../faults/controller.ts';
import { OwnFaults } from '../../faults/own-faults.ts';
import type { Statuses, Survey } from '../../faults/survey.ts';
import type { ClusterView } from '../../faults/vocabulary/cluster-view.ts';
import { isPlain, votersOf } from '../../system/cluster-map.ts';
import type { LiveRun } from '../live/live-run.ts';
import { surveyOf } from '../live/monitor.ts';
import { stoppedBy } from '../recovery/crashes.ts';
import type { PreparedRun } from './prepare.ts';

/**
 * How long a fault that is due waits for the nodes' statuses. It is short, because a paused or
 * unreachable node would delay the fault by the whole status timeout.
 */
const GLANCE_MS = 50;

export function createController(
  run: PreparedRun,
  live: LiveRun,
  externalClients?: ExternalClients,
): FaultController {
  const { cluster, monitor, recording, encounters, services, attempts } = live;
  const { system, observer, reserve = [] } = run.dependencies;
  const oneByOne = run.spec.runtime === 'sim';
  // One slow status request must not aim the opening failover at a follower.
  const withSilentLeader = (survey: Survey): Survey => {
    const { lastElected: leader } = live.reactions.leadership;
    const isFirstFault =
      (live.nodes ?? live.topology.found) !== null &&
      live.supervisor.firstFaultAt > cluster.clock.now();
    const isSilent = leader !== null && survey.leader === null && !(leader in survey.roles);
    return isFirstFault && isSilent ? { ...survey, leader } : survey;
  };
  const surveyOfTopology = (statuses: Statuses): Survey => {
    // A written plan does not wait for the conclusion.
    live.topology.conclude();
    const { leader } = surveyOf(live.topology.view(statuses), { isReady: () => true });
    return { ...surveyOf(statuses, monitor), leader };
  };
  const surveyWith = (
    statuses: Statuses,
  ): Survey & Pick<ClusterView, 'traffic' | 'httpCalls' | 'stubs'> => ({
    ...withSilentLeader(surveyOfTopology(statuses)),
    ...(services === null ? {} : { traffic: services.links }),
    ...(attempts && { httpCalls: attempts.calls, stubs: system.stubs ?? [] }),
  });
  const faults = new FaultController({
    externalClients,
    cluster,
    roster: live.roster,
    access: {
      system,
      accessTo: (node) => monitor.accessTo(node),
      async poll() {
        const statuses = await monitor.poll();
        const { leader, phase } = surveyOfTopology(statuses);
        return { statuses, leader, isReady: phase !== 'stalled' };
      },
    },
    capabilities: run.capabilities,
    plan: [...run.plan, ...reserve].filter((fault) => pointOf(fault) === undefined),
    // Of the seed itself: the faults stay as they are where the run branches.
    random: createRandom(run.spec.seed).fork('targets'),
    recorder: recording.recorder,
    observer: {
      faultInjected(fault, resolved) {
        live.supervisor.noteFault(stoppedBy(resolved));
        void attempts?.sample();
        live.recovery?.injected(fault);
        observer.faultInjected?.(fault, resolved);
      },
      faultHealed(record) {
        live.recovery?.healed(record);
        observer.faultHealed?.(record);
      },
    },
    survey: async (isAsked) => {
      if (!isAsked) return surveyWith(monitor.last);
      if (oneByOne) return surveyWith(await monitor.poll());
      const [statuses] = await Promise.all([
        monitor.glance(GLANCE_MS),
        services?.refresh(GLANCE_MS),
      ]);
      return surveyWith(statuses);
    },
    group() {
      const { map, target, attachedGateways: gateways } = live.topology;
      return isPlain(map) ? undefined : { nodes: target.nodes, voters: votersOf(target), gateways };
    },
    statusOf: (node) => monitor.status(node),
    tolerates: (nemesis) => borne([nemesis], system, run.spec.options).length > 0,
    moments: system.moments ?? [],
    nemesisOf,
    clocks: recording.clocks,
    encounters,
    reactions: live.reactions,
    own: new OwnFaults(system.faults ?? [], (node) => monitor.accessTo(node)),
    oneByOne,
    store: recording.storeFault,
  });
  hook(live.exits, 'causeOf', (node) => faults.exitCause(node));
  hook(live.exits, 'excuses', (exit) => faults.excuses(exit));
  live.signals.watch.addEventListener('abort', () => faults.stopReviving(), { once: true });
  hook(live.supervisor, 'restart', (node) => faults.retry(node));
  return faults;
}
