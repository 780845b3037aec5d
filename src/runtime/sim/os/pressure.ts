// CPU and memory faults for simulated servers. Computation takes no virtual time, so a CPU limit
// stops the node for the rest of every scheduling period, as the kernel does to a busy process.

import type { Clock, ClockTimer } from '../../../base/clock.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Exhaustion, Pressure } from '../../abilities/pressure.ts';
import type { MachineOf } from './abilities.ts';

/** The kernel's default scheduling period. */
const PERIOD_MS = 100;

interface Limits {
  timer: ClockTimer | null;
  periods: number;
  throttledNs: number;
  readonly exhaustions: Exhaustion[];
}

export function createSimPressure(machineOf: MachineOf, clock: Clock): Pressure {
  const all = new Map<NodeId, Limits>();
  const limitsOf = (id: NodeId): Limits => {
    const limits = all.get(id) ?? { timer: null, periods: 0, throttledNs: 0, exhaustions: [] };
    all.set(id, limits);
    return limits;
  };
  const beginPeriod = (id: NodeId, percent: number | null): void => {
    const [machine, limits] = [machineOf(id), limitsOf(id)];
    limits.timer?.cancel();
    machine.hold('throttle', false);
    if (percent === null || percent >= 100) return;
    const stoppedMs = PERIOD_MS * (1 - percent / 100);
    limits.timer = clock.setTimer(PERIOD_MS - stoppedMs, () => {
      machine.hold('throttle', true);
      if (machine.state().status === 'running') {
        limits.periods++;
        limits.throttledNs += Math.round(stoppedMs * 1e6);
      }
      limits.timer = clock.setTimer(stoppedMs, () => beginPeriod(id, percent));
    });
  };
  return {
    throttle: async (id, percent) => beginPeriod(id, percent),
    async throttling(id) {
      const { periods, throttledNs } = limitsOf(id);
      return { periods, throttledPeriods: periods, throttledNs };
    },
    async exhaustMemory(id) {
      const machine = machineOf(id);
      const wasUp = machine.state().status !== 'down';
      machine.kill(`${id} ran out of memory`);
      if (wasUp)
        limitsOf(id).exhaustions.push({ usedBytes: null, limitBytes: null, isKilled: true });
    },
    exhaustions: (id) => [...limitsOf(id).exhaustions],
  };
}
