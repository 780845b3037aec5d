// Reads the server's settings while the cluster is healthy, so that a finding can name them.

import { within } from '../../base/clock.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from './prepare.ts';

/** Enough for a few queries to each node on a busy machine. */
const READ_MS = 5_000;

/** Advice never changes a verdict, so a run continues without it if the server does not report them. */
export async function readSettings(
  run: PreparedRun,
  { cluster, monitor, signals }: LiveRun,
): Promise<void> {
  const { advice } = run.dependencies.system;
  const [first] = cluster.nodes;
  if (advice === undefined || first === undefined) return;
  const { giveUp: _, noteRefusal: __, ...access } = monitor.accessTo(first);
  run.advice = await within(
    cluster.clock,
    READ_MS,
    (signal) => advice(access, signal),
    signals.run,
  ).catch(() => []);
}
