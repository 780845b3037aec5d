// One simulated run of raft-kv, timed up to the checking.

import type { RunSpec } from '../../src/run/types.ts';
import { simulate } from '../../test/support/bundled.ts';
import { raftKvSpec } from '../../test/support/run-spec.ts';

export { holdHostGuard } from '../../src/runtime/sim/host-guard.ts';

export interface Timed {
  readonly cpuSeconds: number;
  readonly simulatedSeconds: number;
  readonly messages: number;
}

/** With 100 operations a second, ten clients and the default faults. */
export async function timedRun(
  parts: Pick<RunSpec, 'nodes' | 'seed' | 'timeLimitMs' | 'invariants'>,
  run: typeof simulate = simulate,
): Promise<Timed> {
  const keys = Math.ceil(parts.timeLimitMs / 10_000) * 5;
  const start = process.cpuUsage();
  let [cpu, messages, lastNs] = [start, 0, 0];
  await run(raftKvSpec({ rate: 100, concurrency: 10, keys, ...parts }), {
    onMessage({ event, time }) {
      if (event === 'sent') messages++;
      lastNs = time;
    },
    observer: {
      phase(phase) {
        if (phase === 'stop') cpu = process.cpuUsage(start);
      },
    },
  });
  return { cpuSeconds: (cpu.user + cpu.system) / 1e6, simulatedSeconds: lastNs / 1e9, messages };
}
