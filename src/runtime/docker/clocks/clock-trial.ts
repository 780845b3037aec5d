// Tries a clock fault in a container like a server's sidecar. The result is not cached in the image,
// because a boot option or a sysctl changes it.

import type { ClockObstacle } from '../../sandbox/clock/clock-trial.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import { call, type Engine } from '../engine/engine.ts';
import { engineRefusal } from '../engine/engine-errors.ts';
import { attachAgent } from '../nodes/attach-agent.ts';
import { loneSidecarSpec } from '../nodes/container-specs.ts';

/** Null if the clocks of servers can be set in this engine. Rejects if the trial does not finish. */
export async function tryEngineClock(
  engine: Engine,
  imageId: string,
): Promise<ClockObstacle | null> {
  const what = 'trying a clock fault';
  const sidecar = loneSidecarSpec(imageId, false);
  // If the harness dies, the agent exits, and the engine removes its container.
  const spec = {
    ...sidecar,
    StdinOnce: true,
    HostConfig: { ...sidecar.HostConfig, AutoRemove: true },
  };
  try {
    return await withThrowaway(engine, what, spec, async (container) => {
      const agent = await call(what, attachAgent(container, 'a trial container'));
      try {
        await call(what, container.start());
        await agent.ready();
        return await agent.tryClock();
      } finally {
        agent.close();
      }
    });
  } catch (error) {
    const refusal = engineRefusal((error as Error).cause);
    if (refusal === null) throw error;
    return {
      reason: `cannot start the container that sets the clocks of servers: ${refusal}`,
      remedy: 'use an engine that grants containers SYS_PTRACE and DAC_OVERRIDE',
    };
  }
}
