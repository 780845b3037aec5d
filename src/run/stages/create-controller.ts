// Connects a fault controller to a live run.

import { nemesisOf } from '../../../nemeses/index.ts';
import { createRandom } from '../../base/random.ts';
import { FaultController } from '../../faults/controller.ts';
import { OwnFaults } from '../../faults/own-faults.ts';
import type { LiveRun } from '../live-run.ts';
import { surveyOf } from '../monitor.ts';
import type { PreparedRun } from './prepare.ts';

/** How long a fault that is due waits for nodes to say what they are. */
const GLANCE_MS = 50;

export function createController(run: PreparedRun, live: LiveRun): FaultController {
  const { cluster, monitor, recording, encounters } = live;
  const { system, observer } = run.dependencies;
  const oneByOne = run.spec.runtime === 'sim';
  return new FaultController({
    cluster,
    capabilities: run.capabilities,
    plan: run.plan,
    // Of the seed itself: the faults stay as they are where the run branches.
    random: createRandom(run.spec.seed).fork('targets'),
    recorder: recording.recorder,
    observer,
    survey: async (isAsked) => {
      if (!isAsked) return surveyOf(monitor.last, system);
      return surveyOf(await (oneByOne ? monitor.poll() : monitor.glance(GLANCE_MS)), system);
    },
    moments: system.moments ?? [],
    nemesisOf,
    clocks: recording.clocks,
    encounters,
    own: new OwnFaults(system.faults ?? [], (node) => monitor.accessTo(node)),
    oneByOne,
    store: recording.storeFault,
  });
}
