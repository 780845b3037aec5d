// Gives the evidence collector of one fault access to the cluster and to the other active faults.

import type { EvidenceContext } from '../vocabulary/evidence.ts';
import { isLossy, isStopped } from '../wanted.ts';
import type { ControllerParts } from './parts.ts';

export function contextOf(id: string, parts: ControllerParts): EvidenceContext {
  const { cluster, capabilities, clocks, own, active, disturbance, undisturbed } = parts;
  return {
    cluster,
    mechanism(need) {
      const capability = capabilities[need];
      return capability?.available === true ? capability.mechanism : 'none';
    },
    knowledge: {
      isOn() {
        const asks = active.get(id)?.asks;
        return asks === undefined || (asks.clocks ?? []).length > 0;
      },
      undisturbedMs: (node) => undisturbed.offsetMs(node),
      skewOf: (node, time) => disturbance.skewOf(node, time),
      hasClockHook: clocks.hasHook,
      measure: (node) => clocks.measure(node),
      outcomeOf: (ask) => own.outcomeOf(ask),
      isCut: (link) => isStopped(link, active.asked(), 'cut'),
      isStopped: (link) => isStopped(link, active.asked(id), 'cut', 'clogged'),
      isLossy: (link) => isLossy(link, active.asked(id)),
    },
  };
}
