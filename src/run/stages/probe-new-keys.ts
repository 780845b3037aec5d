// Before the load, tests whether a user's system can store the keys that a workload writes only once.

import { hook } from '../../base/hook.ts';
import { createRecorder } from '../../history/recorder.ts';
import { unreadableNewKeys } from '../../verdict/untested/new-keys.ts';
import type { LiveRun } from '../live/live-run.ts';
import { lastErrorIn, serviceWait } from '../waits/service-waits.ts';
import type { PreparedRun } from './prepare.ts';

export async function probeNewKeys(run: PreparedRun, live: LiveRun): Promise<void> {
  const { spec, work, dependencies } = run;
  const { recovery } = dependencies.system;
  const probe = work.newKeys;
  // A script has its own keys, and a run with points attributes each request to an operation of its load.
  if (!probe || !recovery || spec.script !== null || run.points !== null) return;
  const { clock } = live.cluster;
  const start = clock.now();
  let isBroken = false;
  const limitMs = (): number => {
    if (probe.isReadable || isBroken) return 0;
    if (probe.servedAt === undefined) return Math.max(probe.withinMs, recovery.startWithinMs ?? 0);
    return (probe.servedAt - start) / 1e6 + probe.withinMs;
  };
  const recorder = createRecorder(clock, null, () => undefined);
  const { clients } = live;
  // The reply for an unknown key may not fit the config. A real mistake recurs with the load's clients.
  hook(clients, 'onBroken', () => {
    isBroken = true;
  });
  const awaited = 'a new key to be written and read';
  await run.waits.during(serviceWait(run, live, { awaited }, lastErrorIn(recorder.history)), () =>
    clients.interpret(probe.start(spec.concurrency), limitMs, undefined, { recorder }),
  );
  clients.onBroken = undefined;
  if (isBroken) clients.close();
  if (!live.signals.work.aborted) run.warnings.push(...unreadableNewKeys(probe));
}
